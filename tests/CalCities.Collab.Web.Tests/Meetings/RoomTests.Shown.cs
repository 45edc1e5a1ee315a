using AngleSharp.Dom;
using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Motions;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Floor.Watching;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What the room shows is what it sends, and what happened.</summary>
public sealed partial class RoomTests
{
    private static readonly MotionWords SupportWithThanks = new(Position.Support, "", "and thank the author");

    [Theory]
    [InlineData("Substitute motion", "", "")]
    [InlineData("Motion to amend", "Support", "and thank the author")]
    [InlineData("Friendly amendment", "Support", "and thank the author")]
    public async Task A_motion_has_the_effect_chosen_in_its_form_and_only_an_amendment_begins_with_one(
        string name, string effect, string beginsWith)
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var form = await Dialog(RoomOf(SupportPending(), name == "Friendly amendment" ? Clerk : Ben), name);
        if (effect.Length > 0)
            await form.FindAll("[type=radio]")[^1].ChangeAsync(new() { Value = "on" });
        Assert.Equal((effect, beginsWith), (ValueOf(form.Find("#effect")), ValueOf(form.Find("#words"))));

        await form.Find("#words").ChangeAsync(new() { Value = "Ask for more time" });
        await form.Find("#effect").ChangeAsync(new() { Value = "" });
        await form.Find("form").SubmitAsync();
        Assert.Empty(sent);
        Assert.Equal(MotionDraft.EffectMissing, form.Find("[role=alert]").TextContent);

