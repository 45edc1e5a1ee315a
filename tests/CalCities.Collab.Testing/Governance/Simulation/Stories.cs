using CalCities.Collab.BillNumbers;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Simulation;

public enum Deed
{
    Schedule, WriteItem, Post, Cancel, Table, Remove, ReviseAgenda, ChangeRoster, SendMotion, SubmitResolution, WithdrawResolution,
    SendView, Decide, Move, Amend, Refer, Postpone, Reconsider, Void, Correct, HearPublic, MoveOn, Adjourn, EnterFromPaper, Publish,
    WritePolicy, Review, MakeConsent, StoreOldConsent,
}

/// <summary>Body is a place in <see cref="League.Bodies"/>. Which and How choose among whatever is possible at that moment.</summary>
public sealed record Step(Deed Deed, int Body, int Which, int How);

/// <summary>Faults of a league after a step. Changed: the meetings in which that step did something.</summary>
public delegate IEnumerable<Fault> Check(League league, IReadOnlyList<MeetingView> changed);

/// <summary>Plays seeded stories, and tells the shortest one that it can find for each kind of fault.</summary>
public static class Stories
{
    private const int Length = 30;

    /// <summary>Every deed on bills once, and the usual ones more often.</summary>
    private static readonly ImmutableArray<Deed> Deeds =
    [
        .. Enum.GetValues<Deed>().Except([Deed.WritePolicy]),
        Deed.Decide, Deed.Decide, Deed.Decide, Deed.Decide, Deed.Decide, Deed.WriteItem, Deed.WriteItem,
        Deed.Reconsider, Deed.Correct, Deed.Amend, Deed.Postpone, Deed.Post, Deed.MakeConsent, Deed.MakeConsent,
    ];

    /// <summary>Empty if no story has a fault.</summary>
    public static string Failures(IEnumerable<int> seeds, Check check, bool onPolicies = false)
    {
        Func<int, ImmutableList<Step>> of = onPolicies ? OnPolicies : Of;
        Dictionary<string, string> found = new(StringComparer.Ordinal);
        foreach (var (seed, seen) in seeds.AsParallel().AsOrdered().Select(seed => (seed, Play(seed, of(seed), check, until: null).Faults)))
        {
            foreach (var kind in seen.Select(fault => fault.Kind).Where(kind => !found.ContainsKey(kind)))
            {
                var (faults, story) = Play(seed, Shortest(seed, of(seed), check, kind), check, kind);
                var detail = faults.First(fault => fault.Kind == kind).Detail;
                found[kind] = FormattableString.Invariant($"{kind} (seed {seed}): {detail}\n  {string.Join("\n  ", story)}");
            }
        }

        return string.Join("\n\n", found.Values);
    }

    /// <summary>A story stays with one body for a while. Every third one begins with a resolution.</summary>
    internal static ImmutableList<Step> Of(int seed)
    {
        var random = new Random(seed);
        var steps = ImmutableList.CreateBuilder<Step>();
        if (seed % 3 == 0)
            steps.Add(new(Deed.SubmitResolution, 0, random.Next(6), 0));
        for (var body = random.Next(4); steps.Count < Length;)
        {
            steps.Add(new(Deeds[random.Next(Deeds.Length)], body, random.Next(42), random.Next(24)));
            if (random.Next(8) == 0)
                body = random.Next(random.Next(2) == 0 ? 3 : League.Bodies.Length);
        }

        return steps.ToImmutable();
    }

    /// <summary>A committee and the Board take turns, and each turn begins with changes to the policy book on the agenda.</summary>
    private static ImmutableList<Step> OnPolicies(int seed) =>
    [
        .. from turn in Of(seed).Chunk(Length / 4).Index()
           from step in turn.Item.Take(2).Select(first => first with { Deed = Deed.WritePolicy }).Concat(turn.Item)
           let isOther = step.Deed is Deed.WriteItem or Deed.SendMotion or Deed.SubmitResolution or Deed.SendView or Deed.Publish
               or Deed.Review or Deed.StoreOldConsent
           select step with { Body = turn.Index % 2, Deed = isOther ? Deed.Decide : step.Deed },
    ];

    private static ImmutableList<Step> Shortest(int seed, ImmutableList<Step> steps, Check check, string kind)
    {
        for (var before = int.MaxValue; steps.Count < before;)
        {
            before = steps.Count;
            for (var at = steps.Count - 1; at >= 0; at--)
            {
                if (Play(seed, steps.RemoveAt(at), check, kind).Faults.Exists(fault => fault.Kind == kind))
                    steps = steps.RemoveAt(at);
            }
        }

        return steps;
    }

    /// <summary>The seeds take turns among the kinds of measure.</summary>
    private static (List<Fault> Faults, IReadOnlyList<string> Story) Play(int seed, ImmutableList<Step> steps, Check check, string? until)
    {
        var kind = Measures.All.ElementAtOrDefault(seed % (Measures.All.Length + 1));
        var (league, faults, versions) = (new League(kind), new List<Fault>(), new Dictionary<MeetingId, long>());
        var told = 0;
        try
        {
            foreach (var step in steps.TakeWhile(_ => !faults.Exists(fault => fault.Kind == until)))
            {
                league.Play(step);
                Look();
            }

            if (!faults.Exists(fault => fault.Kind == until))
                league.FinishAllBusiness(Look);
        }
        catch (Exception thrown) when (thrown is not OutOfMemoryException)
        {
            faults.Add(new($"A step throws: {thrown.Message}", thrown.StackTrace ?? ""));
        }

        return ([.. faults.Concat(league.Seen).DistinctBy(fault => fault.Kind, StringComparer.Ordinal)], league.Story);

        void Look()
        {
            if (league.Story.Count == told)
                return;
            var changed = league.Meetings.Where(meeting => versions.GetValueOrDefault(meeting.Meeting) != meeting.Version).ToList();
            changed.ForEach(meeting => versions[meeting.Meeting] = meeting.Version);
            faults.AddRange([.. league.Seen, .. check(league, changed)]);
            told = league.Story.Count;
        }
    }
}
