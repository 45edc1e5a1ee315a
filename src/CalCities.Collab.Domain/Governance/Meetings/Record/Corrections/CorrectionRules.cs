using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The meeting as it would be after a correction, and the events that would make it so.</summary>
public sealed record CorrectionPreview(RecordCorrected Corrected, ImmutableArray<MeetingEvent> Follows, MeetingView After);

/// <summary>One officer proposes what is true, and another confirms it, until the minutes are final.</summary>
public static class CorrectionRules
{
    /// <summary>More than a clerk finds in one reading of the minutes.</summary>
    public const int MaxProposed = 20;

    /// <summary>Why no fact of this meeting can be corrected now; null if one can.</summary>
    public static Refusal? Validate(Meeting meeting)
    {
        if (meeting.ItsSession is not { } session)
            return MeetingRefusals.NoMinutesYet;
        if (meeting.ItsPlan.Minutes.AreFinal)
            return MeetingRefusals.MinutesApproved;
        if (session.Vote is not null)
            return CorrectionRefusals.VoteNotOver;
        return meeting.ItsPlan.Minutes.FactsCorrected >= MeetingLimits.MaxCorrections ? MeetingRefusals.TooManyCorrections : null;
    }

    /// <summary>The member, group or meeting that a correction names, and that the record may not know.</summary>
    public static IEnumerable<StreamId> NeedsOf(RecordCorrection? fact)
    {
        var sent = fact as RecordCorrection.SentTo;
        StreamId?[] named = [Adds(fact)?.Stream, sent?.Group?.Stream, sent?.Meeting?.Stream];
        return named.OfType<StreamId>().Where(stream => StreamId.TryParse(stream.ToString(), out _));
    }

    /// <summary>What would happen if this reader proposed it and another confirmed it. Known: what <see cref="NeedsOf"/> names.</summary>
    public static (CorrectionPreview? Preview, Refusal? Refusal) Preview(
        MeetingView view, RecordCorrection fact, ImmutableArray<KnownFact> known, Actor.Person reader, DateTimeOffset now) =>
        Preview(view, ProposalOf(new(view.State, reader, new(reader, now, known)), fact, reason: ""), reader, now);

    /// <summary>What would happen if it were confirmed now.</summary>
    public static (CorrectionPreview? Preview, Refusal? Refusal) Preview(
        MeetingView view, ProposedCorrection proposal, Actor.Person reader, DateTimeOffset now)
    {
        var context = new MeetingContext(view.State, reader, new(reader, now, []) { To = view.Meeting.Stream });
        var decision = Validate(view.State) is { } closed ? closed : Apply(context, proposal, number: 0);
        if (decision.Refusal is { } refusal)
            return (null, refusal);
        var after = decision.Events.Aggregate(view, (before, happened) =>
            MeetingView.Fold(before, new(view.Meeting.Stream, before.Version + 1, 0, default, 0, reader.NameInLog, now, happened)));
        return (new((RecordCorrected)decision.Events[0], decision.Events[1..], after), null);
    }

    internal static Decision<MeetingEvent> Propose(MeetingContext context, MeetingCommand.ProposeCorrection c)
    {
        var (plan, session, by) = (context.Plan, context.Meeting.ItsSession, context.By);
        var ofOfficers = plan.Minutes.Proposed.Values.Select(waiting => waiting.Proposal).Where(one => one.Dispute is null).ToList();
        if (!CorrectionRights.MayCorrect(by.Member, by.Profile, plan.Group, session))
            return CorrectionRefusals.OnlyOfficersCorrect;
        if (Validate(context.Meeting) is { } refusal)
            return refusal;
        if (Cleaned.Reason(c.Reason) is not { } reason)
            return MeetingRefusals.BadReason;
        if (ofOfficers.Exists(waiting => waiting.Fact == c.Fact))
            return Decision<MeetingEvent>.Accept();
        if (ofOfficers.Count >= MaxProposed)
            return CorrectionRefusals.TooManyProposals;

        var proposal = ProposalOf(context, c.Fact, reason);
        var tried = Apply(context, proposal, number: 0);
        return tried.Refusal is { } against ? against : new CorrectionProposed(proposal, ((RecordCorrected)tried.Events[0]).What);
    }

    internal static Decision<MeetingEvent> Confirm(MeetingContext context, MeetingCommand.ConfirmCorrection c)
    {
        var (plan, session, by) = (context.Plan, context.Meeting.ItsSession, context.By);
        if (!CorrectionRights.MayCorrect(by.Member, by.Profile, plan.Group, session))
            return CorrectionRefusals.OnlyOfficersCorrect;
        if (!plan.Minutes.Proposed.TryGetValue(c.Proposal, out var waiting))
            return CorrectionRefusals.NoSuchProposal;
        if (CorrectionRights.ValidateConfirming(by.Member, by.Profile, plan.Group, session, waiting.Proposal) is { } notTheirs)
            return notTheirs;
        if (Validate(context.Meeting) is { } refusal)
            return refusal;
        var decision = Apply(context, waiting.Proposal, c.Proposal);
        if (decision.Events is [RecordCorrected corrected, ..]
            && (corrected.Results.Length != c.Results || (waiting.Proposal.Dispute is null && corrected.What != waiting.What)))
            return CorrectionRefusals.EffectChanged;
        return decision;
    }

