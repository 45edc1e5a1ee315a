using System.Text.RegularExpressions;
using Bunit;
using CalCities.Collab.Design.Seats;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What all see alike of a vote is worked out once, says what the plain rules say, and is drawn only where it changed.</summary>
public sealed partial class RoomTests
{
    private static readonly Actor.Person Guest = new(new MemberId("guest"), new Profile("Council Member", "Danville", Duty.Follower, []));

    [Fact]
    public void The_shared_tally_is_one_for_all_and_says_what_the_teller_says()
    {
        foreach (var view in Course(TallyPolicy.Live, Delegates(20)).Select(View).Where(view => view.Session!.Vote is not null))
        {
            var (session, vote, tally) = (view.Session!, view.Session!.Vote!, SharedTally.Of(Sees(view, Guest).View));
            var why = Teller.ResultOf(session, vote);

            Assert.Same(tally, SharedTally.Of(Sees(view, Clerk).View));
            Assert.Equal(Teller.Counting(session, vote), tally.Ballots);
            Assert.Equal(Teller.Voters(session, vote), tally.Voters);
            Assert.Equal(
                (why.Count, view.Awaited.Length, why.NeededWith(view.Awaited.Length)), (tally.Why.Count, tally.Awaited, tally.Needed));
            var counted = tally.Voters.Where(seat => tally.Ballots.ContainsKey(seat.Holder.Value) || view.Awaited.Contains(seat.Holder));
            var picture = Render<SeatChart>(p => p.Add(c => c.Of, tally.Seats));
            Assert.Equal(
                counted.Select(seat => tally.Ballots.TryGetValue(seat.Holder.Value, out var choice) ? choice : (Choice?)null)
                    .OrderBy(choice => choice switch { Choice.Yes => 0, null => 1, Choice.Abstain => 2, _ => 3 })
                    .Select(choice => choice switch { Choice.Yes => "yes", Choice.No => "no", null => "empty", _ => "abstain" }),
                picture.FindAll(".arc use").Select(seat => seat.GetAttribute("href")!.Split('#')[1]));
        }
    }

    [Theory]
    [InlineData(TallyPolicy.Live)]
    [InlineData(TallyPolicy.AfterOwnVote)]
    [InlineData(TallyPolicy.AfterClose)]
    public void Cards_that_were_open_all_along_read_as_those_of_a_page_that_shares_nothing(TallyPolicy policy)
    {
        var people = Delegates(20);
        var course = Course(policy, people);
        var shared = MeetingView.Blank(course[0].Stream);
        Actor.Person[] viewers = [people[3], Guest, Clerk];
        var open = viewers.Select(who => Cards(Sees(View(course[0]), who))).ToArray();
        foreach (var meeting in course)
        {
            shared = meeting.Log.Skip((int)shared.Version).Aggregate(shared, MeetingView.Fold);
            foreach (var (who, cards) in viewers.Zip(open))
            {
                cards.Render(p => p.Add(c => c.Room, Sees(shared, who)));
                Assert.Equal(Plain(Cards(RoomOf(meeting, who)).Markup), Plain(cards.Markup));
            }
        }

        IRenderedComponent<OfTheTally> Cards(Room room) => Render<OfTheTally>(p => p.Add(c => c.Room, room));
    }

    [Fact]
    public void Cards_that_are_passed_over_during_a_vote_show_nothing_of_its_ballots()
    {
        var people = Delegates(20);
        var views = Course(TallyPolicy.Live, people).Select(View).ToList();
        var alike = views.FindLast(view => view.LastNonTallyVersion == views[0].LastNonTallyVersion)!;
        Assert.Equal(5, alike.Session!.Vote!.Ballots.Count);

        foreach (var who in new[] { people[0], people[3], Guest, Clerk })
            Assert.Equal(Markup(Sees(views[0], who)), Markup(Sees(alike, who)));

        string Markup(Room room) => Plain(Render<BesideTheTally>(p => p.Add(c => c.Room, room)).Markup);
    }

    [Fact]
    public void A_ballot_shows_in_its_row_of_the_roll_whose_rows_all_pages_share()
    {
        var people = Delegates(4 * SharedRoll.SeatsInABlock);
        var open = RollCall(TallyPolicy.Live, people);
        var (before, after) = (View(open), View(Do(open, people[40], Votes(people[40], Choice.No))));
        var card = Render<RollCard>(p => p.Add(c => c.Room, Sees(before, Guest)));

        card.Render(p => p.Add(c => c.Room, Sees(after, Guest)));

        Assert.Equal(["Mayor, City 040", "in the room, not connected", "No"], card.FindAll("tbody tr")[40].Children.Select(Words));
        var (one, other) = (Sees(after, Guest), Sees(after, people[1]));
        Assert.Same(SharedRoll.RowsOf(SharedRoll.Of(one).Blocks[2], one), SharedRoll.RowsOf(SharedRoll.Of(other).Blocks[2], other));
    }

    [Fact]
    public void Who_has_not_voted_is_drawn_nothing_of_what_was_worked_out_for_those_who_have()
    {
        var people = Delegates(20);
        var meeting = RollCall(TallyPolicy.AfterOwnVote, people);
        var view = View(meeting);
        var hidden = Render<OfTheTally>(p => p.Add(c => c.Room, Sees(view, people[19])));
        var markup = WithoutChart();

        foreach (var voter in people.Take(8))
        {
            meeting = Do(meeting, voter, Votes(voter, Choice.No));
            view = MeetingView.Fold(view, meeting.Log[^1]);
            Assert.Contains(Render<RollCard>(p => p.Add(c => c.Room, Sees(view, voter))).FindAll("td"),
                cell => Words(cell) == "No");
            hidden.Render(p => p.Add(c => c.Room, Sees(view, people[19])));
        }

        Assert.Equal(markup, WithoutChart());
        Assert.Equal("8 answered 12 to vote", Words(hidden.Find(".key")));

        string WithoutChart() => string.Concat(hidden.FindAll(".lead, #ballot, section.card").Select(part => Plain(part.OuterHtml)));
    }

