using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Referrals;
using CalCities.Collab.Security;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.PolicyAreas;

/// <summary>What a key or a button of the review does. Watch, Refer and Assign also track the bill.</summary>
public enum ReviewAction
{
    Track,
    SetAside,
    Watch,
    Refer,
    Assign,
    ReviewAgain,
    PutOnAgenda,
    Undo,
}

/// <summary>A row as the browser showed it when it was pressed.</summary>
public sealed record PressedRow(string Bill, string Verdict, string Rewrite);

/// <summary>Carries out the review's presses one after the other, and remembers how to undo each.</summary>
public sealed partial class ReviewPage
{
    private const int MaxUndos = 200;

    private readonly List<Done> history = [];
    private Task last = Task.CompletedTask;
    private string? said, refused;

    /// <summary>Takes back one command; null if that worked.</summary>
    private delegate Task<Refusal?> Undoing();

    [Inject] private LiveTopics Streams { get; set; } = null!;

    private IEnumerable<(ReviewAction Action, string Name, string? Key)> Buttons =>
    [
        (ReviewAction.Track, "Track", "T"), (ReviewAction.SetAside, "Set aside", "S"), (ReviewAction.Watch, "Watch", "W"),
        (ReviewAction.Refer, "Refer", "R"), (ReviewAction.PutOnAgenda, "Put on the agenda", null),
        .. List is ReviewList.Tracked or ReviewList.SetAside ? new (ReviewAction, string, string?)[]
        {
            (ReviewAction.ReviewAgain, "Review again", null),
        } : [],
        (ReviewAction.Undo, "Undo", "U"),
    ];

