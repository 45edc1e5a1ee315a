using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>The one rule for what became of a bill at a hearing. The order in which its sources arrived doesn't matter.</summary>
public static class Outcomes
{
    /// <summary>The Legislature's record outranks the room wherever it says what became of the bill. Null without any result.</summary>
    public static HearingOutcome? Of(IEnumerable<HearingReport> reports, OfficialRecord? record)
    {
        var standing = reports.Where(entry => entry.TakenBackBy is null).ToList();
        var (room, official) = (OfRoom(standing), record is null ? null : OfRecord(record));
        if (room is null || official is null)
            return official ?? room;
        return (official.Kind, room.Kind) switch
        {
            (OutcomeKind.OtherMotion, _) => room,
            (OutcomeKind.ReconsiderationGranted, OutcomeKind.Failed) => room with { MayReturn = room.MayReturn || !record!.FailedBefore },
            (OutcomeKind.ReconsiderationGranted, OutcomeKind.Passed) when WasReported(MomentKind.Failed) => room,
            // A bill can go on the suspense file and come off it on the same day.
            (OutcomeKind.OnSuspense, not OutcomeKind.OnSuspense) when WasReported(MomentKind.OnSuspense) => room,
            // Granted without objection, reconsideration has no roll call.
            (OutcomeKind.Failed, OutcomeKind.Failed) when room is { MayReturn: true, Certainty: Certainty.Confirmed } =>
                WithDetailsOf(room, official with { MayReturn = true }),
            _ => WithDetailsOf(room, official),
        };

        bool WasReported(MomentKind kind) => standing.Exists(entry => entry.Moment.Kind == kind);
    }

    /// <summary>A committee reports a bill by a majority of its members, however many are there.</summary>
    public static int Majority(int seats) => (seats / 2) + 1;

    /// <summary>A row of the history may confirm a result without its count or names. Those stay the room's word until then.</summary>
    private static HearingOutcome WithDetailsOf(HearingOutcome room, HearingOutcome official)
    {
        var knowsMore = (room.Ayes is not null && official.Ayes is null) || (!room.Votes.IsEmpty && official.Roll is null);
        return knowsMore && room.IsSettled() && !official.Contradicts(room) ? room with { MayReturn = official.MayReturn } : official;
    }

    private static HearingOutcome? OfRoom(List<HearingReport> reports)
    {
        if (reports.FindLast(entry => BillHeard.IsResult(entry.Moment.Kind)) is not { Moment: var moment } result)
            return null;
        var hasFailed = moment.Kind == MomentKind.Failed;
        var granted = reports.Find(one => hasFailed && one.Number > result.Number && one.Moment.Kind == MomentKind.ReconsiderationGranted);
        var certainty = result.IsConfirmed && granted is not { IsConfirmed: false } ? Certainty.Confirmed : Certainty.Reported;
        return new(KindOf(moment.Kind), certainty, moment.Ayes, moment.Noes)
        {
            Seats = hasFailed ? SeatsIfShort(moment.Ayes, moment.Noes, result.Seats) : null,
            MayReturn = granted is not null,
            IsAmended = moment.Kind == MomentKind.Passed ? RollCallMotions.Amends(moment.Words) : null,
            Details = moment.Words,
            Votes = result.Votes,
        };
    }

    private static HearingOutcome? OfRecord(OfficialRecord record)
    {
        var (rolls, history) = (record.RollCalls, record.History);
        if (history is { News: HearingNews.Passed, IsReconsidered: true })
            return new(OutcomeKind.PassageUndone, Certainty.Official, null, null);
        var vote = DecidingVote(record);
        if (vote is { Passed: true })
            return OfPassage(vote, record);
        if (vote is not null && history?.News != HearingNews.Passed)
            return OfFailure(vote, record);
        if (history is { News: not HearingNews.OnSuspense })
            return OfHistory(history, record);
        if (rolls.LastOrDefault(RollCallMotions.PlacesOnSuspense) is { } suspense)
            return OfMotion(OutcomeKind.OnSuspense, suspense);
        if (history is not null)
            return OfHistory(history, record);
        if (rolls.LastOrDefault(RollCallMotions.OnlyRefers) is { } referral)
            return OfMotion(OutcomeKind.Referred, referral) with { GoesTo = RollCallMotions.GoesTo(referral) };
        if (rolls.LastOrDefault(RollCallMotions.GrantsReconsideration) is { } again)
            return OfMotion(RollCallMotions.UndoesPassage(again) ? OutcomeKind.PassageUndone : OutcomeKind.ReconsiderationGranted, again);
        return rolls is [.., var last] ? OfMotion(OutcomeKind.OtherMotion, last) : null;
    }

