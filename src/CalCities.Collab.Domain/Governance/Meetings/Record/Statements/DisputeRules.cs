using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>A member proposes a correction of what was recorded in their name, and someone who had no part in that answers.</summary>
internal static class DisputeRules
{
    /// <summary>It waits even if it can't be confirmed as it is, and whatever else waits: no officer may keep a member from it.</summary>
    public static Decision<MeetingEvent> Raise(MeetingContext context, MeetingCommand.DisputeEntry c)
    {
        var (view, member) = (MeetingView.Of(context.Decision.To, context.Meeting), context.By.Member);
        if (view.StatementOf(member).Find(one => one.Key == c.Entry) is not { } entry)
            return StatementRights.Dispute.Otherwise;
        if (context.Plan.Minutes is { AreFinal: true } or { AreTheLog: true })
            return DisputeRefusals.MinutesAreFinal;
        if (view.Disputes.Exists(raised => raised.IsAbout(entry)))
            return DisputeRefusals.DisputedAlready;
        if (entry.FactOf(c.Says) is not { } fact)
            return DisputeRefusals.NotAnAnswer;
        if (ReasonOf(c) is not { } reason)
            return DisputeRefusals.SayWhatIsWrong;

        // A line names another step where a correction added this one.
        if (fact is RecordCorrection.NeverHappened && !ReferenceEquals(context.Meeting.Journal.At(entry.Line)?.Event, entry.Step))
            fact = new RecordCorrection.NotRight();
        // A candidate can say that an entry is wrong, and two others then correct it.
        if (CorrectionRules.ChangesOwnElection(context, fact))
            fact = new RecordCorrection.NotRight();
        var proposal = new ProposedCorrection(fact, reason, member, context.Byline, IsByOfficer: false, Name: null);
        return Proposal(context, context.Meeting.Journal, entry, proposal, new(entry.Key, entry.Words, c.Says, entry.Items, [], []));
    }

    /// <summary>The member withdraws it, or an officer declines it and says why.</summary>
    public static Decision<MeetingEvent> Drop(MeetingContext context, MeetingCommand.DropCorrection c, ProposedCorrection proposal)
    {
        var (member, profile) = (context.By.Member, context.By.Profile);
        if (context.Plan.Minutes.AreFinal)
            return DisputeRefusals.ClosedByApproval;
        if (member == proposal.Member)
            return new CorrectionDropped(c.Proposal, context.Byline);
        if (CorrectionRights.ValidateConfirming(member, profile, context.Plan.Group, context.Meeting.ItsSession, proposal) is { } refusal)
            return refusal;
        if (Cleaned.Reason(c.Reason) is not { } reason)
            return DisputeRefusals.SayWhyDeclined;

        return new CorrectionDropped(c.Proposal, context.Byline) { Reason = reason };
    }

    /// <summary>
    /// A correction also closes each dispute whose entry it removes, or changes as the member asked. One that brings the entry back opens
    /// the dispute again.
    /// </summary>
    public static Decision<MeetingEvent> CloseSettledDisputes(MeetingContext context, Decision<MeetingEvent> decision)
    {
        if (!decision.Events.Any(happened => happened is RecordCorrected or RollClosed)
            || !context.Meeting.Journal.Steps.Exists(step => step.Event is CorrectionProposed { Proposal.Dispute: not null }))
            return decision;
        var after = context.MeetingAfter(decision.Events);
        var (was, view) = (MeetingView.Of(context.Decision.To, context.Meeting), MeetingView.Of(context.Decision.To, after));
        var settled = from raised in view.Disputes
                      where raised.Declined is null && !view.StatementOf(raised.Proposal.Member).Exists(one => IsStillDisputed(one, raised))
                      select new CorrectionDropped(raised.Number, context.Byline) { IsSettled = true };
        var reopened = from raised in was.AllDisputes
                       where raised.State == DisputeState.Corrected && EntryOf(was, raised) is null
                       let entry = EntryOf(view, raised)
                       where entry is not null
                       select Proposal(context, after.Journal, entry, raised.Proposal, raised.Dispute with { Reopens = raised.Number });
        return Decision<MeetingEvent>.Accept([.. decision.Events, .. settled, .. reopened]);
    }

    /// <summary>The body is told of a dispute in earlier minutes before it votes on them.</summary>
    public static Decision<MeetingEvent> Announce(MeetingContext context, MeetingCommand.AnnounceDisputes c)
    {
        if (context.NotPresiding() is { } refusal)
            return refusal;
        if (context.Decision.GetFact<MeetingFact>(c.Of.Stream) is not { } held || held.Group != context.Plan.Group)
            return MeetingRefusals.NoSuchMinutes;
        var unheard = held.OpenDisputes.RemoveAll(number => context.Business.HasHeard(c.Of, number));
        if (!unheard.All(c.Disputes.Contains))
            return MeetingRefusals.MovedOn("Another entry in these minutes was just disputed");
        return unheard.IsEmpty ? Decision<MeetingEvent>.Accept() : new DisputesAnnounced(c.Of, held.Title, unheard);
    }

