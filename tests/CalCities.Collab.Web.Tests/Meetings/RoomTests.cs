using AngleSharp.Dom;
using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Floor.Chairing;
using CalCities.Collab.Meetings.Floor.Motions;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Voting;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>The parts of a meeting's room over the real rules: a committee of three, a motion seconded.</summary>
[Quick]
public sealed partial class RoomTests : BunitContext
{
    private static readonly GroupId Eq = new("eq");

    private static readonly Actor.Person
        Chair = Seated("chair", "Davis", Role.Chair), Ana = Seated("ana", "Arcata", Role.Member), Ben = Seated("ben", "Biggs", Role.Member),
        Deputy = new(new MemberId("deputy"), new Profile("Deputy", "Arcata", Duty.None, [new Seat(Eq, Role.Alternate)])),
        Clerk = new(new MemberId("clerk"), new Profile("Clerk", null, Duty.Clerk, []));

    private readonly List<(CommandId Id, MeetingCommand Command)> sent = [];
    private readonly ActionRunner actions = new();
    private readonly MissedPresses missed = new();
    private readonly RollEntries entries = new();
    private readonly FakeTimeProvider clock = new();
    private TaskCompletionSource<Outcome> answer = new();
    private Scene? pressedOn;

    [Fact]
    public void A_tally_that_the_bodys_rule_holds_back_shows_nothing_of_others_but_the_turnout()
    {
        var voted = Do(Do(VoteOpen(TallyPolicy.AfterClose), Ana, new MeetingCommand.Cast(1, Ana.Member, Choice.No, 1)), Chair, new MeetingCommand.MarkSilent(1, Ben.Member, Silence.Unreachable));
        var room = RoomOf(voted, Ben);

        var vote = Render<LivePanel>(p => p.Add(c => c.Room, room));
        var roll = Render<RollCard>(p => p.Add(c => c.Room, room));

        Assert.Equal("2 of 3 have answered.", Words(vote.Find(".standing")));
        Assert.Empty(vote.FindAll(".seat-chart [href$=no]"));
        Assert.Contains("The tally appears after the chair closes the vote.", vote.Markup, StringComparison.Ordinal);
        Assert.Equal(["Seat", "Status"], roll.FindAll("thead th").Select(head => head.TextContent), StringComparer.Ordinal);
        Assert.Equal("Vote 1 is open. Roll call.", Spoken.After(null, room).Sentence);
        Assert.Equal(["Yes false", "No true", "Abstain false"], Ballots(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(voted, Ana)))), StringComparer.Ordinal);
        Assert.NotEmpty(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(Do(VoteOpen(TallyPolicy.Live), Ana, new MeetingCommand.Cast(1, Ana.Member, Choice.No, 1)), Ben))).FindAll(".arc [href$=no]"));
    }

    [Fact]
    public void The_tally_is_spoken_as_the_vote_opens_at_each_quarter_and_at_its_end_and_not_between()
    {
        var people = Enumerable.Range(1, 8).Select(number => Seated($"seat-{number}", $"City {number}", number == 1 ? Role.Chair : Role.Member)).ToImmutableArray();
        var open = Do(Do(Do(Do(Session(TallyPolicy.Live, people), people[0], new MeetingCommand.CallItem(1)), people[1], new MeetingCommand.MakeMotion(people[1].Member, MotionKind.Main, new(null, "", "to write"))),
            people[2], new MeetingCommand.SecondMotion(1, people[2].Member)), people[0], new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var (spoken, said) = (Spoken.After(null, RoomOf(open, people[7])), new List<string>());
        foreach (var person in people)
        {
            said.Add(spoken.Sentence);
            open = Do(open, person, new MeetingCommand.Cast(1, person.Member, Choice.Yes, 1));
            spoken = Spoken.After(spoken, RoomOf(open, people[7]));
        }

        said.Add(spoken.Sentence);
        said.Add(Spoken.After(spoken, RoomOf(Do(open, people[0], new MeetingCommand.CloseVote(1)), people[7])).Sentence);
        Assert.Equal(["Vote 1 is open. Roll call.", "2 of 8 in; 5 needed; quorum holds.", "4 of 8 in; 5 needed; quorum holds.", "6 of 8 in; 5 needed; quorum holds.", "8 of 8 in; 5 needed; quorum holds.",
            "Vote 1: adopted. The committee adopts the motion: “to write”."], said.Distinct(StringComparer.Ordinal));
    }

    [Fact]
    public void A_result_says_what_it_means_and_one_finds_ones_own_ballot_by_its_receipt()
    {
        var voted = new[] { Chair, Ana, Ben }.Aggregate(VoteOpen(TallyPolicy.AfterClose), (now, person) => Do(now, person, new MeetingCommand.Cast(1, person.Member, Choice.No, 1)));
        var closed = Do(Do(voted, Clerk, new MeetingCommand.Cast(1, Ana.Member, Choice.Yes, 1)), Chair, new MeetingCommand.CloseVote(1));
        var results = Render<ResultCards>(p => p.Add(c => c.Room, RoomOf(closed, Ana)));
        var receipt = View(closed).BallotOf(1, Ana.Member)!.Receipt;

        Assert.Equal("The motion fails.", results.Find(".result p b").TextContent);
        Assert.Equal($"Your vote: Yes, in place of No, entered by the clerk. Receipt {receipt}: the same code is on the roll.", Words(results.Find(".own")));
        Assert.Equal($"Mayor, Arcata Yes, in place of No, entered by the clerk {receipt}", string.Join(' ', results.Find("tr.mine").Children.Select(Words)));
        Assert.Contains("The motion fails.", Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(closed, Ben))).Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void A_ballot_for_a_tie_that_is_none_any_more_says_so_wherever_it_stands_and_is_in_no_count()
    {
        var open = Do(Do(Do(Do(Session(TallyPolicy.Live, [Chair, Ana, Ben], chairBreaksTies: true), Chair, new MeetingCommand.CallItem(1)), Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "to write"))),
            Ben, new MeetingCommand.SecondMotion(1, Ben.Member)), Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        (Actor.Person By, Choice Choice)[] ballots = [(Ana, Choice.Yes), (Ben, Choice.No), (Chair, Choice.No), (Ben, Choice.Yes)];
        var voted = ballots.Aggregate(open, (now, ballot) => Do(now, ballot.By, new MeetingCommand.Cast(1, ballot.By.Member, ballot.Choice, 1)));
        Assert.Equal("2 yes, 0 no, 0 abstaining, 0 to vote. 2 yes needed if all vote.",
            Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(voted, Ben))).Find(".standing").TextContent);
        Assert.Contains(Render<RollCard>(p => p.Add(c => c.Room, RoomOf(voted, Ben))).FindAll("td"), cell => Words(cell) == "No, not counted: no tie");

        var closed = Do(voted, Chair, new MeetingCommand.CloseVote(1));
        Assert.Contains(Render<ResultCards>(p => p.Add(c => c.Room, RoomOf(closed, Ben))).FindAll("td"), cell => Words(cell) == "No, not counted: no tie");
        var row = Assert.Single(System.Text.Encoding.UTF8.GetString(VotesFile.Of(View(closed))).Split('\n'), line => line.Contains("Davis", StringComparison.Ordinal));
        Assert.Contains("\"No, not counted: no tie\"", row, StringComparison.Ordinal);
    }

    [Fact]
    public void Who_presides_and_only_breaks_ties_is_told_so_but_not_on_a_finding_that_waits_for_their_vote()
    {
        var late = Do(Session(TallyPolicy.Live, [Chair, Ana, Ben], chairBreaksTies: true), Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Water", null, null, [])));
        string Card(int item, MotionKind kind) => Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(Do(Do(Do(Do(late, Chair, new MeetingCommand.CallItem(item)), Ana, new MeetingCommand.MakeMotion(Ana.Member, kind, new(null, "", "to write"))),
            Ben, new MeetingCommand.SecondMotion(1, Ben.Member)), Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)), Chair))).Markup;
        Assert.Contains("you vote only to break a tie", Card(1, MotionKind.Main), StringComparison.Ordinal);
        Assert.DoesNotContain("you vote only to break a tie", Card(2, MotionKind.OffAgenda), StringComparison.Ordinal);
    }

    [Fact]
    public void Closing_waits_for_who_is_not_accounted_for_and_says_so()
    {
        IElement Close(FakeMeeting meeting) => Bar(meeting).Find(".btn.primary");
        var open = VoteOpen(TallyPolicy.Live);
        Assert.Equal(("true", "step-note"), (Close(open).GetAttribute("aria-disabled"), Close(open).GetAttribute("aria-describedby")));
        Assert.False(Close(new[] { Chair, Ana, Ben }.Aggregate(open, (now, person) => Do(now, person, new MeetingCommand.Cast(1, person.Member, Choice.No, 1)))).HasAttribute("aria-disabled"));
    }

    [Fact]
    public void A_log_that_awaits_corrections_links_to_them_and_shows_what_an_earlier_version_reworded()
    {
        var draft = Do(Session(TallyPolicy.Live, [Chair, Ana, Ben]), Chair, new MeetingCommand.Adjourn());
        var line = View(draft).Record[^1];
        var reworded = new MeetingEvent.LineCorrected(line.Version, line.Text, "Adjourned at noon", "Asked", Byline.Of(Clerk.Profile, Eq));
        var approval = new MeetingEvent.MinutesApproved(new("july"), 2, "July", By.Start, 1);
        var over = draft.GivenBy(Clerk, reworded).GivenBy(By.Rule, approval with { AsCorrected = true });
        IRenderedComponent<RecordCard> Card(FakeMeeting meeting, Actor.Person by) =>
            Render<RecordCard>(p => p.Add(c => c.Room, RoomOf(meeting, by)));

        var card = Card(over, Clerk);

        Assert.EndsWith($"/correct?line={line.Version}", card.FindAll("li > a")[^1].GetAttribute("href"), StringComparison.Ordinal);
        Assert.Equal(("Adjourned", "Adjourned at noon"), (card.Find("del").TextContent, card.Find("ins").TextContent));
        Assert.Empty(Card(over, Ana).FindAll("li > a"));
        Assert.Empty(Card(draft, Clerk).FindAll("li > a"));
        Assert.Empty(Card(draft.GivenBy(By.Rule, approval), Clerk).FindAll("li > a"));
    }

    [Fact]
    public async Task A_vote_from_paper_is_entered_by_name_by_the_clerk_and_no_device_has_a_ballot_in_it()
    {
        var debated = Debated(TallyPolicy.AfterClose);
        var open = Do(debated, Clerk, new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { TakenOnPaper = By.Start });
        var sheet = Grid(RoomOf(open, Chair));
        Assert.Equal(["Arcata", "Biggs", "Davis"], RowsOf(sheet));

        var entry = new MeetingCommand.EnterBallot(1, Ben.Member, Choice.No, 1, Replaces: false);
        entries.Note(Live.Presses.Pressing.Answered(entry, "a"));
        // The body hides how an open vote stands; what was just entered is not hidden from who entered it.
        sheet.Render(p => p.Add(c => c.Room, RoomOf(Do(open, Chair, entry), Chair)));
        Assert.Equal("Biggs No, your entry", RowsOf(sheet)[1]);

        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(open, Ana)));
        Assert.Empty(card.FindAll(".ballots"));
        Assert.Contains("Taken on paper (", card.Find("#ballot").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_a_vote_closed_nothing_stands_in_its_card_to_press_and_a_press_on_what_was_there_opens_nothing()
    {
        var amended = Do(Do(Debated(TallyPolicy.Live), Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Amend, new(null, "", "to write twice"))), Ben, new MeetingCommand.SecondMotion(2, Ben.Member));
        var voted = new[] { Chair, Ana, Ben }.Aggregate(Do(amended, Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)), (now, person) => Do(now, person, new MeetingCommand.Cast(1, person.Member, Choice.No, 1)));
        var vote = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(voted, Chair)));
        var chair = Bar(voted);
        answer.SetResult(new Outcome.Recorded(40, 40));
        var close = Button(chair, "Close the vote");
        await close.ClickAsync(new());

        var closed = Do(voted, Chair, new MeetingCommand.CloseVote(1));
        vote.Render(p => p.Add(c => c.Room, RoomOf(closed, Chair)));
        chair.Render(p => p.Add(c => c.Room, RoomOf(closed, Chair)));

        Assert.Equal([new MeetingCommand.CloseVote(1)], sent.Select(one => one.Command));
        Assert.Empty(vote.FindAll("button, a, input"));
        Assert.Equal("Amendment failed", Words(vote.Find(".outcome")));
        await Assert.ThrowsAnyAsync<Exception>(() => close.ClickAsync(new()));
        Assert.Single(sent);

        // What opens the next one names the motion and the vote whose result is shown.
        await Button(chair, "Open the roll call").ClickAsync(new());
        Assert.Equal(new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { After = 1 }, sent[^1].Command);
    }

    [Fact]
    public async Task A_button_of_the_chair_is_another_one_once_another_motion_is_pending_or_a_vote_was_closed()
    {
        var card = Bar(Debated(TallyPolicy.Live));
        var shown = Button(card, "Open the roll call");
        var amended = Do(Do(Debated(TallyPolicy.Live), Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Amend, new(null, "", "to write twice"))), Ben, new MeetingCommand.SecondMotion(2, Ben.Member));

        card.Render(p => p.Add(c => c.Room, RoomOf(amended, Chair)));

        await Assert.ThrowsAnyAsync<Exception>(() => shown.ClickAsync(new()));
        Assert.Empty(sent);
    }

    [Fact]
    public async Task Before_public_comment_the_chair_is_warned_and_may_go_on()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var bar = Bar(Debated(TallyPolicy.Live));
        Assert.Equal(Moves.CommentNotHeard, bar.Find("#step-note").TextContent);

        await Button(bar, "Open public comment").ClickAsync(new());
        await Button(bar, "Open the roll call").ClickAsync(new());

        Assert.Equal(
            [new MeetingCommand.OpenStage(Stage.PublicComment), new MeetingCommand.OpenVote(1, VoteMethod.RollCall) { After = 0 }],
            sent.Select(one => one.Command));
    }

    [Fact]
    public void Asked_for_unanimous_consent_one_is_told_when_too_few_are_there_for_it()
    {
        var asked = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent) { Needs = Threshold.TwoThirds with { Base = VoteBase.Membership, Share = Fraction.All } });
        string Card(FakeMeeting meeting) => Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(meeting, Ana))).Markup;
        Assert.Contains("It is adopted unless someone objects.", Card(asked), StringComparison.Ordinal);
        Assert.Contains("Too few are present to adopt it, even if nobody objects.", Card(Do(asked, Ben, new MeetingCommand.Leave(Ben.Member))), StringComparison.Ordinal);
    }

    [Fact]
    public void The_list_of_speakers_says_how_the_body_has_limited_debate_while_its_motion_is_pending()
    {
        FakeMeeting Voted(FakeMeeting meeting, int motion, int vote) => Do(new[] { Chair, Ana, Ben }.Aggregate(Do(meeting, Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall)),
            (now, person) => Do(now, person, new MeetingCommand.Cast(vote, person.Member, Choice.Yes, 1))), Chair, new MeetingCommand.CloseVote(vote));
        string List(FakeMeeting meeting) => Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(meeting, Chair))).Markup;
        var moved = Do(Do(Debated(TallyPolicy.Live), Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.LimitDebate, new(null, "", "One minute each"))), Ben, new MeetingCommand.SecondMotion(2, Ben.Member));
        var limited = Voted(moved, 2, 1);
        Assert.Contains("The body limited debate on this motion: “One minute each”. Set the speaking time to match.", List(limited), StringComparison.Ordinal);
        Assert.All([moved, Voted(limited, 1, 2)], meeting => Assert.DoesNotContain("limited debate", List(meeting), StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_window_for_objections_runs_waits_for_who_asks_and_is_let_on_by_the_chair()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var asked = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(asked, Ben)));
        Assert.Equal(View(asked).Session!.Vote!.Opened.AddSeconds(5).ToString("O"), card.Find("count-down").GetAttribute("until"));
        await Button(card, "I need more time").ClickAsync(new());
        Assert.Equal([new MeetingCommand.AskMoreTime(1, Ben.Member)], sent.Select(one => one.Command));

        var waits = Do(asked, Ben, new MeetingCommand.AskMoreTime(1, Ben.Member));
        card.Render(p => p.Add(c => c.Room, RoomOf(waits, Ben)));
        Assert.Empty(card.FindAll("count-down"));
        Assert.Contains("asked for more time: the time for objections is paused.", card.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(card.FindAll("button"), button => button.TextContent == "I need more time");
        await Button(Bar(waits), "Resume the time for objections").ClickAsync(new());
        Assert.Equal(new MeetingCommand.LetWindowRun(1), sent[^1].Command);
    }

    [Fact]
    public async Task A_roll_call_may_have_a_clock_that_reminds()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var open = VoteOpen(TallyPolicy.Live);
        Assert.Empty(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(open, Ben))).FindAll("count-down"));
        await Take(RoomOf(open, Chair), "Remind members to vote in 3 minutes");
        Assert.Equal([new MeetingCommand.RemindIn(1, 180)], sent.Select(one => one.Command));

        var clock = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(Do(open, Chair, new MeetingCommand.RemindIn(1, 180)), Ben))).Find("count-down");
        Assert.Equal("The roll call is still open: please vote", clock.GetAttribute("end"));
    }

    [Fact]
    public async Task A_speech_shows_its_clock_by_the_server_s_time_and_afterwards_how_long_each_has_spoken_by_division()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var speaking = Do(Do(Session(TallyPolicy.Live, [Chair, Ana, Ben]), Ana, new MeetingCommand.AskToSpeak(Ana.Member, Side.For)), Chair, new MeetingCommand.Recognise(1, 120));
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(speaking, Chair)));
        var clock = card.Find("count-down");
        Assert.Equal((View(speaking).Session!.Speakers.Speech!.Since.AddSeconds(120).ToString("O"), By.Start.ToString("O"), "Speaking time"), (clock.GetAttribute("until"), clock.GetAttribute("now"), clock.GetAttribute("what")));
        var names = Render<Names>(p => p.Add(c => c.Room, RoomOf(speaking, Chair)));
        await Button(names, "Done speaking").ClickAsync(new());
        Assert.Equal(new MeetingCommand.EndSpeech(), sent[^1].Command);

        var ended = Do(Do(speaking, Clerk, new MeetingCommand.AddSpeaker("A resident", "the public")), Chair, new MeetingCommand.Recognise(2, 60));
        var over = Do(ended, Chair, new MeetingCommand.EndSpeech());
        var divisions = new Dictionary<string, string>(StringComparer.Ordinal) { ["ana"] = "Redwood Empire" };
        var times = Render<SpeakingTimes>(p => p.Add(c => c.Room, RoomOf(over, Chair) with { Divisions = divisions }));
        Assert.Equal(["Redwood Empire 1 0:02", "Mayor, Arcata 1 0:02", "Public and staff 1 0:01", "A resident, the public 1 0:01"],
            times.FindAll("tbody tr").Select(row => string.Join(' ', row.Children.Select(Words))), StringComparer.Ordinal);
    }

    [Fact]
    public void The_roll_names_who_is_checked_in_and_has_no_live_connection_and_counts_them_all_the_same()
    {
        var session = Session(TallyPolicy.Live, [Chair, Ana, Ben]);
        var room = RoomOf(session, Chair) with { Connected = ImmutableHashSet.Create(StringComparer.Ordinal, "chair", "ana"), Divisions = new Dictionary<string, string>(StringComparer.Ordinal) { ["ana"] = "Redwood Empire" } };

        var roll = Render<RollCard>(p => p.Add(c => c.Room, room));

        Assert.Equal(["in the room", "in the room", "in the room, not connected"],
            roll.FindAll("table[aria-label=Roll] tbody tr").Select(row => Words(row.Children[1])), StringComparer.Ordinal);
        Assert.Equal(["At large 2 of 2", "Redwood Empire 1 of 1"], roll.FindAll("table[aria-label='Present by division'] tbody tr").Select(row => string.Join(' ', row.Children.Select(Words))), StringComparer.Ordinal);
    }

    [Fact]
    public async Task An_item_that_was_not_called_is_tabled_to_a_later_planned_meeting_of_the_group()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        MeetingRow later = new(new("july"), Eq, "Environmental Quality", "July meeting", false, By.Start.AddDays(40), "", MeetingStage.Planned, 0, false);
        var session = Do(Debated(TallyPolicy.Live), Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Water", null, null, [])));
        var room = RoomOf(session, Clerk) with { GroupMeetings = [later, later with { Meeting = new("june"), Starts = By.Start.AddDays(7) }, later with { Meeting = new("off"), Stage = MeetingStage.Cancelled }] };
        var form = Render<Tabling>(p => p.Add(c => c.Room, room));
        Assert.Equal(["0", "2"], form.FindAll("#tabled option").Select(option => option.GetAttribute("value")!), StringComparer.Ordinal);
        Assert.Equal(["", "july"], form.FindAll("#tabled-to option").Select(option => option.GetAttribute("value")!), StringComparer.Ordinal);

        await form.Find("form").SubmitAsync();
        Assert.Equal("Choose the item and the meeting.", form.Find("[role=alert]").TextContent);
        await form.Find("#tabled").ChangeAsync(new() { Value = "2" });
        await form.Find("#tabled-to").ChangeAsync(new() { Value = "july" });
        await form.Find("form").SubmitAsync();

        Assert.Equal([new MeetingCommand.TableItem(2, new("july"))], sent.Select(one => one.Command));
        Assert.Contains("no later meeting", Render<Tabling>(p => p.Add(c => c.Room, RoomOf(session, Clerk))).Find(".empty").TextContent, StringComparison.Ordinal);
    }

    private static IElement Button<T>(IRenderedComponent<T> part, string name) where T : Microsoft.AspNetCore.Components.IComponent => part.FindAll("button").Single(button => Words(button) == name);

    [Fact]
    public void The_ballot_says_what_Yes_and_No_do_without_repeating_the_motion()
    {
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(VoteOpen(TallyPolicy.Live), Ana)));

        Assert.Equal("Yes: The committee adopts this motion. No: The motion fails.", Words(card.Find(".effects")));
    }

    private static IEnumerable<string> Ballots(IRenderedComponent<LivePanel> card) =>
        card.FindAll(".ballots .btn").Select(button => $"{button.ChildNodes.OfType<IText>().Single().TextContent} {button.GetAttribute("aria-pressed")}");

    private static string Words(IElement element) => string.Join(' ', element.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private Room RoomOf(FakeMeeting meeting, Actor.Person who) => new(
        MeetingVisibility.For(new Viewer(who.Member, who.Profile), View(meeting))!, who.Member, who.Profile, By.Start, SeatNames.None, ImmutableHashSet<string>.Empty,
        (id, command) =>
        {
            sent.Add((id, Bare(command)));
            pressedOn = command.On;
            return answer.Task;
        })
    { Actions = actions, Missed = missed, Entries = entries };

    private static MeetingView View(FakeMeeting meeting) => meeting.Log.Aggregate(MeetingView.Blank(meeting.Stream), MeetingView.Fold);

    private static FakeMeeting VoteOpen(TallyPolicy tally, Actor.Person? alternateOfAna = null) => Do(Debated(tally, alternateOfAna: alternateOfAna), Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));

    private static FakeMeeting Debated(TallyPolicy tally, RulesOfOrder order = RulesOfOrder.Rosenberg, Actor.Person? alternateOfAna = null)
    {
        var moved = Do(Do(Session(tally, [Chair, Ana, Ben], order, alternateOfAna), Chair, new MeetingCommand.CallItem(1)), Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "to write to the author")));
        return RuleSet.Of(order)[MotionKind.Main].NeedsSecond ? Do(moved, Ben, new MeetingCommand.SecondMotion(1, Ben.Member)) : moved;
    }

    /// <summary>Everyone is present, and the first presides.</summary>
    private static FakeMeeting Session(TallyPolicy tally, ImmutableArray<Actor.Person> people, RulesOfOrder order = RulesOfOrder.Rosenberg, Actor.Person? alternateOfAna = null, bool chairBreaksTies = false, bool voice = false)
    {
        var group = new GroupFact("Environmental Quality", GroupKind.PolicyCommittee)
        {
            Power = GroupPower.Recommends,
            Rules = BodyRules.OfTheLeague with { Tally = tally, Order = order, ChairBreaksTies = chairBreaksTies, AllowsVoiceVote = voice },
            Seats = people.Concat(alternateOfAna is null ? [] : [alternateOfAna])
                .ToImmutableSortedDictionary(person => person.Member.Value, person => new Held(person.Profile.Seats[0].Role, Appointer.President, person == alternateOfAna ? Ana.Member : null), StringComparer.Ordinal),
        };
        var known = people.Concat(alternateOfAna is null ? [] : [alternateOfAna]).Aggregate(new FakeMeeting(new MeetingId("june").Stream).Knowing(Eq.Stream, group), (meeting, person) => meeting.Knowing(person.Member.Stream, new MemberFact(person.Profile)));
        var posted = Do(Do(Do(known,
            Clerk, new MeetingCommand.Schedule(Eq, "June meeting", false, By.Start.AddDays(7), new Place("1400 K Street", "", "", "", true))),
            Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Solid waste", null, null, []))),
            Clerk, new MeetingCommand.PostAgenda());
        var present = people.Aggregate(Do(posted, Clerk, new MeetingCommand.OpenRoll(Eq)), (meeting, person) => Do(meeting, person, new MeetingCommand.CheckIn(person.Member, person.Member, false)));
        return Do(present, people[0], new MeetingCommand.CallToOrder());
    }

    private static FakeMeeting Do(FakeMeeting meeting, Actor actor, MeetingCommand command)
    {
        var decided = meeting.When(command, actor);
        Assert.Null(decided.Decision.Refusal);
        return decided.After;
    }

    private static Actor.Person Seated(string slug, string city, Role role) => new(new MemberId(slug), new Profile("Mayor", city, Duty.None, [new Seat(Eq, role)]));
}
