using System.Collections.Immutable;

namespace CalCities.Collab.Hearings;

/// <summary>What a bill's followers were last told of it at a hearing, and by which event.</summary>
/// <param name="Outcome">Null where the result was taken back.</param>
/// <param name="IsUpdate">What they were told before was true in its time.</param>
/// <param name="ChangedVotes">The members whose votes had been told wrong.</param>
[GenerateSerializer, Immutable, Alias("hearings.told-outcome")]
public sealed record ToldOutcome(HearingOutcome? Outcome, long Version, bool IsUpdate, ImmutableArray<MemberVote> ChangedVotes)
{
    /// <summary>It keeps its version unless there is something to tell. A source that only confirms the result is no news.</summary>
    internal static ToldOutcome? After(BillHeard bill, long version)
    {
        var (told, now) = (bill.Told?.Outcome, bill.Settled());
        if (told is null || now is null)
            return told is null && now is null ? bill.Told : new(now, version, false, []);
        if (now.Contradicts(told))
            return CameBefore(told, now, bill) ? new(now, version, true, []) : new(now, version, false, [.. now.VotesThatDiffer(told)]);
        if (now.MayReturn && !told.MayReturn)
            return new(now, version, true, []);
        // A notice gets its reader's legislators when it is read, so names that come later are told too.
        return now.Votes.IsEmpty ? bill.Told : bill.Told! with { Outcome = told with { Votes = now.Votes } };
    }

    /// <summary>Whether what was told is an earlier step of that day, as a failure is before a second vote.</summary>
    private static bool CameBefore(HearingOutcome told, HearingOutcome now, BillHeard bill)
    {
        if (now.Kind == OutcomeKind.PassageUndone)
            return told.Kind == OutcomeKind.Passed;
        var earlier = now.Certainty == Certainty.Official
            ? bill.Record!.RollCalls.Where(call => call != now.Roll)
                .Select(call => Outcomes.Of([], bill.Record with { RollCalls = [call], History = null }))
            : bill.Entries.Where(entry => entry is { IsConfirmed: true, StruckBy: null } && BillHeard.Ends(entry.Moment.Kind)).SkipLast(1)
                .Select(entry => Outcomes.Of([entry], null));
        return earlier.Any(step => !step!.Contradicts(told with { MayReturn = false }));
    }
}
