using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>An item put off to a given later meeting: it leaves the one agenda and comes to the other exactly once (<see cref="TakeOverWhenTabled"/>).</summary>
public sealed partial class MeetingDecider
{
    private static Decision<MeetingEvent> TableItem(Meeting state, MeetingCommand.TableItem c, Actor.Person by, Circumstances given)
    {
        var plan = PlanOf(state);
        // What the body itself has put off may go to the meeting that is to take it up.
        return Untouched(state, c.Item) is { } refusal && !(refusal == MeetingRefusals.ItemDone && state is Meeting.Sitting m && m.Session.IsPutOff(c.Item)) ? refusal
            : plan.Tabled.Length >= MaxItems ? MeetingRefusals.TooManyItems
            : !c.To.IsAcceptable || given.Fact<MeetingFact>(c.To.Stream) is not { } to || to.Group != plan.Group ? MeetingRefusals.NoSuchLaterMeeting
            : to.HasEnded || to.Starts <= plan.Starts || to.Starts <= given.Time ? MeetingRefusals.NoSuchLaterMeeting
            : new MeetingEvent.ItemTabled(plan.Find(c.Item)!, c.To, to.Title, to.Starts, Line(state, by)) { Group = plan.Find(c.Item)!.Source is null ? null : plan.Group };
    }

    private static Decision<MeetingEvent> TakeOver(Meeting state, MeetingCommand.TakeOver c) =>
        state is Meeting.Unscheduled ? MeetingRefusals.NoSuchMeeting
        : state is Meeting.Cancelled or Meeting.Adjourned ? MeetingRefusals.HasEnded
        : PlanOf(state).TakenOver.Contains(new TakenItem(c.From, c.Item.Item)) ? Decision<MeetingEvent>.Accept()
        : PlanOf(state).Items.Length >= MaxItems ? MeetingRefusals.TooManyItems
        : new MeetingEvent.ItemTakenOver(c.Item with { Item = PlanOf(state).LastItem + 1 }, c.From, c.Item.Item, c.By);
}