    [Theory]
    [InlineData(150, 150)]
    [InlineData(151, 17)]
    public async Task Of_a_hall_the_whole_roll_and_record_are_sent_to_who_asks_and_the_roll_to_who_keeps_it(int seats, int atFirst)
    {
        var people = Delegates(seats);
        var view = View(RollCall(TallyPolicy.Live, people));
        var roll = Render<RollCard>(p => p.Add(c => c.Room, Sees(view, people[^1])));
        var record = Render<RecordCard>(p => p.Add(c => c.Room, Sees(view, Guest)));
        Assert.Equal((atFirst, "mine"), (roll.FindAll("tbody tr").Count, roll.Find("tbody tr").ClassName));
        Assert.True(record.FindAll("li").Count < view.Record.Count);
        Assert.Equal(seats, Grid(Sees(view, Clerk)).FindAll("[data-seat]").Count);

        await roll.Find(".show-all").ClickAsync(new());
        await record.Find(".show-all").ClickAsync(new());

        Assert.Equal(people[..^1].Insert(0, people[^1]).Select(who => $"Mayor, {who.Profile.City}"),
            roll.FindAll("tbody td:first-child").Select(Words));
        Assert.Equal(view.Record.Reverse().Select(line => $"{MinutesText.TimeOf(line, view.Plan!)} {line.Text}"),
            record.FindAll("li").Select(line => line.TextContent.Trim()));
    }

    private static ImmutableArray<Actor.Person> Delegates(int seats) =>
        [.. Enumerable.Range(0, seats).Select(seat => Seated($"seat-{seat}", $"City {seat:000}", seat == 0 ? Role.Chair : Role.Member))];

    private static MeetingCommand.Cast Votes(Actor.Person who, Choice choice) => new(1, who.Member, choice, 1);

    private static FakeMeeting RollCall(TallyPolicy policy, ImmutableArray<Actor.Person> people)
    {
        var called = Do(Session(policy, people), people[0], new MeetingCommand.CallItem(1));
        var moved = Do(called, people[1], new MeetingCommand.MakeMotion(people[1].Member, MotionKind.Main, new(null, "", "So resolved")));
        var seconded = Do(moved, people[2], new MeetingCommand.SecondMotion(1, people[2].Member));
        return Do(seconded, people[0], new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
    }

    /// <summary>A roll call after each thing that happens in it: first what only changes its tally, then what all may see.</summary>
    private static List<FakeMeeting> Course(TallyPolicy policy, ImmutableArray<Actor.Person> people)
    {
        List<FakeMeeting> course = [RollCall(policy, people)];
        foreach (var (who, command) in new (Actor.Person, MeetingCommand)[]
        {
            (people[1], Votes(people[1], Choice.Yes)), (people[18], Votes(people[18], Choice.No)),
            (people[3], Votes(people[3], Choice.Abstain)), (people[1], Votes(people[1], Choice.No)),
            (Clerk, Votes(people[4], Choice.Yes)), (people[5], Votes(people[5], Choice.Yes)),
            (Clerk, new MeetingCommand.MarkSilent(1, people[6].Member, Silence.Unreachable)),
            (people[7], new MeetingCommand.StepOut(people[7].Member)),
            (people[5], new MeetingCommand.Recuse(people[5].Member, 1, "A contract of the city")),
            (Clerk, new MeetingCommand.Leave(people[8].Member) { WasMistaken = true }),
            (people[0], new MeetingCommand.VoidVote(1, "The wrong motion was put")),
        })
        {
            course.Add(Do(course[^1], who, command));
        }

        return course;
    }

    /// <summary>Without the numbers that a renderer gives to handlers and elements.</summary>
    private static string Plain(string markup) => RenderersOwn().Replace(markup, "");

    [GeneratedRegex(" blazor:[a-zA-Z:]+(=\"[^\"]*\")?", RegexOptions.ExplicitCapture)]
    private static partial Regex RenderersOwn();

    /// <summary>As on a host: all who look have the same view before their visibility rule.</summary>
    private static Room Sees(MeetingView view, Actor.Person who) => new(
        MeetingVisibility.For(new Viewer(who.Member, who.Profile), view)!, who.Member, who.Profile, By.Start, SeatNames.None,
        ImmutableHashSet<string>.Empty, (_, _) => throw new InvalidOperationException("Nothing is sent from here."));

    private abstract class SomeCards(params Type[] cards) : ComponentBase
    {
        [Parameter] public Room Room { get; set; } = null!;

        protected override void BuildRenderTree(Microsoft.AspNetCore.Components.Rendering.RenderTreeBuilder builder)
        {
            foreach (var card in cards)
            {
                builder.OpenComponent(0, card);
                if (card == typeof(MeetingState))
                    builder.AddComponentParameter(1, nameof(MeetingState.View), Room.View);
                else
                    builder.AddComponentParameter(2, nameof(Room), Room);
                builder.CloseComponent();
            }
        }
    }

    private sealed class OfTheTally() : SomeCards(typeof(LivePanel), typeof(RollCard), typeof(RecordCard));

    private sealed class BesideTheTally() : SomeCards(
        typeof(MeetingState), typeof(AgendaCard), typeof(Whereabouts), typeof(MyPlace), typeof(MeetingNews), typeof(MemberBar),
        typeof(FloorCard), typeof(RoomHeader), typeof(RoomLinks), typeof(ResultCards));
}
