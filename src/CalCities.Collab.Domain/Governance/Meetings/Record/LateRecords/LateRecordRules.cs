using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>After an outage or a meeting held on paper, one person enters what happened, and another confirms it.</summary>
public static class LateRecordRules
{
    /// <summary>Why nothing can be entered for this meeting; null if it can.</summary>
    public static Refusal? Validate(Meeting meeting, DateTimeOffset now)
    {
        if (meeting is Meeting.Cancelled || (meeting is Meeting.Planned { Plan.Starts: var starts } && starts > now))
            return LateRecordRefusals.NotHeld;
        return meeting.ItsPlan.Minutes.Approved is null ? null : MeetingRefusals.MinutesApproved;
    }

    /// <summary>
    /// The meeting has decided this item, or a position on its bill, so paper can't decide it again. A failed calendar decides nothing.
    /// </summary>
    public static bool HasResult(Meeting meeting, AgendaItem item)
    {
        if (meeting.ItsSession is not { } session)
            return false;

        return Decisions.IsDecided(session, item.Item)
            || session.Results.Any(done => done is { Stands: true, IsAdopted: true } && done.Settles.Contains(item.Item))
            || Resolutions.Of(meeting.ItsPlan, session).Any(one => one.On.Bill == item.Text.Bill && Stands(one.On, one.Motion));

        bool Stands(Resolution on, int motion) => on.Standing == ResolutionStatus.Adopted || (on.Standing == ResolutionStatus.Rejected
            && session.Results.Any(done => done.Motion.Motion == motion && done.Motion.Covers.IsEmpty));
    }

    /// <summary>The roll's seats, or the group's of today if the roll was never opened.</summary>
    public static ImmutableArray<RollSeat> SeatsOf(Meeting meeting, GroupFact? group)
    {
        if (meeting.ItsSession is { } session)
            return [.. session.Roll.Seats.Values.Select(seat => seat.Seat)];
        return group is null ? [] : GroupSeats.Of(group).Seats;
    }

    /// <summary>How each vote of the record comes out, in order, or why the record can't be confirmed as it is.</summary>
    public static (ImmutableArray<Voting.VoteResult> Results, Refusal? Refusal) Preview(
        MeetingView view, GroupFact? group, Actor.Person reader, DateTimeOffset now)
    {
        var context = new DecisionContext(reader, now, [new(view.Plan!.Group.Stream, 0, group)]) { To = view.Meeting.Stream };
        var decision = PaperSteps.Of(new(view.State, reader, context), view.Plan.LateRecord!);
        return ([.. decision.Events.OfType<MeetingEvent.VoteClosed>().Select(closed => closed.Why)], decision.Refusal);
    }

    internal static Decision<MeetingEvent> Begin(MeetingContext context, MeetingCommand.BeginLateRecord c)
    {
        if ((context.LacksInGroup(LateRecordRights.Enter) ?? Validate(context.Meeting, context.Time)) is { } refusal)
            return refusal;
        if (c.Began < VoteRules.EarliestOnPaper(context) || c.Ended < c.Began || c.Ended > context.Time)
            return LateRecordRefusals.BadTimes;
        if (c.Officer.Value is null || context.Decision.GetFact<MemberFact>(c.Officer.Stream) is not { Profile: var profile })
            return LateRecordRefusals.NoSuchOfficer;
        if (!MeetingRights.MayPreside(c.Officer, profile, context.Plan.Group, null) && Seats(context).All(seat => seat.Holder != c.Officer))
            return LateRecordRefusals.NoSuchOfficer;
        if (context.Plan.LateRecord is { } record && (record.Began, record.Ended, record.Officer) == (c.Began, c.Ended, c.Officer))
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.LateRecordBegun(c.Began, c.Ended, c.Officer, Byline.Of(profile, context.Plan.Group), context.Byline);
    }

