namespace CalCities.Collab.Hearings;

/// <summary>What a bill's followers were last told of it at a hearing, and by which event.</summary>
/// <param name="Outcome">Null where the result was taken back.</param>
/// <param name="IsUpdate">What they were told before was true in its time.</param>
/// <param name="Wrong">What they were told before, if that was wrong.</param>
public sealed record OutcomeNews(HearingOutcome? Outcome, long Version, bool IsUpdate, HearingOutcome? Wrong)
{
    /// <summary>How often members' votes were corrected. It tells two results apart that read alike.</summary>
    public int NameCorrections { get; init; }

    /// <summary>It keeps its version unless there is something to tell. A source that only confirms the result is no news.</summary>
    internal static OutcomeNews? After(BillHeard bill, long version)
    {
        var (told, now) = (bill.LatestNews?.Outcome, bill.ConfirmedOutcome());
        if (told is null || now is null)
            return told is null && now is null ? bill.LatestNews : Next(wrong: told ?? bill.LatestNews?.Wrong);
        if (now.Contradicts(told))
            return Next(wrong: CameBefore(told, now, bill) ? null : told);
        if (now.MayReturn && !told.MayReturn)
            return Next(wrong: null);
        // A notice gets its reader's legislators when it is read, so names that come later are told too.
        return now.Votes.IsEmpty ? bill.LatestNews : bill.LatestNews! with { Outcome = told with { Votes = now.Votes } };

        OutcomeNews Next(HearingOutcome? wrong) => new(now, version, IsUpdate: told is not null && wrong is null, wrong)
        {
            NameCorrections = (bill.LatestNews?.NameCorrections ?? 0)
                + (wrong is not null && now?.VotesThatDiffer(wrong).Any() is true ? 1 : 0),
        };
    }

    /// <summary>Whether what was told is an earlier step of that day, as a failure is before a second vote.</summary>
    private static bool CameBefore(HearingOutcome told, HearingOutcome now, BillHeard bill)
    {
        if (now.Kind == OutcomeKind.PassageUndone)
            return told.Kind == OutcomeKind.Passed;
        var earlier = now.Certainty == Certainty.Official
            ? bill.Record!.RollCalls.Where(call => call != now.Roll)
                .Select(call => Outcomes.Of([], bill.Record with { RollCalls = [call], History = null }))
            : bill.Reports
                .Where(entry => entry is { IsConfirmed: true, TakenBackBy: null } && BillHeard.IsResult(entry.Moment.Kind)).SkipLast(1)
                .Select(entry => Outcomes.Of([entry], null));
        return earlier.Any(step => !step!.Contradicts(told with { MayReturn = false }));
    }
}
