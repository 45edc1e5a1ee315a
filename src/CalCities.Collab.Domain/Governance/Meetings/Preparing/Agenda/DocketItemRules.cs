using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// What the body's docket placed on the agenda: it comes once, reads as what it rests on does, and goes back when the meeting ends
/// without dealing with it.
/// </summary>
internal static class DocketItemRules
{
    public static readonly Byline HubByline = new("The hub", null, null, Duty.None);

    public static Decision<MeetingEvent> PlaceItem(Meeting meeting, MeetingCommand.AddItem c, DecisionContext context)
    {
        if (meeting is Meeting.Unscheduled)
            return MeetingRefusals.NoSuchMeeting;
        if (meeting.HasEnded)
            return c.Source is null ? MeetingRefusals.HasEnded : Return(meeting, new(0, c.Item, null) { Source = c.Source });
        if (c.Item.Proposed is [var motion])
            return DebatedMotionRules.Place(meeting, c.Item, motion, context);
        if (Placed(meeting, c.Source) is { } there)
            return Revise(meeting, there, c.Item);
        var added = AgendaRules.Add(meeting.ItsPlan, FileRules.ForMembers(c.Item), c.Source, HubByline, context);
        return DebatedMotionRules.Regrouped(meeting, added);
    }

    public static Decision<MeetingEvent> ReviseItem(Meeting meeting, MeetingCommand.ReviseItem c)
    {
        if (meeting is Meeting.Unscheduled || meeting.HasEnded)
            return Decision<MeetingEvent>.Accept();
        if (DebatedMotionRules.Holding(meeting.ItsPlan, c.Source) is { } holding)
            return DebatedMotionRules.TakeOff(meeting, holding, c.Source);
        return Placed(meeting, c.Source) is { } there ? Revise(meeting, there, c.To) : Decision<MeetingEvent>.Accept();
    }

    /// <summary>The docket has put it on another agenda. Nothing happens where it is gone from this one, or is taken up.</summary>
    public static Decision<MeetingEvent> RemovePlacedItem(Meeting meeting, string source)
    {
        if (meeting is Meeting.Unscheduled || meeting.HasEnded)
            return Decision<MeetingEvent>.Accept();
        if (DebatedMotionRules.Holding(meeting.ItsPlan, source) is { } holding)
            return DebatedMotionRules.TakeOff(meeting, holding, source);
        if (Placed(meeting, source) is not { } there || (meeting as Meeting.Sitting)?.Session.Business.HasTakenUp(there.Item) == true)
            return Decision<MeetingEvent>.Accept();
        if (there.Text.Motions() is not [var first, ..])
            return new MeetingEvent.ItemRemoved(there.Item);
        var forMotions = first.AsItem(there.Text.Bill) with { Proposed = there.Text.Proposed, Files = there.Text.Files };
        return DebatedMotionRules.Regrouped(
            meeting, new MeetingEvent.ItemChanged(there with { Text = forMotions, Source = null, IsForMotions = true }, HubByline));
    }

    /// <summary>An item that arrives after its meeting has ended goes to the docket.</summary>
    public static Decision<MeetingEvent> Return(Meeting ended, AgendaItem item) =>
        ResolutionText.IsNotice(item) ? MeetingRefusals.HasEnded : new MeetingEvent.ItemReturned(item, ended.ItsPlan.Group);

    /// <summary>
    /// What goes to the docket when a meeting ends, or null: whatever came from there or from an earlier meeting, and whatever was for
    /// action, unless it is settled. Session: null for a meeting that is not held.
    /// </summary>
    public static ImmutableArray<AgendaItem>? Unfinished(MeetingId meeting, MeetingPlan plan, Session? session)
    {
        ImmutableArray<AgendaItem> left =
        [
            .. from item in plan.Items
               where !ResolutionText.IsNotice(item) && (session is null || !IsSettled(plan, session, item))
               let isOwed = plan.TakenOver.Any(taken => taken.Here == item.Item)
                   || (session is not null && (HasBegunOn(session, item.Item) || ItemEndings.WaitsIfNotReached(session, item)))
               from entry in ResolutionMotionRules.AsLeft(session, isOwed ? item.CarriedFrom(meeting) : item).Entries()
               select entry,
        ];
        return left.IsEmpty ? null : left;
    }

    private static bool HasBegunOn(Session session, int item) => session.IsPutOff(item)
        || session.Business.Motions.Concat(session.Results.Select(done => done.Motion)).Any(motion =>
            motion.Items.Contains(item) && motion.Kind is MotionKind.Main or MotionKind.Refer or MotionKind.Postpone);

