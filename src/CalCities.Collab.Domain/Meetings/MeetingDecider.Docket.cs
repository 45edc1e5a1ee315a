using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What the body's docket placed on the agenda: it comes once, reads as what it rests on does, and goes back when the meeting ends without dealing with it.</summary>
public sealed partial class MeetingDecider
{
    private static readonly Byline ByTheHub = new("The hub", null, null, Members.Duty.None);

    private static Decision<MeetingEvent> PlaceItem(Meeting state, MeetingCommand.AddItem c, Circumstances given) => state switch
    {
        Meeting.Unscheduled => MeetingRefusals.NoSuchMeeting,
        Meeting.Cancelled or Meeting.Adjourned => MeetingRefusals.HasEnded,
        _ => Placed(PlanOf(state), c.Source) is { } there ? Revised(state, there, c.Item) : AddItem(state, c, ByTheHub, given),
    };

    private static Decision<MeetingEvent> ReviseItem(Meeting state, MeetingCommand.ReviseItem c) =>
        state is Meeting.Planned or Meeting.Sitting && Placed(PlanOf(state), c.Source) is { } there ? Revised(state, there, c.To) : Decision<MeetingEvent>.Accept();

    /// <summary>
    /// Its title and what is recommended; papers and kind stay as the agenda's keepers have them. What the body has dealt with stays as it was then. A calendar that is moved can lose
    /// a recommendation, and gets no other words: nobody has agreed to them.
    /// </summary>
    private static Decision<MeetingEvent> Revised(Meeting state, AgendaItem there, ItemText to)
    {
        var session = (state as Meeting.Sitting)?.Session;
        var stays = to.Recommends == there.Text.Recommends || session?.Motions.Any(motion => motion.Covers.Contains(there.Item)) != true;
        var text = there.Text with { Title = to.Title, Recommends = stays ? to.Recommends : null, Print = stays ? to.Print : null };
        return text == there.Text || (session is not null && IsDealtWith(session, there.Item)) ? Decision<MeetingEvent>.Accept() : new MeetingEvent.ItemChanged(there with { Text = text }, ByTheHub);
    }

    private static AgendaItem? Placed(MeetingPlan plan, string? source) => source is null ? null : plan.Items.FirstOrDefault(item => item.Source == source);

    private static MeetingEvent.Adjourned Adjourned(Meeting.Sitting m, Session session, Actor.Person by) => new(Line(m, by)) { Group = m.Plan.Group, Unfinished = Unfinished(m.Plan, session) };

    /// <summary>What came from the docket and was not dealt with. Session: null for a meeting that is not held.</summary>
    private static ImmutableArray<AgendaItem>? Unfinished(MeetingPlan plan, Session? session) =>
        plan.Items.Where(item => item.Source is not null && (session is null || !((IsDealtWith(session, item.Item) && !IsPassedOver(session, item)) || HasDecidedOn(plan, session, item.Text.Bill)))).ToImmutableArray() is { IsEmpty: false } left ? left : null;

    /// <summary>The body took a position on the bill in this meeting, under whichever item: what else was drafted on it is settled with that.</summary>
    private static bool HasDecidedOn(MeetingPlan plan, Session session, BillId? bill) => session.Power == GroupPower.Decides && bill is not null
        && Resolutions(plan, session).Any(known => known.On.Bill == bill && known.On.Standing == ResolutionStanding.Adopted);

    /// <summary>Its calendar was adopted when nothing was recommended on its bill (any more): so nothing was decided on that.</summary>
    private static bool IsPassedOver(Session session, AgendaItem item) => item.Text is { Bill: not null, Recommends: null } && !IsDecided(session, item.Item)
        && session.Results.Any(done => done is { Stands: true, Why.Outcome: VoteOutcome.Adopted } && done.Motion.Covers.Contains(item.Item));

    /// <summary>The chair is done with it, and the body has not only put it off; or a motion that disposes of it was decided and stands.</summary>
    private static bool IsDealtWith(Session session, int item) =>
        (session.Finished.Contains(item) && !session.IsPutOff(item)) || IsDecided(session, item);

    private static bool IsDecided(Session session, int item) =>
        session.Results.Any(done => done.Stands && done.Motion.Covers.IsEmpty && done.Motion.Item == item && Parliamentarian.Decides(session, done));
}
