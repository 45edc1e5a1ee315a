using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static System.FormattableString;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>All events of a correction or an undo: the new steps, the votes as they stand then, and what follows elsewhere.</summary>
internal static class CorrectedRecord
{
    /// <param name="proposal">Null for an undo.</param>
    public static Decision<MeetingEvent> Of(MeetingContext context, JournalEdit edit, ProposedCorrection? proposal, Confirmation? confirmed)
    {
        var by = proposal?.By ?? context.Byline;
        var (before, replay) = (context.Meeting, JournalReplay.Of(context.Meeting.Journal, edit));
        if (replay.Refusal is { } refusal)
            return refusal;

        var corrected = new RecordCorrected(before.Journal.ChangesTo(replay.Steps), edit.What, [], by, StatusOf(before, before))
        {
            Confirmed = confirmed,
            Members = [.. edit.Members.Distinct()],
            DaysMoved = edit.DaysMoved,
        };
        MeetingEvent[] voided = edit.Voids is { } vote ? [Voided(context, vote, confirmed!)] : [];
        var after = context.MeetingAfter([corrected, .. replay.Recounts(), .. voided]);

        if (proposal is not null && CandidateRules.AffectedBy(before, after).Any(one => one == proposal.Member || one == context.By.Member))
            return FloorElectionRefusals.CorrectsOwnElection;

        var votes = VotesOf(before, after).ToList();
        var changed = votes.FindAll(one => !HaveSameResult(one.Was, one.Now));
        corrected = corrected with
        {
            Results = [.. changed.Select(one => Sentence(before, after, one.Was, one.Now))],
            Rested = [.. changed.SelectMany(one => RestedOn(after, one.Was, one.Now)).Distinct().Order()],
            Status = StatusOf(before, after),
        };
        var ofVotes = votes.Select(one => EventOf(one.Was, one.Now, edit.What)).OfType<MeetingEvent>();
        return Decision<MeetingEvent>.Accept(
            [corrected, .. ofVotes, .. voided, .. CorrectionEffects.Of(context, before, after, by), .. EndOfItem(before, after)]);
    }

    /// <summary>A motion to refer, postpone or table that turns out to have just carried ends its item.</summary>
    private static MeetingEvent[] EndOfItem(Meeting before, Meeting after)
    {
        if (after is not Meeting.Sitting { Session: { Item: { } item, Top: null, Results: [.., { IsOverturned: false } last] } })
            return [];
        var hadFailed = before.ItsSession!.Votes.ResultOf(last.Vote.Vote) is { IsAdopted: false };
        return hadFailed && last.Stands && last.PutsOff == item ? [new ItemFinished(item)] : [];
    }

    /// <summary>The last vote's motion is pending again, if nothing has happened since.</summary>
    private static VoteVoided Voided(MeetingContext context, int vote, Confirmation confirmed)
    {
        var isJustClosed = context.Meeting is Meeting.Sitting { Session: { Business.BeforeVote: not null, Results: [.., var last] } }
            && last.Vote.Vote == vote && VoteRules.ValidateGoingBack(context, last) is null;
        return new(vote, confirmed.Reason, confirmed.By) { IsLate = !isJustClosed };
    }

    private static IEnumerable<(VoteDone Was, VoteDone? Now)> VotesOf(Meeting before, Meeting after) =>
        from was in before.ItsSession!.Results
        where was.Why is not null
        select (was, after.ItsSession?.Votes.ResultOf(was.Vote.Vote) is { Why: not null } now ? now : null);

    private static bool HaveSameResult(VoteDone was, VoteDone? now)
    {
        if (was.Voided is not null && now is null or { Voided: not null })
            return true;
        return now is not null && (was.Stands, was.Voided, was.Motion.Words) == (now.Stands, now.Voided, now.Motion.Words)
            && was.Motion.Items.SequenceEqual(now.Motion.Items) && JournalReplay.HaveSameOutcome(was, now.Why!, now.Apart);
    }

    /// <summary>Null where the vote reads as before, or has just been voided.</summary>
    private static MeetingEvent? EventOf(VoteDone was, VoteDone? now, string what)
    {
        if (now is null)
            return new ResultRetracted(was.Vote.Vote, what);
        if (was.Voided is null && now.Voided is not null)
            return null;
        var isNew = !HaveSameResult(was, now);
        var corrected = new VoteCorrected(was.Vote.Vote, now.Why!, now.Apart, isNew);
        var before = corrected with { Why = was.Why!, Apart = was.Apart };
        var isSame = (corrected == before || Kinds.Write(corrected) == Kinds.Write(before))
            && (was.Motion.Mover, was.Motion.Second) == (now.Motion.Mover, now.Motion.Second);
        return isSame && !isNew ? null : corrected;
    }

    private static IEnumerable<int> RestedOn(Meeting after, VoteDone was, VoteDone? now) =>
        now is not null && (now.Voided is not null || !JournalReplay.HaveSameOutcome(was, now.Why!, now.Apart))
            ? DependentVotes.Of(after.ItsSession!, now)
            : [];

    private static string Sentence(Meeting before, Meeting after, VoteDone was, VoteDone? now)
    {
        // The sentence stays in the minutes, so it must hold whatever becomes of the vote afterward.
        var vote = was.Vote.Vote;
        // An announcement leaves out long words and a position's condition, so it would read the same twice.
        if (was.Stands && now is { Stands: true } && was.Motion.Words != now.Motion.Words && Told(before, was) == Told(after, now))
            return Invariant($"The wording of the motion in vote {vote} was corrected.");
        var stands = now switch
        {
            null => Invariant($"A result that was entered for vote {vote} is withdrawn."),
            { Voided: not null } => Invariant($"Vote {vote} is void."),
            { IsReconsidered: true } => Invariant($"Vote {vote} was reconsidered, and no longer stands."),
            _ => Invariant($"Vote {vote}, as corrected: {Told(after, now)}"),
        };
        return stands + (was.Stands ? $" It had read: {Told(before, was)}" : "");

        static string Told(Meeting meeting, VoteDone done) =>
            $"{Announcement.Of(meeting.ItsPlan, meeting.ItsSession!, done)}. {MinutesWords.Ended(DecisionWords.CountOf(done.Why!))}";
    }

    private static MeetingStatus StatusOf(Meeting before, Meeting after)
    {
        var (was, now, steps) = (Seated(before), Seated(after), after.Journal.Steps.ToList());
        var session = (after as Meeting.Sitting)?.Session;
        DateTimeOffset? began = CorrectableSteps.PlaceOfCall(steps) is >= 0 and var call ? CorrectableSteps.TimeOf(steps, call) : null;
        ImmutableArray<SeatOccupant> seats =
        [
            .. from seat in was.Keys.Union(now.Keys)
               where was.GetValueOrDefault(seat) != now.GetValueOrDefault(seat)
               select new SeatOccupant(seat, now.GetValueOrDefault(seat)),
        ];
        return new(after.ItsPlan.Group, session?.Phase, after is Meeting.Adjourned, session?.Vote is { TakenOnPaper: null }, began, seats);

        static Dictionary<MemberId, MemberId?> Seated(Meeting meeting) => ((meeting as Meeting.Sitting)?.Session.Roll.Seats.Values ?? [])
            .Where(seat => seat.IsOccupied).ToDictionary(seat => seat.Holder, seat => seat.Occupant);
    }
}