        await form.Find("#effect").ChangeAsync(new() { Value = "words" });
        await form.Find("form").SubmitAsync();
        var command = Assert.Single(sent).Command;
        Assert.Equal(
            new MotionWords(null, "", "Ask for more time"),
            (command as MeetingCommand.MakeMotion)?.Words ?? ((MeetingCommand.AmendFriendly)command).Words);
    }

    [Fact]
    public async Task An_effect_is_asked_again_when_the_pending_motion_changes_and_the_typed_words_stay()
    {
        var pending = SupportPending();
        var form = await Dialog(RoomOf(pending, Ben), "Substitute motion");
        await form.Find("#words").ChangeAsync(new() { Value = "and write today" });
        await form.Find("#effect").ChangeAsync(new() { Value = "Oppose" });

        var reworded = Do(pending, Clerk, new MeetingCommand.AmendFriendly(1, new(Position.Watch, "", "")));
        form.Render(p => p.Add(c => c.Room, RoomOf(reworded, Ben)));

        Assert.Equal(("", "and write today"), (ValueOf(form.Find("#effect")), ValueOf(form.Find("#words"))));
        Assert.Empty((await Dialog(RoomOf(pending, Ben), "Motion to suspend the rules")).FindAll("#effect"));
    }

    [Fact]
    public async Task A_show_of_hands_is_closed_by_a_button_that_names_its_count_and_not_before_there_is_one()
    {
        answer.SetResult(new Outcome.Recorded(20, 20));
        var open = Do(Debated(TallyPolicy.AfterClose), Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount));
        var card = Bar(open);
        Assert.Equal(["Enter the count"], card.FindAll("button").Select(Words));

        card.Render(p => p.Add(c => c.Room, RoomOf(Do(open, Clerk, new MeetingCommand.EnterHands(1, 2, 1, 0)), Chair)));
        await Button(card, "Close the vote: 2 yes, 1 no, 0 abstaining").ClickAsync(new());

        Assert.Equal(new CountedHands(2, 1, 0), pressedOn!.Hands);
    }

    [Fact]
    public void An_objection_that_comes_too_late_is_told_even_when_the_next_vote_is_open()
    {
        var asked = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var pressed = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(asked, Ana))).Find("[data-press]");

        missed.RecordOutcome(Live.Presses.Pressing.CommandOf(pressed)!, MeetingRefusals.NoSuchVote, View(asked));
        var adopted = Do(asked.At(By.Start.AddHours(1)), Chair, new MeetingCommand.CloseVote(1));
        var recess = new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Recess, new(null, "", "")) { SecondedBy = Ben.Member };
        var next = Do(Do(adopted, Clerk, recess), Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall));
        var kept = MissedNote(next);

        Assert.StartsWith("Your objection came too late", kept.Find("[role=alert]").TextContent, StringComparison.Ordinal);
        var card = Render<LivePanel>(p => p.Add(c => c.Room, RoomOf(adopted, Ana)));
        Assert.Equal("Adopted without objection", Words(card.Find(".outcome")));
    }

    [Fact]
    public void A_late_objection_is_not_told_once_anothers_objection_has_brought_the_roll_call()
    {
        var asked = Do(Debated(TallyPolicy.Live), Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var meeting = Do(asked, Ben, new MeetingCommand.Object(1, Ben.Member));
        foreach (var voter in new[] { Chair, Ana, Ben })
            meeting = Do(meeting, voter, new MeetingCommand.Cast(1, voter.Member, Choice.Yes, 1));
        var closed = View(Do(meeting, Chair, new MeetingCommand.CloseVote(1)));

        missed.RecordOutcome(new MeetingCommand.Object(1, Ana.Member), MeetingRefusals.NoSuchVote, closed);

        Assert.Null(missed.ObjectionSentence(closed.Session!));
    }

    [Fact]
    public void Nobody_is_asked_to_vote_while_the_vote_is_paused()
    {
        var open = VoteOpen(TallyPolicy.AfterClose);
        FakeMeeting[] paused =
        [
            Do(Do(open, Ben, new MeetingCommand.StepOut(Ben.Member)), Chair, new MeetingCommand.StepOut(Chair.Member)),
            Do(open, Ben, new MeetingCommand.RaisePoint(Ben.Member, "We can't hear")),
        ];

        Assert.True(RoomOf(open, Ana).OwesBallot);
        Assert.All(paused.Select(meeting => RoomOf(meeting, Ana)), room =>
        {
            Assert.False(room.OwesBallot);
            Assert.Equal("Vote paused", Words(Render<LivePanel>(p => p.Add(c => c.Room, room)).Find(".headline")));
            Assert.Equal("Please wait.", Words(Render<WallTally>(p => p.Add(c => c.Room, room).Add(c => c.Result, null)).Find(".call")));
        });
    }

    [Theory]
    [InlineData(ResolutionStatus.Adopted, "▲Support", true)]
    [InlineData(ResolutionStatus.Rejected, "Failed: Support", false)]
    [InlineData(ResolutionStatus.Suspended, "Suspended: Support", false)]
    [InlineData(ResolutionStatus.TakenBack, "Taken back: Support", false)]
    public void Only_a_position_that_stands_has_its_sign_and_color(ResolutionStatus standing, string words, bool isGreen)
    {
        var chip = Render<PositionChip>(p => p.Add(c => c.Of, Position.Support).Add(c => c.Standing, standing)).Find(".chip");

        Assert.Equal((words, isGreen), (Words(chip), chip.ClassList.Contains("green")));
    }

    private static string ValueOf(IElement field) => field.GetAttribute("value") ?? "";

    private FakeMeeting BillCalled()
    {
        ComponentFactories.AddStub<Hearings.VoteBy>();   // it reads the hub's list of hearings
        BillId bill = new("202520260SB54");
        var session = Session(TallyPolicy.Live, [Chair, Ana, Ben]).Knowing(bill.Stream, new BillFact("SB 54", "Solid waste"));
        var onBill = Do(session, Clerk, new MeetingCommand.ChangeItem(1, new(ItemKind.Action, "Solid waste", bill, null, [])));
        return Do(Do(onBill, Clerk, new MeetingCommand.PostAgenda()), Chair, new MeetingCommand.CallItem(1));
    }

    private FakeMeeting SupportPending() =>
        Do(BillCalled(), Clerk, new MeetingCommand.MakeMotion(Ana.Member, MotionKind.Main, SupportWithThanks) { SecondedBy = Ben.Member });
}