    /// <summary>Returns the bill to go to afterward, or an empty text to stay.</summary>
    [JSInvokable]
    public async Task<string> Press(string action, string inArea, PressedRow[] rows, string lead)
    {
        var (earlier, answered) = (last, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        last = answered.Task;
        try
        {
            if (earlier.IsCompleted)
                refused = null;
            await earlier;
            if (!Enum.TryParse<ReviewAction>(action, out var asked) || Marks is null)
                return "";
            if (asked == ReviewAction.Undo)
                return await Undo();
            if (rows.Length == 0)
            {
                said = "No bill is shown here. Choose another tab or area, or clear the filter.";
                return "";
            }

            var area = new GroupId(inArea);
            MarkChange[] changes = [.. rows.Select(ChangeOf).OfType<MarkChange>()];
            // That page tracks the bills when its form is sent.
            if (asked == ReviewAction.PutOnAgenda)
                Navigation.NavigateTo(PutOnAgendaLink.Of(changes.Select(change => new MarkInLink(area, change.To).InLink()), area));
            else
                await Act(asked, area, changes, new MemberId(lead));
            return "";

            MarkChange? ChangeOf(PressedRow row) => Enum.TryParse<Verdict>(row.Verdict, out var seen)
                ? new(new(new(row.Bill), VerdictOf(asked), row.Rewrite), seen)
                : null;
        }
        finally
        {
            answered.SetResult();
            StateHasChanged();
        }
    }

    private static Verdict VerdictOf(ReviewAction action) => action switch
    {
        ReviewAction.SetAside => Verdict.SetAside,
        ReviewAction.ReviewAgain => Verdict.Open,
        _ => Verdict.Tracked,
    };

    private static string NameOf(IReadOnlyList<BillId> bills) => bills is [var one] ? $"{one.Number}" : Plural.Of(bills.Count, "bill");

    private async Task Act(ReviewAction action, GroupId inArea, MarkChange[] changes, MemberId lead)
    {
        var (undo, changed, problems) = (new List<Undoing>(), new List<BillId>(), new List<(BillId Bill, Refusal Why)>());
        foreach (var part in changes.Chunk(BillReviewDecider.MaxBills))
        {
            ImmutableArray<BillId> bills = [.. part.Select(change => change.To.Bill)];
            var refusal = await Mark(inArea, part, undo) ?? (action == ReviewAction.Assign ? await Assign(bills, lead, undo) : null);
            foreach (var bill in bills)
            {
                var why = refusal ?? action switch
                {
                    ReviewAction.Watch => await TakeWatch(bill, undo),
                    ReviewAction.Refer => await Refer(bill, inArea, undo),
                    _ => null,
                };
                if (why is null)
                    changed.Add(bill);
                else
                    problems.Add((bill, refusal ?? why with { Sentence = $"Only tracked. {why.Sentence}" }));
            }
        }

        said = changed.Count > 0 ? $"{NameOf(changed)}: {Result(action, inArea, lead)}." : null;
        if (said is not null && changes.Any(change => change is { Shown: Verdict.Tracked, To.Verdict: not Verdict.Tracked }))
            said += " A position or referral stays until you take it back on the bill’s page.";
        foreach (var alike in problems.GroupBy(problem => problem.Why))
            refused = $"{refused} {string.Join(", ", alike.Select(problem => problem.Bill.Number))}: {alike.Key.Sentence}".TrimStart();
        if (undo.Count > 0)
            history.Add(new([.. changes.Select(change => change.To.Bill)], undo));
        if (history.Count > MaxUndos)
            history.RemoveAt(0);
    }

    private string Result(ReviewAction action, GroupId inArea, MemberId lead) => action switch
    {
        ReviewAction.Track => "tracked",
        ReviewAction.SetAside => "set aside",
        ReviewAction.Watch => "tracked, and the league’s position is Watch",
        ReviewAction.Refer => $"tracked, and referred to {areas.FirstOrDefault(one => one.Group == inArea)?.Name}",
        ReviewAction.Assign => $"tracked, and assigned to {staff.FirstOrDefault(one => one.Member == lead)?.DisplayName}",
        _ => "no longer tracked or set aside",
    };

    private async Task<Refusal?> Mark(GroupId inArea, MarkChange[] changes, List<Undoing> undo)
    {
        var to = new BillReviewId(Years!);
        ImmutableArray<MarkChange> back =
        [
            .. from change in changes
               let before = Marks!.MarkOf(inArea, change.To.Bill)
               where before != change.To
               select new MarkChange(before, change.To.Verdict),
        ];
        var refusal = await Try(to, new BillReviewCommand.Mark(inArea, [.. changes]));
        if (refusal is null && !back.IsEmpty)
            undo.Add(() => Try(to, new BillReviewCommand.Mark(inArea, back)));
        return refusal;
    }

    private async Task<Refusal?> Assign(ImmutableArray<BillId> bills, MemberId lead, List<Undoing> undo)
    {
        var (to, before) = (new BillReviewId(Years!), bills.GroupBy(Marks!.AssignedTo).ToList());
        var refusal = await Try(to, new BillReviewCommand.Assign(bills, lead));
        foreach (var ofOne in before.Where(ofOne => refusal is null && ofOne.Key != lead))
            undo.Add(() => Try(to, new BillReviewCommand.Assign([.. ofOne], ofOne.Key) { Replaces = lead.Value }));
        return refusal;
    }

    private async Task<Refusal?> TakeWatch(BillId bill, List<Undoing> undo)
    {
        var to = PositionId.Of(bill);
        var take = new PositionCommand.TakeUnderPolicy(new(Position.Watch, "", ""), PositionWords.WhyWatched);
        var outcome = await Send(to, take with { IsFirst = true });
        if (outcome is Outcome.Recorded taken)
            undo.Add(() => Try(to, new PositionCommand.TakeBackEntry(taken.Version, "Undone during the review.")));
        return RefusalOf(outcome);
    }

    private async Task<Refusal?> Refer(BillId bill, GroupId committee, List<Undoing> undo)
    {
        var to = ReferralId.Of(bill);
        if ((await Streams.Read(to, rules!.Viewer, Gone)).View?.ReferralTo(committee) is not null)
            return null;
        var refusal = await Try(to, new ReferralCommand.Refer(committee));
        if (refusal is null)
            undo.Add(() => Try(to, new ReferralCommand.TakeBackReferral(committee)));
        return refusal;
    }

    private async Task<string> Undo()
    {
        if (history is not [.., var done])
        {
            said = "Nothing to undo since this page was opened.";
            return "";
        }

        Refusal? refusal = null;
        for (var at = done.Undo.Count - 1; at >= 0; at--)
            refusal = await done.Undo[at]() ?? refusal;
        // What a colleague has changed since stays refused, and must not block the presses before it.
        if (refusal != WebRefusals.NotReached)
            history.Remove(done);
        (said, refused) = refusal is null ? ($"Undone: {NameOf(done.Bills)}.", refused) : (null, $"Not all undone. {refusal.Sentence}");
        return done.Bills[0].Value;
    }

    private static Refusal? RefusalOf(Outcome outcome) =>
        outcome is Outcome.Recorded ? null : (outcome as Outcome.Refused)?.Refusal ?? WebRefusals.NotReached;

    private async Task<Refusal?> Try<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand => RefusalOf(await Send(to, command));

    private Task<Outcome> Send<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        ExecuteOneOfMany(to, command, waiting => said = waiting);

    private sealed record Done(ImmutableArray<BillId> Bills, List<Undoing> Undo);
}
