using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Motions;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Finding members, writing motions and amendments, and the voice vote.</summary>
public sealed partial class RoomTests : IClassFixture<EmptyDatabase>
{
    public RoomTests(EmptyDatabase empty)
    {
        Services.AddSingleton<TimeProvider>(clock);
        Services.AddSingleton(new Library.LibraryQueries(empty.Database));
    }

    private static readonly string[] PickedCities = ["Davis", "Fremont", "Fresno", "Malibu", "San José", "San Juan Bautista", "Yreka"];

    [Theory]
    [InlineData("", "Mayor, San José; Mayor, Yreka; Mayor, Davis", null)]
    [InlineData("fres", "Mayor, Fresno", "Mayor, Fresno")]
    [InlineData("City of Fresno", "Mayor, Fresno", "Mayor, Fresno")]
    [InlineData("san jose", "Mayor, San José", "Mayor, San José")]
    [InlineData("fre", "Mayor, Fremont; Mayor, Fresno", null)]
    [InlineData("lodi", "", null)]
    public void Typing_finds_members_the_last_speakers_first_and_takes_only_a_single_match(string typed, string offered, string? taken)
    {
        var (meeting, people) = Hall(PickedCities);
        var session = View(Speaks(Speaks(meeting, people[0], people[6]), people[0], people[4])).Session!;

        Assert.Equal(offered, string.Join("; ", SeatSearch.Offered(session, typed).Take(3).Select(seat => seat.Called)));
        Assert.Equal(taken, SeatSearch.Single(session, typed)?.Called);
    }

    [Theory]
    [InlineData("", "Exempt cities under 10,000", "Raise dues by 10 percent, up to $10,000. Exempt cities under 10,000")]
    [InlineData("", "starting in July", "Raise dues by 10 percent, up to $10,000 starting in July")]
    [InlineData("10", "5", "Raise dues by 5 percent, up to $10,000.")]
    [InlineData(", UP to  $10,000", "", "Raise dues by 10 percent.")]
    [InlineData("fees", "", SpokenAmendment.NotFound)]
    [InlineData("due", "fee", SpokenAmendment.NotFound)]
    public void An_amendment_adds_or_strikes_words_and_keeps_the_rest(string struck, string added, string result)
    {
        MotionWords dues = new(null, "", "Raise dues by 10 percent, up to $10,000.");
        var spoken = new SpokenAmendment { By = struck.Length > 0 ? AmendBy.Striking : AmendBy.Adding, Struck = struck, Added = added };

        Assert.Equal(result, spoken.Fault(dues) ?? spoken.Apply(dues).Text);
    }

    [Theory]
    [InlineData("Keep the city’s “fair share” rule in 2026–27.", "city's \"fair share\" rule in 2026-27")]
    [InlineData("Keep the city's \"fair share\"\u00A0rule.", "city’s “fair share” rule")]
    public void Words_are_struck_whichever_quotes_and_dashes_a_keyboard_types(string text, string struck)
    {
        var spoken = new SpokenAmendment { By = AmendBy.Striking, Struck = struck, Added = "mayor’s plan" };

        Assert.Equal("Keep the mayor’s plan.", spoken.Apply(new(null, "", text)).Text);
    }

    [Fact]
    public void Words_that_stand_twice_are_not_guessed_at_and_a_condition_is_amended_like_any_text()
    {
        MotionWords words = new(Position.SupportIfAmended, "to pay cities", "");

        Assert.Equal(words with { Condition = "to pay cities in full" }, new SpokenAmendment { Added = "in full" }.Apply(words));
        Assert.Equal(SpokenAmendment.FoundTwice,
            new SpokenAmendment { By = AmendBy.Striking, Struck = "cities" }.Fault(words with { Text = "and tell cities" }));
    }

    [Fact]
    public async Task A_spoken_amendment_shows_the_resulting_motion_keeps_its_position_and_waits_for_a_tap_on_its_mover()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var room = RoomOf(SupportPending(), Chair);
        var form = await Dialog(room, "Motion to amend");
        await form.Find("form").SubmitAsync();
        Assert.Equal("Type the words to add.", form.Find("[role=alert]").TextContent);

        await form.Find("#added").InputAsync(new() { Value = "by letter" });
        Assert.Equal("[added: by letter]", Words(form.Find(".preview ins")));
        await form.Find("form").SubmitAsync();
        Assert.Empty(sent);
        await Tap(room, "Mayor, Biggs moves");

        MotionWords amended = new(Position.Support, "", "and thank the author by letter");
        Assert.Equal(new MeetingCommand.MakeMotion(Ben.Member, MotionKind.Amend, amended), Assert.Single(sent).Command);
    }

    [Fact]
    public async Task An_amendment_of_words_that_changed_meanwhile_is_refused_and_what_was_typed_stays()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var debated = Debated(TallyPolicy.Live);
        var form = await Dialog(RoomOf(debated, Ben), "Motion to amend");
        await form.Find("#added").InputAsync(new() { Value = "today" });
        actions.Close();

        var reworded = Do(debated, Clerk, new MeetingCommand.AmendFriendly(1, new(null, "", "to call the author")));
        form = await Dialog(RoomOf(reworded, Ben), "Motion to amend");
        await form.Find("form").SubmitAsync();
        Assert.Empty(sent);
        Assert.Equal(MotionDraft.Outdated, form.Find("[role=alert]").TextContent);

        await Button(form, "Keep my words").ClickAsync(new());
        await form.Find("form").SubmitAsync();
        Assert.Equal("to call the author today", Assert.IsType<MeetingCommand.MakeMotion>(Assert.Single(sent).Command).Words.Text);
        Assert.Equal(2, pressedOn?.Wording);
    }

    [Fact]
    public async Task A_motion_that_is_being_written_stays_while_a_point_of_order_waits_and_its_button_says_why()
    {
        var debated = Debated(TallyPolicy.Live);
        var form = await Dialog(RoomOf(debated, Ben), "Motion to amend");
        await form.Find("#added").InputAsync(new() { Value = "today" });

        form.Render(p => p.Add(c => c.Room, RoomOf(Do(debated, Ana, new MeetingCommand.RaisePoint(Ana.Member, "Nobody can hear")), Ben)));

        Assert.Equal(("today", "true"), (ValueOf(form.Find("#added")), Button(form, "Move it").GetAttribute("aria-disabled")));
        Assert.EndsWith("rules on the point of order.", form.Find("#why-wait").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_chair_declares_a_voice_vote_once_however_often_it_is_pressed_and_a_member_can_demand_a_roll_call()
    {
        var open = VoiceVoteOpen();
        var bar = Bar(open);

        var first = Button(bar, "The noes have it").ClickAsync(new());
        await Button(bar, "The noes have it").ClickAsync(new());
        answer.SetResult(new Outcome.Recorded(20, 20));
        await first;

        Assert.Equal(new MeetingCommand.DeclareVoiceVote(1, AyesHaveIt: false), Assert.Single(sent).Command);
        var demand = Button(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(open, Ana))), "Demand a roll call");
        Assert.Equal(new MeetingCommand.Object(1, Ana.Member), Live.Presses.Pressing.CommandOf(demand));
    }

    [Fact]
    public void Every_member_sees_what_an_amendment_strikes_and_inserts()
    {
        var amendment = new MeetingCommand.MakeMotion(Ben.Member, MotionKind.Amend, new(null, "", "to write to the governor"));

        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(Do(Debated(TallyPolicy.Live), Ben, amendment), Ana)));

        Assert.Equal("to write to the [removed: author] [added: governor]", Words(Assert.Single(floor.FindAll(".redline"))));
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
}
