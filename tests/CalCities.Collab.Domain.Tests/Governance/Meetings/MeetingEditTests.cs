using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

public sealed class MeetingEditTests
{
    [Fact]
    public void A_list_of_staff_asks_before_it_replaces_a_colleagues() =>
        InSession.Do(Chair, new ListStaff("Theirs"))
            .AsksBeforeReplacing("Theirs", Clerk, seen => new ListStaff("Mine") { Replaces = seen });

    [Fact]
    public void A_time_and_place_ask_before_they_replace_a_colleagues() =>
        Scheduled.AsksBeforeReplacing(Rearrange.Outline("June meeting", Starts, Hall), Clerk,
            seen => new Rearrange("June meeting", Starts.AddDays(1), Hall) { Replaces = seen });

    [Fact]
    public void An_old_form_does_not_publish_advice_that_a_colleague_has_since_kept_for_members()
    {
        var published = Item(ItemKind.Action, "Solid waste", Sb54) with { PublishesAdvice = true };
        var kept = Scheduled.Do(Clerk, new AddItem(published)).Do(Staff, new ChangeItem(1, published with { PublishesAdvice = false }));

        kept.When(new ChangeItem(1, published with { Title = "Waste" }) { Replaces = published.Outline() }, Clerk)
            .ThenRefused(Edits.SavedMeanwhile);
    }

    [Fact]
    public void An_agenda_item_asks_before_it_replaces_a_colleagues()
    {
        var theirs = new ItemText(ItemKind.Action, "Rates", null, null, []) { Description = "Theirs" };

        Scheduled.Do(Clerk, new AddItem(theirs)).AsksBeforeReplacing("Rates (Action)\nTheirs", Clerk,
            seen => new ChangeItem(1, theirs with { Description = "Mine" }) { Replaces = seen });
    }
}
