using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>An item that is put off to a given later meeting.</summary>
public sealed class TablingTests
{
    private static readonly MeetingId July = new("july"), June = new("june");

    private static readonly MeetingFact JulyFact = new(Eq, "July meeting", Starts.AddDays(30), false, false, null);

    private static readonly MeetingCommand.TableItem ToJuly = new(4, July);

    private static readonly Actor TheRule = new Actor.Policy(TakeOverWhenTabled.Name, Clerk.Member);

    private static readonly FakeMeeting InJuly = new FakeMeeting(July.Stream).Knowing(Eq.Stream, EqGroup).Do(Chair, new MeetingCommand.Schedule(Eq, "July meeting", false, Starts.AddDays(30), Hall))
        .Do(Chair, new MeetingCommand.AddItem(Item(ItemKind.Informational, "Welcome")));

    [Fact]
    public void It_leaves_its_agenda_named_with_the_meeting_that_takes_it_over()
    {
        var (four, by) = (Posted.Plan().Find(4)!, Byline.Of(Clerk.Profile, Eq));
        var tabled = Knowing(Posted).When(ToJuly, Clerk)
            .ThenRecorded(new MeetingEvent.ItemTabled(four, July, "July meeting", Starts.AddDays(30), by) { Group = Eq });

        Assert.Null(tabled.Plan().Find(4));
        Assert.Equal([(4, July)], tabled.Plan().Tabled.Select(item => (item.Item.Item, item.To)));
        Assert.True(tabled.Plan().IsChanged);
        tabled.When(ToJuly, Clerk).ThenRefused(MeetingRefusals.NoSuchItem);
        Assert.Contains(tabled.View().Record, line => line.Text == $"“Solid waste” tabled to “July meeting” by {Byline.Of(Clerk.Profile, Eq).DisplayName}");
    }

    [Fact]
    public void It_goes_only_to_a_later_meeting_of_the_same_group_that_is_still_to_come()
    {
        Knowing(Posted).When(ToJuly, Ana).ThenRefused(MeetingRefusals.NotYourMeeting);
        Posted.When(ToJuly, Clerk).ThenRefused(MeetingRefusals.NoSuchLaterMeeting);
        Posted.When(ToJuly with { To = new("No such id") }, Clerk).ThenRefused(MeetingRefusals.NoSuchLaterMeeting);
        foreach (var fact in new[] { JulyFact with { Group = new("cs") }, JulyFact with { HasEnded = true }, JulyFact with { Starts = Starts } })
            Posted.Knowing(July.Stream, fact).When(ToJuly, Clerk).ThenRefused(MeetingRefusals.NoSuchLaterMeeting);
        Knowing(Posted).At(JulyFact.Starts).When(ToJuly, Clerk).ThenRefused(MeetingRefusals.NoSuchLaterMeeting);
        Knowing(Posted).When(ToJuly with { Item = 9 }, Clerk).ThenRefused(MeetingRefusals.NoSuchItem);
    }