    /// <summary>Committees don't always number a day's votes in order. A passage stands unless a motion says that it was undone.</summary>
    private static RollCall? DecidingVote(OfficialRecord record)
    {
        var (rolls, history) = (record.RollCalls, record.History);
        var byHistory = rolls.Where(call => call.Kind != RollCallKind.Procedural && IsTheVoteOf(history, call)).ToList();
        var votes = rolls.Where(call => call is { Kind: RollCallKind.OnTheBill, Passed: not null }).ToList();
        if (votes.Count == 0)
            return byHistory is [var only] ? only : null;
        if (history is { News: HearingNews.Passed, Ayes: not null } && votes.FindLast(byHistory.Contains) is { } named)
            return named;
        if (record.Hearing.IsFloor)
            return votes[^1];
        var isUndone = rolls.Count(RollCallMotions.UndoesPassage) >= votes.Count(call => call.Passed == true);
        return votes.FindLast(call => call.Passed != isUndone) ?? votes[^1];
    }

    private static bool IsTheVoteOf(HistoryResult? history, RollCall call) =>
        history is { News: HearingNews.Passed or HearingNews.Failed } && call.Passed == (history.News == HearingNews.Passed)
        && (history.Ayes is null || (history.Ayes == call.Ayes && history.Noes == call.Noes));

    private static HearingOutcome OfPassage(RollCall vote, OfficialRecord record)
    {
        var history = record.History is { News: HearingNews.Passed } passed ? passed : null;
        var undoing = record.RollCalls.SkipWhile(call => call != vote).FirstOrDefault(RollCallMotions.UndoesPassage);
        if (history is null && undoing is not null && record.RollCalls.Count(call => call.Kind == RollCallKind.OnTheBill) == 1)
            return record.History is { } other ? OfHistory(other, record) : OfMotion(OutcomeKind.PassageUndone, undoing);
        return OfVote(OutcomeKind.Passed, vote) with
        {
            IsAmended = RollCallMotions.Amends(RollCallMotions.WordsOf(vote)) ?? history?.IsAmended,
            GoesTo = RollCallMotions.GoesTo(vote) is { Length: > 0 } next ? next : history?.GoesTo ?? "",
        };
    }

    /// <summary>A floor's threshold depends on the bill, and a committee's totals leave out some who were absent.</summary>
    private static HearingOutcome OfFailure(RollCall vote, OfficialRecord record) => OfVote(OutcomeKind.Failed, vote) with
    {
        Seats = record.Hearing.IsFloor ? null : SeatsIfShort(vote.Ayes, vote.Noes, vote.Votes?.Length),
        MayReturn = MayReturn(record),
    };

    private static HearingOutcome OfHistory(HistoryResult history, OfficialRecord record)
    {
        var kind = history.News switch
        {
            HearingNews.Passed => OutcomeKind.Passed,
            HearingNews.Failed => OutcomeKind.Failed,
            HearingNews.Held => OutcomeKind.Held,
            _ => OutcomeKind.OnSuspense,
        };
        return new(kind, Certainty.Official, history.Ayes, history.Noes)
        {
            IsAmended = history.IsAmended,
            GoesTo = history.GoesTo,
            MayReturn = kind == OutcomeKind.Failed && MayReturn(record),
        };
    }

    /// <summary>A second vote on the bill uses the reconsideration up.</summary>
    private static bool MayReturn(OfficialRecord record)
    {
        var granted = record.RollCalls.Where(RollCallMotions.GrantsReconsideration).ToList();
        var votes = record.RollCalls.Count(call => call.Kind == RollCallKind.OnTheBill);
        if (record.History is { News: HearingNews.Failed, IsReconsidered: true } && votes <= 1)
            return true;
        return granted.Count >= votes
            && granted.Exists(call => RollCallMotions.NamesFailure(call) || !(record.FailedBefore || RollCallMotions.UndoesPassage(call)));
    }

    private static HearingOutcome OfVote(OutcomeKind kind, RollCall vote)
    {
        ImmutableArray<MemberVote> votes = [.. (vote.Votes ?? []).Select(one => new MemberVote(null, one.Name, one.Ballot))];
        return new(kind, Certainty.Official, vote.Ayes, vote.Noes) { Roll = vote, Votes = votes };
    }

    /// <summary>Its count and names are left out, since they would read as votes on the bill.</summary>
    private static HearingOutcome OfMotion(OutcomeKind kind, RollCall call) => new(kind, Certainty.Official, null, null) { Roll = call };

    /// <summary>A vacant seat counts but isn't listed, so a failure with enough ayes gets no figure.</summary>
    private static int? SeatsIfShort(int? ayes, int? noes, int? seats) =>
        seats is { } all && ayes >= noes && ayes + noes <= all && ayes < Majority(all) ? all : null;

    private static OutcomeKind KindOf(MomentKind kind) => kind switch
    {
        MomentKind.Passed => OutcomeKind.Passed,
        MomentKind.Failed => OutcomeKind.Failed,
        MomentKind.Held => OutcomeKind.Held,
        MomentKind.TwoYearBill => OutcomeKind.TwoYearBill,
        MomentKind.TestimonyOnly => OutcomeKind.TestimonyOnly,
        MomentKind.PulledByAuthor => OutcomeKind.PulledByAuthor,
        _ => OutcomeKind.OnSuspense,
    };
}