    /// <summary>
    /// Its title and what is recommended; papers and kind stay as the agenda's keepers have them. A calendar that is moved can lose a
    /// recommendation, and gets no other words: nobody has agreed to them.
    /// </summary>
    private static Decision<MeetingEvent> Revise(Meeting meeting, AgendaItem there, ItemText to)
    {
        var session = (meeting as Meeting.Sitting)?.Session;
        if (there.Text.Resolution is not null)
            return ReviseResolution(session, there, to);
        var isCommittees = there.Text is { Print: not null } or { Recommends.Policy: not null }
            || (there.Text.Recommends is not null && AgendaItem.PolicyCommitteeOf(there.Source) is not null);
        if (session is not null && IsDealtWith(session, there.Item))
        {
            var isChanged = (isCommittees && to.Recommends != there.Text.Recommends) || to.Referral != there.Text.Referral;
            if (!isChanged)
                return Decision<MeetingEvent>.Accept();
            return CorrectionRules.NoteChangedSource(meeting, new(there.Source!, Bill: null, there.Text.Title));
        }

        // Nobody has been given this agenda yet, or has worked on the item, so a withdrawn recommendation needs no notice on it.
        var isUntouched = isCommittees && there.Text is { Files: null, Proposed: null, Description: null, Attachments.IsEmpty: true };
        if (meeting is Meeting.Planned { Plan.Revision: 0 } && isUntouched && to.Recommends is null)
            return new MeetingEvent.ItemRemoved(there.Item);
        var text = there.Text with { Title = to.Title, Recommends = to.Recommends, Print = to.Print, Referral = to.Referral };
        if (to.Recommends != there.Text.Recommends && session?.Business.MotionCovering(there.Item) is not null)
            text = text with { Recommends = null, Print = null };
        if (text == there.Text)
            return Decision<MeetingEvent>.Accept();
        // Before the meeting it keeps its place on the consent calendar, since the recommendation may come back.
        var revised = there with { Text = text };
        if (session is not null && ConsentItems.MayLeaveCalendar(session, there.Item))
            revised = ConsentItems.OffCalendarIfLacking(revised);
        return new MeetingEvent.ItemChanged(revised, HubByline);
    }

    /// <summary>A resolution that no longer comes here leaves the agenda. Once the body has begun on it, it stays as it is.</summary>
    private static Decision<MeetingEvent> ReviseResolution(Session? session, AgendaItem there, ItemText to)
    {
        var wasMoved = session is not null
            && session.Business.Motions.Concat(session.Results.Select(done => done.Motion)).Any(motion => motion.IsOn(there.Item));
        if (wasMoved || to.Resolution == there.Text.Resolution)
            return Decision<MeetingEvent>.Accept();
        if (to.Resolution is not null)
            return new MeetingEvent.ItemChanged(there with { Text = there.Text with { Resolution = to.Resolution } }, HubByline);
        if (session?.Business.HasTakenUp(there.Item) == true)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.ItemRemoved(there.Item);
    }

    private static AgendaItem? Placed(Meeting meeting, string? source) =>
        source is null ? null : meeting.ItsPlan.Items.FirstOrDefault(item => item.Source == source);

    public static bool IsSettled(MeetingPlan plan, Session session, AgendaItem item) => item.Text.Resolution is not null
        ? ResolutionMotionRules.ResultOn(session, item.Item) is not null || session.SentOn(item.Item) is not null
        : (IsDealtWith(session, item.Item) && !IsPassedOver(session, item)) || HasDecidedOn(plan, session, item.Text.Bill);

    /// <summary>The body took a position on the bill, under whichever item: what else was drafted on it is settled with that.</summary>
    private static bool HasDecidedOn(MeetingPlan plan, Session session, BillId? bill) => session.Power == GroupPower.Decides
        && Resolutions.Of(plan, session).Any(known => known.On.Bill == bill && known.On.Standing == ResolutionStatus.Adopted);

    /// <summary>An earlier release let a calendar be adopted with nothing recommended on this bill, which decided nothing on it.</summary>
    private static bool IsPassedOver(Session session, AgendaItem item) =>
        item.Text is { Bill: not null, Recommends: null } && !Decisions.IsDecided(session, item.Item)
        && session.Results.Any(done => done is { Stands: true, IsAdopted: true } && done.Motion.Covers.Contains(item.Item));

    public static bool IsDealtWith(Session session, int item) =>
        (session.Business.IsFinished(item) && !session.IsPutOff(item)) || Decisions.IsDecided(session, item)
        || session.Results.Any(done => done is { IsOverturned: true, Stands: true, IsAdopted: true }
            && (done.Settles.Contains(item) || session.SentOn(item) == done.Motion));
}
