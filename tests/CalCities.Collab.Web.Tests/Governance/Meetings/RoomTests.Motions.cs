using System.Collections.Immutable;
using AngleSharp.Dom;
using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Picking people, amending by editing the words, and the voice vote.</summary>
public sealed partial class RoomTests : IClassFixture<EmptyDatabase>
{
    public RoomTests(EmptyDatabase empty)
    {
        Services.AddSingleton<TimeProvider>(clock);
        Services.AddSingleton(new Library.LibraryQueries(empty.Database));
    }

    private static readonly string[] PickedCities = ["Davis", "Fremont", "Fresno", "Malibu", "San José", "San Juan Bautista", "Yreka"];

    [Fact]
    public async Task A_spoken_motion_takes_a_press_on_each_of_the_last_two_speakers_and_one_on_its_words()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var (meeting, people) = Hall(PickedCities);
        var spoken = Speaks(Speaks(Speaks(meeting, people[0], people[4]), people[0], people[6]), people[0], people[4]);
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(spoken, people[0])));
        Assert.Equal(["Mayor, San José", "Mayor, Yreka", "Mayor, Davis"], NamesBeside(floor.Find("#mover")).Select(Words));

        await NamesBeside(floor.Find("#mover"))[0].ClickAsync(new());
        await NamesBeside(floor.Find("#second"))[1].ClickAsync(new());
        await Button(floor, "Approve it as presented").ClickAsync(new());

        var motion = new MeetingCommand.MakeMotion(people[4].Member, MotionKind.Main, new(null, "", "Approve it as presented"));
        Assert.Equal(motion with { SecondedBy = people[6].Member }, Assert.Single(sent).Command);
    }

    [Fact]
    public async Task The_clerk_enters_a_spoken_motion_by_typing_two_cities()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(Called, Clerk)));

        await floor.ChooseSeat("mover", "Arcata");
        await floor.ChooseSeat("second", "Biggs");
        await Button(floor, "Approve it as presented").ClickAsync(new());

        var motion = new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "Approve it as presented"));
        Assert.Equal(motion with { SecondedBy = Ben.Member }, Assert.Single(sent).Command);
    }

    [Theory]
    [InlineData("fres", "Mayor, Fresno", "Mayor, Fresno is chosen.")]
    [InlineData("san jose", "Mayor, San José", "Mayor, San José is chosen.")]
    [InlineData("fre", "Mayor, Fremont; Mayor, Fresno", "2 members match. Keep typing, or press Tab to go through them.")]
    [InlineData("ma", "Mayor, Malibu; Mayor, Davis; 5 more", "7 members match. Keep typing, or press Tab to go through them.")]
    [InlineData("lodi", "", "No participant matches that.")]
    public async Task Typing_finds_a_member_and_Enter_takes_only_a_single_match(string typed, string shown, string status)
    {
        var (meeting, people) = Hall(PickedCities);
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(meeting, people[0])));

        await floor.ChooseSeat("mover", typed);

        Assert.Equal(shown, string.Join("; ", NamesBeside(floor.Find("#mover")).Select(Words)));
        Assert.Equal(status, floor.Find("#mover-found").TextContent);
    }

    [Fact]
    public async Task Typing_again_drops_the_member_who_was_chosen_so_that_nobody_else_is_recorded_as_the_mover()
    {
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(Called, Chair)));
        await floor.ChooseSeat("mover", "Arcata");
        await floor.Find("#mover").InputAsync(new() { Value = "Biggs" });

        await Button(floor, "Approve it as presented").ClickAsync(new());

        Assert.Empty(sent);
        Assert.StartsWith("Choose who made the motion", floor.Find("[role=alert]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task In_an_assembly_the_picker_draws_three_names_and_a_whole_name_is_found_among_longer_ones()
    {
        var (meeting, people) = Hall([.. Enumerable.Range(1, 476).Select(number => $"City {number}")]);
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(meeting, people[0])));
        Assert.Equal(3, NamesBeside(floor.Find("#mover")).Count);

        await floor.ChooseSeat("mover", "City 47");

        Assert.Equal("Mayor, City 47", Words(floor.Find(".seat[aria-pressed=true]")));
    }

    [Fact]
    public async Task A_spoken_amendment_takes_four_presses_and_keeps_the_position_of_the_motion()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(SupportPending(), Chair)));

        await Button(floor, "Motion to amend").ClickAsync(new());
        await floor.Find("#words").InputAsync(new() { Value = "and thank the committee" });
        Assert.Equal(("[removed: author]", "[added: committee]"), (Words(floor.Find(".preview del")), Words(floor.Find(".preview ins"))));
        await floor.Find("#words").ChangeAsync(new() { Value = "and thank the committee" });
        await NamesBeside(floor.Find("#mover"))[1].ClickAsync(new());
        await NamesBeside(floor.Find("#second"))[0].ClickAsync(new());
        await floor.Find("form.writing").SubmitAsync();

        var amendment = new MeetingCommand.MakeMotion(Ben.Member, MotionKind.Amend, new(Position.Support, "", "and thank the committee"));
        Assert.Equal(amendment with { SecondedBy = Ana.Member }, Assert.Single(sent).Command);
    }

    [Fact]
    public void Every_member_sees_what_an_amendment_strikes_and_inserts()
    {
        var amendment = new MeetingCommand.MakeMotion(Ben.Member, MotionKind.Amend, new(null, "", "to write to the governor"));

        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(Do(Debated(TallyPolicy.Live), Ben, amendment), Ana)));

        Assert.Equal("to write to the [removed: author] [added: governor]", Words(Assert.Single(floor.FindAll(".redline"))));
    }

    [Fact]
    public async Task An_amendment_that_changes_nothing_is_not_sent()
    {
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(SupportPending(), Ben)));
        await Button(floor, "Motion to amend").ClickAsync(new());

        await floor.Find("form.writing").SubmitAsync();

        Assert.Empty(sent);
        Assert.Equal(MotionDraft.NothingChanged, floor.Find("[role=alert]").TextContent);
    }

    [Fact]
    public async Task An_amendment_of_words_that_changed_meanwhile_is_refused_and_what_was_typed_stays()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var debated = Debated(TallyPolicy.Live);
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(debated, Ben)));
        await Button(floor, "Motion to amend").ClickAsync(new());
        await floor.Find("#words").ChangeAsync(new() { Value = "to write to the governor" });

        var reworded = Do(debated, Clerk, new MeetingCommand.AmendFriendly(1, new(null, "", "to call the author")));
        floor.Render(p => p.Add(c => c.Room, RoomOf(reworded, Ben)));
        await floor.Find("form.writing").SubmitAsync();
        Assert.Empty(sent);
        Assert.Equal(MotionDraft.Outdated, floor.Find("[role=alert]").TextContent);

        await Button(floor, "Keep my words").ClickAsync(new());
        await floor.Find("form.writing").SubmitAsync();
        Assert.Equal("to write to the governor", Assert.IsType<MeetingCommand.MakeMotion>(Assert.Single(sent).Command).Words.Text);
        Assert.Equal(2, pressedOn?.Wording);
    }

    [Fact]
    public async Task The_chair_declares_a_voice_vote_once_however_often_it_is_pressed_and_a_member_can_demand_a_roll_call()
    {
        var open = VoiceVoteOpen();
        var buttons = Render<VoiceVoteButtons>(p => p.Add(c => c.Room, RoomOf(open, Chair)));
        var first = Button(buttons, "The noes have it").ClickAsync(new());
        await Button(buttons, "The noes have it").ClickAsync(new());
        answer.SetResult(new Outcome.Recorded(20, 20));
        await first;
        await Button(buttons, "The ayes have it").ClickAsync(new());
        await Button(buttons, "Call the roll instead").ClickAsync(new());

        var room = RoomOf(open, Ana);
        await Button(Render<DemandRollCall>(p => p.Add(c => c.Room, room).Add(c => c.Seat, room.Mine!)), "Demand a roll call")
            .ClickAsync(new());

        Assert.Empty(Render<VoiceVoteButtons>(p => p.Add(c => c.Room, room)).FindAll("button"));
        Assert.Equal(
            [
                new MeetingCommand.DeclareVoiceVote(1, AyesHaveIt: false), new MeetingCommand.DeclareVoiceVote(1, AyesHaveIt: true),
                new MeetingCommand.OrderRollCall(1), new MeetingCommand.Object(1, Ana.Member),
            ],
            sent.Select(one => one.Command));
    }

    [Fact]
    public void A_declared_voice_vote_shows_no_numbers_or_voters_in_the_results_or_the_spreadsheet()
    {
        var declared = Do(VoiceVoteOpen(), Chair, new MeetingCommand.DeclareVoiceVote(1, AyesHaveIt: true));

        var results = Words(Render<ResultCards>(p => p.Add(c => c.Room, RoomOf(declared, Ana))).Find(".result"));
        var rows = System.Text.Encoding.UTF8.GetString(VotesFile.Of(View(declared))).TrimEnd().Split('\n');

        Assert.StartsWith("Vote 1: adopted by voice vote", results, StringComparison.Ordinal);
        Assert.DoesNotContain("0", results, StringComparison.Ordinal);
        Assert.DoesNotContain("Mayor", results, StringComparison.Ordinal);
        Assert.Contains("3 seats,\"Present, voice vote\"", Assert.Single(rows.Skip(1)), StringComparison.Ordinal);
    }

    private static FakeMeeting VoiceVoteOpen()
    {
        var called = Do(Session(TallyPolicy.Live, [Chair, Ana, Ben], voice: true), Chair, new MeetingCommand.CallItem(1));
        var motion = new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "to write")) { SecondedBy = Ben.Member };
        return Do(Do(called, Clerk, motion), Chair, new MeetingCommand.OpenVote(1, VoteMethod.Voice));
    }

    /// <summary>A mayor from each city, the first presiding, with the item called.</summary>
    private static (FakeMeeting Meeting, ImmutableArray<Actor.Person> People) Hall(string[] cities)
    {
        var people = cities.Select((city, at) => Seated($"seat-{at}", city, at == 0 ? Role.Chair : Role.Member)).ToImmutableArray();
        return (Do(Session(TallyPolicy.Live, people), people[0], new MeetingCommand.CallItem(1)), people);
    }

    private static FakeMeeting Speaks(FakeMeeting meeting, Actor.Person chair, Actor.Person member)
    {
        var asked = Do(meeting, member, new MeetingCommand.AskToSpeak(member.Member, Side.For));
        return Do(asked, chair, new MeetingCommand.Recognise(View(asked).Session!.Speakers.LastSpeaker, 60));
    }

    private static List<IElement> NamesBeside(IElement search) => [.. search.ParentElement!.QuerySelectorAll("button")];
}