    public static Refusal? ValidateApproving(MeetingContext context, StatedMotion motion)
    {
        if (!Parliamentarian.Disposes(context.Session, motion.Kind) || (motion.Covers.IsEmpty && motion.Words.Approves is null))
            return null;
        var isUnheard = motion.Items.Select(item => MinutesRules.MinutesOf(context.Plan, item)).OfType<MeetingId>().Any(minutes =>
            context.Decision.GetFact<MeetingFact>(minutes.Stream)?.OpenDisputes
                .Any(one => !context.Business.HasHeard(minutes, one)) == true);
        return isUnheard ? DisputeRefusals.NotAnnounced : null;
    }

    public static Decision<MeetingEvent> SendStatements(Meeting meeting, DecisionContext context) =>
        meeting is Meeting.Sitting && !MeetingView.Of(context.To, meeting).Statements.IsEmpty
            ? new StatementsDue()
            : Decision<MeetingEvent>.Accept();

    private static CorrectionProposed Proposal(
        MeetingContext context, Journal journal, StatementEntry entry, ProposedCorrection proposal, Dispute dispute)
    {
        var makers = MakersOf(journal, entry);
        dispute = dispute with
        {
            Entry = entry.Key,
            Words = entry.Words,
            Makers = makers,
            Asked = [.. OfficersOf(context).Except([entry.Member, .. makers])],
        };
        var member = MinutesNames.AsSubject(proposal.By.DisplayName);
        return new(proposal with { Dispute = dispute }, $"{member} disputes this entry: {entry.Words}");
    }

    /// <summary>An entry that says what was disputed. One that a correction put back may have another key.</summary>
    private static StatementEntry? EntryOf(MeetingView view, RaisedDispute raised) => view.StatementOf(raised.Proposal.Member).Find(entry =>
        entry.Words == raised.Dispute.Words
        || (raised.Proposal.Fact is not RecordCorrection.NotRight && entry.FactOf(raised.Dispute.Says) == raised.Proposal.Fact));

    private static bool IsStillDisputed(StatementEntry entry, RaisedDispute raised) => raised.IsAbout(entry)
        && (raised.Dispute.Says == MemberSays.SomethingElse
            ? entry.Words == raised.Dispute.Words
            : entry.FactOf(raised.Dispute.Says) is not null);

    private static string? ReasonOf(MeetingCommand.DisputeEntry c)
    {
        if (c.Says == MemberSays.SomethingElse)
            return Cleaned.Reason(c.Words);
        if (PlainText.IsBlank(c.Words ?? ""))
            return Dispute.WordsOf(c.Says);
        return Cleaned.Reason(c.Words) is { } more ? $"{Dispute.WordsOf(c.Says)} {more}" : null;
    }

    private static IEnumerable<MemberId> OfficersOf(MeetingContext context)
    {
        if (context.Decision.GetFact<GroupFact>(context.Plan.Group.Stream) is not { } group)
            return [];

        var officers = group.Seats.Where(seat => seat.Value.Role is Role.Chair or Role.ViceChair or Role.Clerk)
            .Select(seat => new MemberId(seat.Key));
        return group.Secretary is { } secretary && context.Plan.Group.KeepsOwnRecord() ? officers.Append(secretary) : officers;
    }

    /// <summary>A record from paper and a correction are each the work of two people.</summary>
    private static ImmutableArray<MemberId> MakersOf(Journal journal, StatementEntry entry)
    {
        var corrections = from step in journal.Steps
                          let corrected = step.Event as RecordCorrected
                          where corrected?.Confirmed is not null && corrected.Members.Contains(entry.Member)
                          let proposed = journal.At(corrected!.Confirmed!.Proposal)
                          where proposed?.Event is CorrectionProposed { Proposal.Dispute: null }
                          from one in new[] { step, proposed! }
                          select one;
        var steps = journal.Steps.Where(step => Made(step, entry) || (entry.IsLate && IsOfLateRecord(step.Event))).Concat(corrections);
        return [.. steps.Select(step => step.Actor.Member).OfType<MemberId>().Distinct()];
    }

    private static bool Made(Recorded<MeetingEvent> step, StatementEntry entry) => step.Event switch
    {
        _ when entry.Vote is null => step.Version == entry.Line,
        Voted e => (e.Vote, e.Seat) == (entry.Vote, entry.Seat),
        BallotCorrected e => (e.Vote, e.Seat) == (entry.Vote, entry.Seat),
        MarkedSilent e => (e.Vote, e.Seat) == (entry.Vote, entry.Seat),
        AllMarkedSilent e => e.Vote == entry.Vote && e.Seats.Contains(entry.Seat),
        _ => false,
    };

    private static bool IsOfLateRecord(MeetingEvent step) =>
        step is LateRecordBegun or LateAttendanceListed or LateItemEntered or LateRecordSubmitted or LateRecordConfirmed;
}