    [Fact]
    public void What_is_up_or_on_the_floor_is_not_put_off_behind_the_body_s_back()
    {
        Knowing(OnSb54).When(ToJuly, Chair).ThenRefused(MeetingRefusals.ItemDone);
        Knowing(OnSb54).Do(Chair, ToJuly with { Item = 5 });
        var calendar = InSession.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main));
        Assert.Contains(3, calendar.Now().Top!.Covers);
        foreach (var command in new MeetingCommand[] { ToJuly with { Item = 3 }, new MeetingCommand.RemoveItem(3), new MeetingCommand.ChangeItem(3, Item(ItemKind.Consent, "Another")) })
            Knowing(calendar).When(command, Chair).ThenRefused(MeetingRefusals.ItemDone);
    }

    [Fact]
    public void What_the_body_has_tabled_itself_goes_to_a_later_meeting_until_it_is_taken_up_again()
    {
        FakeMeeting Carried(FakeMeeting moved, int motion, int vote) => moved.Do(Ben, new MeetingCommand.SecondMotion(motion, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall))
            .AllVote(vote, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(vote));
        var put = Carried(Knowing(Debated).Do(Cal, Moves(Cal, MotionKind.Table)), 2, 1);

        var tabled = put.Do(Clerk, ToJuly);
        Assert.Equal([(4, July)], tabled.Plan().Tabled.Select(item => (item.Item.Item, item.To)));
        Assert.Equal("SB 54 is put off.", MotionEffects.Meaning(tabled.Plan(), tabled.Now(), tabled.Now().Results[^1]));
        tabled.When(ToJuly, Clerk).ThenRefused(MeetingRefusals.NoSuchItem);
        tabled.When(new MeetingCommand.VoidVote(1, "Miscounted"), Chair).ThenRefused(MeetingRefusals.GoneSince);

        put.When(new MeetingCommand.RemoveItem(4), Clerk).ThenRefused(MeetingRefusals.ItemDone);
        Knowing(OnSb54).Do(Chair, new MeetingCommand.FinishItem { Ending = ItemEnding.Received }).When(ToJuly, Clerk)
            .ThenRefused(MeetingRefusals.ItemDone);
        var again = put.Do(Chair, new MeetingCommand.CallItem(4));
        again.When(ToJuly, Clerk).ThenRefused(MeetingRefusals.ItemDone);
        Carried(again.Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)), 3, 2).Do(Chair, new MeetingCommand.FinishItem()).When(ToJuly, Clerk).ThenRefused(MeetingRefusals.ItemDone);
    }

    [Fact]
    public void The_later_meeting_takes_it_over_once_under_a_number_of_its_own()
    {
        var tabled = Knowing(Posted).Do(Clerk, ToJuly);
        var asked = Assert.Single(TakeOverWhenTabled.When(tabled.Log[^1]));
        Assert.Equal(July.Stream, asked.To);
        Assert.Empty(TakeOverWhenTabled.When(Posted.Log[^1]));

        var carried = Posted.Plan().Find(4)! with { Item = 2, Source = "carried:june:4" };
        var taken = InJuly.When(asked.Command, TheRule)
            .ThenRecorded(new MeetingEvent.ItemTakenOver(carried, June, 4, Byline.Of(Clerk.Profile, Eq)));
        Assert.Equal(["Welcome", "Solid waste"], taken.Plan().Items.Select(item => item.Text.Title), StringComparer.Ordinal);
        Assert.Equal("SB 54", taken.Plan().Find(2)!.BillNumber);
        taken.When(asked.Command, TheRule).ThenNothing();
        taken.Do(Chair, new MeetingCommand.RemoveItem(2)).When(asked.Command, TheRule).ThenNothing();
    }

    [Fact]
    public void Nobody_but_the_hub_s_own_rule_says_that_an_item_was_tabled_here()
    {
        var take = new MeetingCommand.TakeOver(June, Posted.Plan().Find(4)!, Byline.Of(Chair.Profile, Eq));
        InJuly.When(take, Chair).ThenRefused(MeetingRefusals.OnlyByTabling);
        InJuly.When(take, By.TheHub).ThenRefused(MeetingRefusals.OnlyPeople);
        new FakeMeeting(July.Stream).When(take, TheRule).ThenRefused(MeetingRefusals.NoSuchMeeting);
        InJuly.Do(Chair, new MeetingCommand.Cancel("No room")).When(take, TheRule)
            .ThenRecorded(new MeetingEvent.ItemReturned(take.Item with { Source = "carried:june:4" }, Eq));
        InJuly.When(new MeetingCommand.PostAgenda(), TheRule).ThenRefused(MeetingRefusals.OnlyPeople);
        var full = Enumerable.Range(1, MeetingLimits.MaxItems - 1).Aggregate(InJuly, (meeting, _) => meeting.Do(Chair, new MeetingCommand.AddItem(Item(ItemKind.Action, "x"))));
        full.When(take, TheRule).ThenRefused(MeetingRefusals.TooManyItems);
    }

    [Fact]
    public void An_agenda_tables_as_many_items_as_it_may_hold()
    {
        var most = Enumerable.Range(6, MeetingLimits.MaxItems).Aggregate(Knowing(Posted), (meeting, item) => meeting.Do(Chair, new MeetingCommand.AddItem(Item(ItemKind.Action, "x"))).Do(Chair, new MeetingCommand.TableItem(item, July)));
        most.When(ToJuly, Chair).ThenRefused(MeetingRefusals.TooManyItems);
    }

    [Fact]
    public void An_item_that_the_later_meeting_has_called_is_not_handed_back()
    {
        var (may, by) = (new MeetingId("may"), Byline.Of(Clerk.Profile, Eq));
        var taken = InSession.Do(TheRule, new MeetingCommand.TakeOver(may, Posted.Plan().Find(1)!, by));
        var back = new MeetingCommand.HandBack(may, 1);

        taken.When(back, TheRule).ThenRecorded(new MeetingEvent.ItemRemoved(6) { IsHandedBack = true });
        taken.Do(Chair, new MeetingCommand.CallItem(6)).When(back, TheRule).ThenRefused(MeetingRefusals.ItemDone);
    }

    private static FakeMeeting Knowing(FakeMeeting meeting) => meeting.Knowing(July.Stream, JulyFact);
}