    internal static Decision<MeetingEvent> Drop(MeetingContext context, MeetingCommand.DropCorrection c)
    {
        if (context.Plan.Minutes.Proposed.GetValueOrDefault(c.Proposal)?.Proposal is { Dispute: not null } disputed)
            return DisputeRules.Drop(context, c, disputed);
        if (!CorrectionRights.MayCorrect(context.By.Member, context.By.Profile, context.Plan.Group, context.Meeting.ItsSession))
            return CorrectionRefusals.OnlyOfficersCorrect;
        if (!context.Plan.Minutes.Proposed.ContainsKey(c.Proposal))
            return CorrectionRefusals.NoSuchProposal;
        return new CorrectionDropped(c.Proposal, context.Byline);
    }

    /// <summary>A vote that rested on another body's wrong result stands. The record says so, once.</summary>
    internal static Decision<MeetingEvent> NoteChangedSource(Meeting meeting, MeetingCommand.NoteChangedSource c)
    {
        if (meeting.ItsSession is not { } session
            || meeting.Journal.Steps.Exists(step => (step.Event as SourceChanged)?.Source == c.Source))
            return Decision<MeetingEvent>.Accept();
        var items = meeting.ItsPlan.Items.Where(item => item.Source == c.Source || (c.Bill is not null && item.Text.Bill == c.Bill));
        ImmutableArray<int> votes =
        [
            .. from done in session.Results
               where done.Stands && items.Any(item => done.Motion.Items.Contains(item.Item))
               where Decisions.Decides(session, done) || done.PutsOff is not null
               select done.Vote.Vote,
        ];
        if (votes.IsEmpty)
            return Decision<MeetingEvent>.Accept();
        return new SourceChanged(c.Source, c.Title, votes, meeting.ItsPlan.Minutes.AreFinal);
    }

    internal static bool ChangesOwnElection(MeetingContext context, RecordCorrection fact) =>
        context.Meeting.ItsSession is { Business.Elections.IsEmpty: false }
        && Apply(context, ProposalOf(context, fact, reason: ""), number: 0).Refusal == FloorElectionRefusals.CorrectsOwnElection;

    private static MemberId? Adds(RecordCorrection? fact) => fact switch
    {
        RecordCorrection.Attended attended => attended.Occupant,
        RecordCorrection.OtherMember other => other.Meant,
        RecordCorrection.Nominee nominee => nominee.Meant,
        _ => null,
    };

    private static ProposedCorrection ProposalOf(MeetingContext context, RecordCorrection fact, string reason)
    {
        var (by, group) = (context.By, context.Plan.Group);
        var added = Adds(fact) is { Value: not null } member ? context.Decision.GetFact<MemberFact>(member.Stream) : null;
        var isOfficer = MeetingRights.MayPreside(by.Member, by.Profile, group, context.Meeting.ItsSession);
        return new(fact, reason, by.Member, context.Byline, isOfficer, added is null ? null : Byline.Of(added.Profile, group))
        {
            To = fact is RecordCorrection.SentTo sent ? DestinationOf(context, sent) : null,
        };
    }

    /// <summary>The later meeting may be over by now. The item then waits on the docket.</summary>
    private static Destination? DestinationOf(MeetingContext context, RecordCorrection.SentTo fact)
    {
        var plan = context.Plan;
        if (context.Meeting.Journal.At(fact.Line)?.Event is not Moved { To: { } was, Item: { } item })
            return null;
        if (was.Meeting is not null && fact.Meeting is { } meeting && context.Decision.GetFact<MeetingFact>(meeting.Stream) is { } later)
            return later.Group == plan.Group && later.Starts > plan.Starts ? ReferralRules.DestinationOf(meeting, later) : null;
        if (was.Meeting is not null || fact.Group is not { } group || context.Decision.GetFact<GroupFact>(group.Stream) is not { } body)
            return null;
        var mayGo = plan.Subject(item)?.Text.Resolution?.MayBeReferred(plan.Group, body.Kind) ?? true;
        return mayGo ? ReferralRules.OtherBody(context, group) : null;
    }

    private static Decision<MeetingEvent> Apply(MeetingContext context, ProposedCorrection proposal, long number)
    {
        var editor = new RecordEditor(context.Meeting, proposal, context.Time);
        if (editor.Apply() is { } refusal)
            return refusal;
        var decision = CorrectedRecord.Of(context, editor.Edit, proposal, new(number, proposal.Reason, context.Byline));
        var isTooEarly = editor.Edit.DaysMoved < 0
            && decision.Events.Any(one => one is MinutesAdopted { At: { } at } e && MinutesRules.IsBeforeHeld(e.Of, at, context.Decision));
        return isTooEarly ? CorrectionRefusals.ApprovedBeforeHeld : decision;
    }
}
