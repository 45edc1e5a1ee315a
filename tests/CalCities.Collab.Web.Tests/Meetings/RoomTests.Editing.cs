using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Scheduling;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

// Steps that two people take, or take at the same time.
public sealed partial class RoomTests
{
    [Fact]
    public async Task A_place_that_a_colleague_changed_meanwhile_is_shown_and_replaced_only_by_a_second_save()
    {
        var meeting = Session(TallyPolicy.Live, [Chair, Ana, Ben]);
        var form = Render<EditPlace>(p => p.Add(c => c.Room, Deciding()));
        await form.InvokeAsync(() => form.Find("#meeting-room").ChangeAsync("Room 1"));
        ColleagueSaves(place => place with { Room = "Room 2" });

        await Save();
        Assert.Equal("Room 2", View(meeting).Plan!.Place.Room);
        Assert.Contains("Room 2", form.Find(".saved-version").TextContent, StringComparison.Ordinal);

        await Save();
        Assert.Equal("Room 1", View(meeting).Plan!.Place.Room);

        // A change to another field is no conflict, and stays.
        await form.InvokeAsync(() => form.Find("#meeting-room").ChangeAsync("Room 3"));
        ColleagueSaves(place => place with { Telephone = "916-555-0100" });
        await Save();
        Assert.Equal(("Room 3", "916-555-0100"), (View(meeting).Plan!.Place.Room, View(meeting).Plan!.Place.Telephone));

        async Task Save()
        {
            await form.InvokeAsync(() => form.Find("form").SubmitAsync());
            form.Render(p => p.Add(c => c.Room, Deciding()));
        }

        void ColleagueSaves(Func<Place, Place> change)
        {
            var plan = View(meeting).Plan!;
            meeting = Do(meeting, Chair, new MeetingCommand.Rearrange(plan.Title, plan.Starts, change(plan.Place)));
            form.Render(p => p.Add(c => c.Room, Deciding()));
        }

        Room Deciding() => RoomOf(meeting, Clerk) with { Execute = (_, command) => Task.FromResult(Decide(command)) };

        Outcome Decide(MeetingCommand command)
        {
            var decided = meeting.When(command, Clerk);
            if (decided.Decision.Refusal is { } refusal)
                return new Outcome.Refused(refusal);
            meeting = decided.After;
            return new Outcome.Recorded(meeting.Log.Length, 0);
        }
    }

    [Fact]
    public void A_chair_who_has_seen_the_tally_is_told_that_she_asks_and_everyone_else_is_offered_to_agree()
    {
        var unseen = Do(VoteOpen(TallyPolicy.AfterOwnVote), Ana, Votes(Ana, Choice.No));
        var seen = Do(unseen, Chair, Votes(Chair, Choice.Yes));
        var asked = Do(seen, Chair, new MeetingCommand.VoidVote(1, "Misread"));

        Assert.Equal(("Void the vote", "Ask to void the vote", null), (ButtonOf(unseen), ButtonOf(seen), ButtonOf(asked)));
        Assert.Empty(NewsOf(Chair).FindAll("button"));
        foreach (var other in new[] { Ana, Ben, Clerk })
        {
            Assert.Equal("Mayor, Davis asks to void vote 1: Misread", Words(NewsOf(other).Find("[role=alert]")));
            Assert.Equal("Agree to void vote 1", Words(NewsOf(other).Find("button")));
        }

        string? ButtonOf(FakeMeeting meeting) =>
            VoteActions.Of(RoomOf(meeting, Chair)).SingleOrDefault(action => action.Name == "Void vote 1")?.Button;

        IRenderedComponent<MeetingNews> NewsOf(Actor.Person person) => Render<MeetingNews>(p => p.Add(c => c.Room, RoomOf(asked, person)));
    }

    [Fact]
    public void The_summary_of_the_minutes_calls_the_calendar_by_its_name()
    {
        var called = Do(Calendar(TallyPolicy.Live), Chair, new MeetingCommand.CallItem(2));
        var motion = new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, OperativeWords.AdoptCalendar) { SecondedBy = Ben.Member };
        var open = Do(Do(called, Clerk, motion), Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var voted = new[] { Chair, Ana, Ben }.Aggregate(open, (now, one) => Do(now, one, Votes(one, Choice.Yes)));
        var view = View(Do(voted, Chair, new MeetingCommand.CloseVote(1)));

        var summary = Render<VotesAtAGlance>(p => p.Add(c => c.View, view).Add(c => c.Session, view.Session!));

        Assert.Equal("Consent calendar", Words(summary.Find(".clip")));
    }
}
