using System.Text;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Chairing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

public sealed partial class RoomTests
{
    [Fact]
    public void A_calendar_on_which_every_item_fails_is_never_called_adopted_or_unopposed()
    {
        var called = Do(Calendar(TallyPolicy.Live), Chair, new MeetingCommand.CallItem(2));
        var excepted = (from one in new[] { Ana, Ben } from item in Enumerable.Range(2, 2) select (one, item))
            .Aggregate(called, (now, no) => Do(now, no.one, new MeetingCommand.Except(no.item, no.one.Member, Choice.No)));
        var moved = Do(excepted, Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, OperativeWords.AdoptCalendar));
        var asked = Do(Do(moved, Ben, new MeetingCommand.SecondMotion(1, Ben.Member)),
            Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var view = View(Do(asked.At(View(asked).Plan!.Starts), Chair, new MeetingCommand.CloseVote(1)));
        var done = Assert.Single(view.Session!.Results);

        Assert.Equal("no item adopted", ResultWords.Of(done));
        Assert.Equal("No item on the consent calendar is adopted.", VoteScript.Announcement(view.Session, done));
        Assert.Equal("Environmental Quality adopted no item on its consent calendar", Announcement.Of(view.Plan!, view.Session, done));
        Assert.Equal("2 recorded as No", DecisionWords.Dissent(done.Apart[0].Why));
    }

    [Fact]
    public void A_pulled_item_lends_the_calendar_no_name_and_takes_neither_its_result_nor_its_public_comment()
    {
        var called = Do(Calendar(TallyPolicy.Live), Chair, new MeetingCommand.CallItem(2));
        var pulled = Do(called, Ana, new MeetingCommand.PullItem(2, Ana.Member));
        var heard = Do(pulled, Chair, new MeetingCommand.OpenStage(Stage.PublicComment));
        var moved = Do(heard, Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, OperativeWords.AdoptCalendar));
        var open = Do(Do(moved, Ben, new MeetingCommand.SecondMotion(1, Ben.Member)),
            Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var voted = new[] { Chair, Ana, Ben }
            .Aggregate(open, (now, one) => Do(now, one, new MeetingCommand.Cast(1, one.Member, Choice.Yes, 1)));
        var finished = Do(Do(voted, Chair, new MeetingCommand.CloseVote(1)), Chair, new MeetingCommand.FinishItem());
        var byItself = RoomOf(Do(finished, Chair, new MeetingCommand.CallItem(2)), Chair);

        Assert.Contains("Routine 3", Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(pulled, Ben))).Find("h2").TextContent);
        Assert.Equal("On it: Routine 3", Words(Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(open, Ben))).Find(".covers")));
        Assert.Equal((2, null), (byItself.Item!.Item, byItself.CurrentResult));
        Assert.False(byItself.Session!.Business.Up!.IsCommentHeard);
    }

    [Fact]
    public void The_spreadsheet_gives_an_item_that_failed_on_an_adopted_calendar_its_own_result()
    {
        var called = Do(Calendar(TallyPolicy.Live), Chair, new MeetingCommand.CallItem(2));
        var excepted = Do(Do(called, Ana, new MeetingCommand.Except(3, Ana.Member, Choice.No)),
            Clerk, new MeetingCommand.Except(3, Ben.Member, Choice.No));
        var moved = Do(excepted, Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, OperativeWords.AdoptCalendar));
        var open = Do(Do(moved, Ben, new MeetingCommand.SecondMotion(1, Ben.Member)),
            Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var voted = new[] { Chair, Ana, Ben }
            .Aggregate(open, (now, one) => Do(now, one, new MeetingCommand.Cast(1, one.Member, Choice.Yes, 1)));

        var file = VotesFile.Of(View(Do(voted, Chair, new MeetingCommand.CloseVote(1))));

        var rows = Encoding.UTF8.GetString(file).TrimEnd().Split('\n').Skip(1)
            .Select(row => row.Split(',')).Select(cells => $"item {cells[^2]} {cells[1]}:{cells[6].Trim('"')}, {cells[7]}, {cells[8]}");

        Assert.Equal(
        [
            "item 2 adopted: Arcata, Yes, no", "item 2 adopted: Biggs, Yes, no", "item 2 adopted: Davis, Yes, no",
            "item 3 failed: Davis, Yes on “Routine 3”, no",
            "item 3 failed: Arcata, No on “Routine 3”, no", "item 3 failed: Biggs, No on “Routine 3”, yes",
        ], rows);
    }
}
