using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using static System.FormattableString;

namespace CalCities.Collab.Hearings;

/// <summary>One bill's day in committee. The Legislature publishes it piece by piece, and the room reports it right or wrong.</summary>
public sealed class HearingStory
{
    private static readonly Moment[] Reports =
    [
        new(MomentKind.Passed, 9, 2, ""), new(MomentKind.Passed, 8, 2, ""), new(MomentKind.Passed, null, null, ""),
        new(MomentKind.Failed, 4, 3, ""), new(MomentKind.Failed, null, null, ""), new(MomentKind.ReconsiderationGranted, null, null, ""),
        new(MomentKind.Held, null, null, ""), new(MomentKind.OnSuspense, null, null, ""), new(MomentKind.OnCall, 4, 2, ""),
    ];

    private readonly Random random;
    private readonly List<object> all, unpublished;

    public HearingStory(int seed, DateOnly day)
    {
        random = new(seed);
        Seen = SomeBills.Observed with { Number = new("20252026", 0, "AB", (seed % 5_000) + 1), RollCalls = [] };
        var (failure, again) = (SomeCommittee.Roll(day, 1, "Do pass.", 4, 3), SomeCommittee.Roll(day, 2, "Reconsideration.", 9, 0));
        var passage = SomeCommittee.Roll(day, 3, "Do pass.", 9, 2);
        var failed = SomeCommittee.Row(day, "In committee: Set, first hearing. Failed passage. Reconsideration granted.");
        var passed = SomeCommittee.Row(day.AddDays(1), Invariant($"From committee: Do pass. (Ayes 9. Noes 2.) ({day:MMMM d})."));
        (List<object>, string)[] days =
        [
            ([passage, passed], "Passed 9–2"),
            ([passage with { Motion = null }, passed], "Passed 9–2"),
            ([failure, again, failed], "Failed 4–3; it needed 7. It may be voted on again"),
            ([failure, again, passage, failed, passed], "Passed 9–2"),
            ([SomeCommittee.Roll(day, 1, "Placed on suspense file", 12, 0), SomeCommittee.Row(day, "In committee: Held under submission.")],
                "Held in committee"),
        ];
        (all, Truth) = days[seed % days.Length];
        unpublished = [.. all];
    }

    public BillObservation Seen { get; private set; }

    public BillId Bill => Seen.Number.Id;

    /// <summary>The outcome in words, once everything is published.</summary>
    public string Truth { get; }

    public bool IsPublished => unpublished.Count == 0;

    /// <summary>An extract with one more roll call or row, whichever.</summary>
    public BillCommand NextExtract()
    {
        unpublished.RemoveAt(random.Next(unpublished.Count));
        var published = all.Except(unpublished).ToList();
        ImmutableArray<BillAction> history = [.. SomeBills.Observed.History!.Value, .. published.OfType<BillAction>()];
        Seen = Seen with { RollCalls = [.. published.OfType<RollCall>()], History = history };
        return new BillCommand.Observe(Seen);
    }

    /// <summary>A report, an undo or a confirmation. The hearing may refuse it.</summary>
    public HearingCommand NextInRoom(BillHeard heard)
    {
        var standing = heard.Reports.RemoveAll(entry => entry.TakenBackBy is not null);
        if (standing.IsEmpty || random.Next(2) == 0)
            return new HearingCommand.Report(Bill, Reports[random.Next(Reports.Length)]);
        var entry = standing[random.Next(standing.Length)].Number;
        return random.Next(3) == 0 ? new HearingCommand.Confirm(entry) : new HearingCommand.Strike(entry);
    }

    public bool OneIn(int count) => random.Next(count) == 0;
}