    internal static Decision<MeetingEvent> ListAttendance(MeetingContext context, MeetingCommand.ListLateAttendance c)
    {
        if (ValidateChanging(context) is { } refusal)
            return refusal;
        var (seats, listed) = (Seats(context).ToDictionary(seat => seat.Holder), context.Plan.LateRecord!.Present);
        List<NamedAttendee> present = [];
        foreach (var one in c.Present.IsDefault ? [] : c.Present)
        {
            if (one is null || !seats.TryGetValue(one.Seat, out var seat))
                return MeetingRefusals.NoSuchSeat;
            if ((one.Occupant != one.Seat && !seat.Alternates.Contains(one.Occupant))
                || context.Decision.GetFact<MemberFact>(one.Occupant.Stream) is not { } occupant)
                return MeetingRefusals.NotItsAlternate;
            present.Add(new(one.Seat, one.Occupant, one.IsRemote, Byline.Of(occupant.Profile, context.Plan.Group)));
        }

        ImmutableArray<NamedAttendee> changed = [.. present.Where(one => listed.GetValueOrDefault(one.Seat.Value) != one)];
        ImmutableArray<MemberId> absent = [.. listed.Values.Select(one => one.Seat).Intersect(c.Absent.IsDefault ? [] : c.Absent)];
        return changed.IsEmpty && absent.IsEmpty ? Decision<MeetingEvent>.Accept() : new MeetingEvent.LateAttendanceListed(changed, absent);
    }

    internal static Decision<MeetingEvent> EnterItem(MeetingContext context, MeetingCommand.EnterLateItem c)
    {
        if (ValidateChanging(context) is { } refusal)
            return refusal;
        var record = context.Plan.LateRecord!;
        if (c.Entry is null || context.Plan.Find(c.Entry.Item) is null)
            return MeetingRefusals.NoSuchItem;
        if (record.Items.Count >= MeetingLimits.MaxItems)
            return LateRecordRefusals.TooManyEntries;
        if (c.Entry.Vote is { } vote && (vote.Words is null || vote.Ballots.IsDefault || vote.Ballots.Any(ballot => ballot is null)))
            return LateRecordRefusals.BallotsDontFit;
        var tried = PaperSteps.Of(context, record with { Items = record.Items.Add(long.MaxValue, c.Entry) });
        return tried.Refusal is { } against ? against : new MeetingEvent.LateItemEntered(c.Entry);
    }

    internal static Decision<MeetingEvent> RemoveItem(MeetingContext context, MeetingCommand.RemoveLateItem c)
    {
        if (ValidateChanging(context) is { } refusal)
            return refusal;
        var isThere = context.Plan.LateRecord!.Items.ContainsKey(c.Entry);
        return isThere ? new MeetingEvent.LateItemRemoved(c.Entry) : Decision<MeetingEvent>.Accept();
    }

    /// <summary>Also once the minutes are approved, when it can't be confirmed anymore.</summary>
    internal static Decision<MeetingEvent> Discard(MeetingContext context, MeetingCommand.DiscardLateRecord c)
    {
        if (context.LacksInGroup(LateRecordRights.Enter) is { } refusal)
            return refusal;
        if (context.Plan.LateRecord is not { } record)
            return Decision<MeetingEvent>.Accept();
        return record.Version == c.Seen ? new MeetingEvent.LateRecordDiscarded() : LateRecordRefusals.Changed;
    }

    internal static Decision<MeetingEvent> Submit(MeetingContext context, MeetingCommand.SubmitLateRecord c)
    {
        if (ValidateChanging(context) is { } refusal)
            return refusal;
        var record = context.Plan.LateRecord!;
        if (record.Version != c.Seen)
            return LateRecordRefusals.Changed;
        if (PaperSteps.Of(context, record).Refusal is { } against)
            return against;
        if (record.IsSubmitted)
            return Decision<MeetingEvent>.Accept();
        var secretary = context.Decision.GetFact<GroupFact>(context.Plan.Group.Stream)?.Secretary;
        return new MeetingEvent.LateRecordSubmitted(context.Byline) { Secretary = secretary };
    }

    internal static Decision<MeetingEvent> Confirm(MeetingContext context, MeetingCommand.ConfirmLateRecord c)
    {
        if (LateRecordRights.ValidateConfirming(context.By.Member, context.By.Profile, context.Plan) is { } notTheirs)
            return notTheirs;
        if (Validate(context.Meeting, context.Time) is { } refusal)
            return refusal;
        if (context.Plan.LateRecord is not { IsSubmitted: true } record)
            return LateRecordRefusals.NotSubmitted;
        return record.Version == c.Seen ? PaperSteps.Of(context, record) : LateRecordRefusals.Changed;
    }

    private static Refusal? ValidateChanging(MeetingContext context) =>
        context.LacksInGroup(LateRecordRights.Enter) ?? Validate(context.Meeting, context.Time)
        ?? (context.Plan.LateRecord is null ? LateRecordRefusals.NotBegun : null);

    private static ImmutableArray<RollSeat> Seats(MeetingContext context) =>
        SeatsOf(context.Meeting, context.Decision.GetFact<GroupFact>(context.Plan.Group.Stream));
}
