using Bunit;
using CalCities.Collab.Groups;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Agenda;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>What a press is answered with, how long that stands, and what is said by itself.</summary>
public sealed partial class RoomTests
{
    [Fact]
    public void A_ballot_has_a_receipt_only_once_it_is_recorded_and_a_refused_one_says_why_until_the_next_vote()
    {
        var open = VoteOpen(TallyPolicy.Live);
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(open, Ana)));

        missed.RecordOutcome(Pressing.CommandOf(card.Find(".ballots .red"))!, MeetingRefusals.NoSuchVote, View(open));
        var kept = MissedNote(open);
        Assert.EndsWith(MeetingRefusals.NoSuchVote.Sentence, kept.Find("[role=alert]").TextContent, StringComparison.Ordinal);
        Assert.Equal("Your vote isn’t recorded yet.", Words(card.Find(".receipt")));

        var voided = Do(open, Chair, new MeetingCommand.VoidVote(1, "Misheard"));
        var again = Do(voided, Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        Assert.Empty(MissedNote(again).FindAll("[role=alert]"));

        var voted = Do(open, Ana, Votes(Ana, Choice.No));
        card.Render(p => p.Add(c => c.Room, RoomOf(voted, Ana)));
        Assert.Equal(["Yes false", "No true", "Abstain false"], Ballots(card), StringComparer.Ordinal);
        Assert.StartsWith($"Recorded: No. Receipt {View(voted).BallotOf(1, Ana.Member)!.Receipt}.", Words(card.Find(".receipt")),
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TallyPolicy.Live)]
    [InlineData(TallyPolicy.AfterClose)]
    public void A_ballot_in_doubt_is_a_question_whose_answers_know_of_the_ballot_that_stands(TallyPolicy tally)
    {
        var entered = Do(Do(VoteOpen(tally), Ben, Votes(Ben, Choice.Yes)), Clerk, Votes(Ana, Choice.No));

        missed.RecordOutcome(Votes(Ana, Choice.Yes), MeetingRefusals.BallotStands, View(entered));

        var note = MissedNote(entered);
        Assert.Equal("Is your vote No or Yes? You pressed Yes here, and No was entered for you. No stands until you answer.",
            Words(note.Find("[role=alert]")));
        var buttons = note.FindAll("[data-seen='1'] > [data-press]");
        Assert.Equal(["Keep No", "Change to Yes"], buttons.Select(Words), StringComparer.Ordinal);
        Assert.Equal([Votes(Ana, Choice.No), Votes(Ana, Choice.Yes)], buttons.Select(Pressing.CommandOf));
        Assert.Empty(MissedNote(Do(entered, Ana, Votes(Ana, Choice.Yes))).FindAll("[role=alert]"));
    }

    /// <summary>What Ana's page says of her missed presses, once it shows this meeting.</summary>
    private IRenderedComponent<MissedPressNote> MissedNote(FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> meeting)
    {
        var room = RoomOf(meeting, Ana);
        missed.ForgetWhatIsSettled(room.View);
        return Render<MissedPressNote>(p => p.Add(c => c.Room, room));
    }

    [Fact]
    public async Task A_ballot_whose_wording_changed_on_the_page_is_held_until_the_new_words_are_read()
    {
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(VoteOpen(TallyPolicy.Live), Ben)));
        var voided = Do(VoteOpen(TallyPolicy.Live), Chair, new MeetingCommand.VoidVote(1, "Read wrongly"));
        var reworded = Do(voided, Clerk, new MeetingCommand.AmendFriendly(1, new(null, "", "to write to the governor")));
        var changed = Do(reworded, Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));

        card.Render(p => p.Add(c => c.Room, RoomOf(changed, Ben)));
        Assert.Equal("The wording has changed since your ballot was opened. It was “to write to the author”.",
            Words(card.Find("[role=alert]")));
        Assert.Empty(card.FindAll("[data-press]"));

        await Button(card, "I have read the new wording").ClickAsync(new());
        Assert.Equal(new MeetingCommand.Cast(2, Ben.Member, Choice.Yes, 2), Pressing.CommandOf(card.Find(".green")));
        Assert.Empty(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(changed, Ana))).FindAll("[role=alert]"));
    }

    [Fact]
    public async Task A_refusal_while_consent_was_asked_goes_when_the_roll_is_called()
    {
        answer.SetResult(new Outcome.Refused(MeetingRefusals.NoSuchVote));
        var asked = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(asked, Ana)));
        await Button(card, "I need more time").ClickAsync(new());
        Assert.Single(card.FindAll("[role=alert]"));

        card.Render(p => p.Add(c => c.Room, RoomOf(Do(asked, Ben, new MeetingCommand.Object(1, Ben.Member)), Ana)));

        Assert.Empty(card.FindAll("[role=alert]"));
    }

    [Fact]
    public void Who_is_away_while_a_vote_is_open_is_told_what_to_press_first()
    {
        var open = VoteOpen(TallyPolicy.Live);
        string Ballot(MeetingCommand command) => Words(Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(Do(open, Ana, command), Ana))).Find("#ballot"));
        Assert.Equal("Press “I am back” above to vote.", Ballot(new MeetingCommand.StepOut(Ana.Member)));
        Assert.Equal("Check in above to vote.", Ballot(new MeetingCommand.Leave(Ana.Member)));
    }

    [Fact]
    public void A_motion_and_its_second_are_each_spoken_and_the_ballot_is_described_by_its_question()
    {
        var called = Do(Session(TallyPolicy.Live, [Chair, Ana, Ben]), Chair, new MeetingCommand.CallItem(1));
        var moved = Do(called, Ana, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, new(null, "", "to write")));
        var seconded = Do(moved, Ben, new MeetingCommand.SecondMotion(1, Ben.Member));
        var open = Do(seconded, Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));

        var spoken = Spoken.After(Spoken.After(null, RoomOf(called, Ben)), RoomOf(moved, Ben));
        Assert.Equal("Basic motion by Mayor, Arcata: “to write”.", spoken.Sentence);
        Assert.Equal(spoken, Spoken.After(spoken, RoomOf(moved, Ben)));
        Assert.Equal("Seconded.", Spoken.After(spoken, RoomOf(seconded, Ben)).Sentence);
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(open, Ben)));
        var floor = Render<FloorCard>(p => p.Add(c => c.Room, RoomOf(open, Ben)));
        Assert.Equal("to write", Words(floor.Find($"#{card.Find("#ballot").GetAttribute("aria-describedby")}")));
    }

    [Fact]
    public void A_result_is_spoken_once_when_the_vote_has_ended_and_not_again_on_the_next_item()
    {
        var next = Do(Do(VoteOpen(TallyPolicy.Live), Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Water", null, null, []))), Clerk, new MeetingCommand.PostAgenda());
        var voted = new[] { Chair, Ana, Ben }.Aggregate(next, (now, person) => Do(now, person, new MeetingCommand.Cast(1, person.Member, Choice.Yes, 1)));
        var (spoken, said) = (Spoken.After(null, RoomOf(voted, Ana)), new List<string>());
        foreach (var command in new MeetingCommand[] { new MeetingCommand.CloseVote(1), new MeetingCommand.FinishItem(), new MeetingCommand.CallItem(2), new MeetingCommand.OpenStage(Stage.Report) })
        {
            voted = Do(voted, Chair, command);
            spoken = Spoken.After(spoken, RoomOf(voted, Ana));
            said.Add(spoken.Sentence);
        }

        const string Asked = "Water is called. If you have a conflict of interest, say so now.";
        Assert.StartsWith("Vote 1: adopted.", said[0], StringComparison.Ordinal);
        Assert.Equal([said[0], said[0], Asked, Asked], said);
        Assert.Equal("", Spoken.After(null, RoomOf(voted, Ana)).Sentence);   // nor to who comes later
    }

    [Fact]
    public void Minutes_result_cards_and_the_file_of_votes_list_names_alphabetically_as_people_read()
    {
        Actor.Person[] people = [Seated("a", "Yreka", Role.Chair), Seated("b", "Biggs", Role.Member), Seated("c", "Ángels", Role.Member)];
        var meeting = Do(Session(TallyPolicy.Live, [.. people]), people[0], new MeetingCommand.CallItem(1));
        meeting = Do(meeting, people[1], new MeetingCommand.MakeMotion(people[1].Member, MotionKind.Main, new(null, "", "to write")));
        meeting = Do(meeting, people[2], new MeetingCommand.SecondMotion(1, people[2].Member));
        meeting = Do(meeting, people[0], new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        meeting = people.Aggregate(meeting, (now, person) => Do(now, person, new MeetingCommand.Cast(1, person.Member, Choice.Yes, 1)));
        var view = View(Do(meeting, people[0], new MeetingCommand.CloseVote(1)));

        var lists = MinutesText.Of(view, SeatNames.None).Parts.OfType<PaperPart.Paragraph>().Select(part => part.Runs[0].Text)
            .Where(text => text.Contains("; Mayor", StringComparison.Ordinal)).ToList();
        Assert.Contains(lists, text => text.StartsWith("Yes: ", StringComparison.Ordinal));
        var (_, card) = ResultPaper.Of(view, Ledger.LedgerView.Empty).Parts.OfType<PaperPart.Roll>().Single();
        lists.Add(string.Concat(card));
        lists.Add(System.Text.Encoding.UTF8.GetString(VotesFile.Of(view)));
        Assert.All(lists, list => Assert.Matches("(?s)Ángels.*Biggs.*Yreka", list));
    }

    [Fact]
    public void Only_an_item_that_is_not_done_says_by_when_letters_are_due()
    {
        ComponentFactories.AddStub<Hearings.VoteBy>();
        BillNumbers.BillId bill = new("202520260SB54");
        var up = Do(Do(Do(Session(TallyPolicy.Live, [Chair, Ana, Ben]).Knowing(bill.Stream, new Bills.BillFact("SB 54", "Solid waste")),
            Clerk, new MeetingCommand.ChangeItem(1, new ItemText(ItemKind.Action, "Solid waste", bill, null, []))), Clerk, new MeetingCommand.PostAgenda()), Chair, new MeetingCommand.CallItem(1));
        int Clocks(FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent> meeting) =>
            Render<AgendaCard>(p => p.Add(c => c.Room, RoomOf(meeting, Ana))).FindComponents<Bunit.TestDoubles.Stub<Hearings.VoteBy>>().Count;
        Assert.Equal((1, 0), (Clocks(up), Clocks(Do(up, Chair, new MeetingCommand.FinishItem()))));
    }

    /// <summary>Without what the page knew when it was pressed.</summary>
    private static MeetingCommand Bare(MeetingCommand command) => command switch
    {
        MeetingCommand.Cast ballot => ballot with { On = null, KnownAtPress = null },
        MeetingCommand.EnterBallot entry => entry with { On = null, KnownAtPress = null },
        _ => command with { On = null },
    };
}
