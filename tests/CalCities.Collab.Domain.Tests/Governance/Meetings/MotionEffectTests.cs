using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A motion does what its last words were given to do, and nothing that earlier words did.</summary>
public sealed class MotionEffectTests
{
    private static readonly MeetingId May = new("may"), July = new("july");
    private static readonly MotionWords Approve = new(null, "", "Approve the minutes") { Approves = May };
    private static readonly MotionWords Hold = new(null, "", "Hold approval until March");

    private static readonly FakeMeeting OnMinutes = Opened(Scheduled
        .Knowing(May.Stream, new MeetingFact(Eq, "May meeting", By.Start, false, true, null) { HasMinutes = true })
        .Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "Minutes of May") with { Recommends = Approve }))
        .Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq))).Do(Chair, new MeetingCommand.CallItem(1));

    private static readonly FakeMeeting MovedToApprove = OnMinutes.WithMotion(Moves(Ana, MotionKind.Main, Approve));

    private static readonly FakeMeeting ApprovedAsCorrected = InSession.Do(Chair, new MeetingCommand.Adjourn())
        .Do(By.Rule, new MeetingCommand.ApproveMinutes(July, 2, Eq, "July meeting", By.Start) { AsCorrected = true });

    [Theory]
    [InlineData("amendment", false)]
    [InlineData("amendment", true)]
    [InlineData("friendly amendment", false)]
    [InlineData("friendly amendment", true)]
    [InlineData("substitute", false)]
    [InlineData("substitute", true)]
    public void New_words_approve_the_minutes_only_if_they_are_given_to(string change, bool approves)
    {
        var words = approves ? Approve with { Text = "with thanks" } : Hold;
        var reads = approves ? "Approve the minutes, with thanks" : Hold.Text;
        var changed = change switch
        {
            "amendment" => MovedToApprove.WithMotion(Moves(Cal, MotionKind.Amend, words)).VotedBy(Choice.Yes).After,
            "substitute" => MovedToApprove.WithMotion(Moves(Cal, MotionKind.Substitute, words)),
            _ => MovedToApprove.Do(Clerk, new MeetingCommand.AmendFriendly(1, words)),
        };

        var adopted = changed.VotedBy(Choice.Yes);

        Assert.Equal(approves ? [May] : [], adopted.Decision.Events.OfType<MeetingEvent.MinutesAdopted>().Select(minutes => minutes.Of));
        Assert.Equal(
            $"The committee adopts the motion: “{reads}”. This {(approves ? "approves" : "does not approve")} the minutes.",
            adopted.After.Meaning());
    }

    [Fact]
    public void The_ballot_on_an_amendment_says_what_the_amended_motion_will_do()
    {
        var amending = MovedToApprove.WithMotion(Moves(Cal, MotionKind.Amend, Hold));

        Assert.Equal(
            ("the motion is changed as marked. As amended, it does not approve the minutes.", "the motion stays as it was."),
            MotionEffects.EffectsOnBallot(amending.Plan(), amending.Now()));
    }

    [Fact]
    public void Words_alone_on_a_bill_say_that_they_take_no_position()
    {
        var adopted = Debated.WithMotion(Moves(Cal, MotionKind.Substitute, new(null, "", "Write to the author"))).VotedBy(Choice.Yes);

        Assert.Empty(adopted.Decision.Events.OfType<MeetingEvent.Resolved>());
        Assert.Equal(
            "The committee adopts the motion: “Write to the author”. This takes no position on the bill.", adopted.After.Meaning());
    }

    [Fact]
    public void New_words_cannot_approve_other_minutes()
    {
        var april = Approve with { Approves = new("april") };
        MovedToApprove.When(Moves(Cal, MotionKind.Amend, april), Cal).ThenRefused(MeetingRefusals.NotTheseMinutes);
        MovedToApprove.When(new MeetingCommand.AmendFriendly(1, april), Clerk).ThenRefused(MeetingRefusals.NotTheseMinutes);
        OnMinutes.When(Moves(Cal, MotionKind.Main, Hold with { AsCorrected = true }), Cal).ThenRefused(MeetingRefusals.NotTheseMinutes);
    }

    [Fact]
    public void A_prepared_motion_approves_the_minutes_as_corrected()
    {
        var ready = ReadyWords.Of(OnMinutes.Plan(), OnMinutes.Now()).Single(motion => motion.Name == "Approve the minutes as corrected");

        var last = OnMinutes.WithMotion(Moves(Ana, MotionKind.Main, ready.Words)).VotedBy(Choice.Yes).After.Log[^1];

        Assert.Equal(
            [new(May.Stream, new MeetingCommand.ApproveMinutes(new("june"), 1, Eq, "June meeting", last.Time) { AsCorrected = true })],
            ApproveMinutesWhenAdopted.When(last));
    }

    [Fact]
    public void Minutes_approved_as_corrected_take_corrections_until_the_clerk_has_finished()
    {
        var corrected = ApprovedAsCorrected.Do(Clerk, new MeetingCommand.ListStaff("Legislative Advocate"));

        corrected.When(new MeetingCommand.FinishCorrections(), Chair).ThenRefused(MeetingRefusals.OnlyTheClerkCorrects);
        var final = corrected.When(new MeetingCommand.FinishCorrections(), Clerk)
            .ThenRecorded(new MeetingEvent.CorrectionsFinished(Byline.Of(Clerk.Profile, Eq)));

        final.When(new MeetingCommand.FinishCorrections(), Clerk).ThenNothing();
        final.When(new MeetingCommand.ListStaff("Policy Analyst"), Clerk).ThenRefused(MeetingRefusals.MinutesApproved);
        Assert.Equal("Minutes approved as corrected at “July meeting”", ApprovedAsCorrected.View().Record[^1].Text);
        Assert.Equal("Committee Clerk finished entering the corrections", final.View().Record[^1].Text);
    }

    [Fact]
    public void Minutes_whose_approval_was_voided_have_no_corrections_to_finish() =>
        ApprovedAsCorrected.Do(By.Rule, new MeetingCommand.UndoApproval(July, 2))
            .When(new MeetingCommand.FinishCorrections(), Clerk).ThenRefused(MeetingRefusals.NotAwaitingCorrections);

    [Fact]
    public void A_division_is_offered_no_position_and_cannot_reach_one_by_new_words()
    {
        var called = Division(ItemKind.Action);

        Assert.Equal(["Agree with the staff recommendation: Support"],
            ReadyWords.Of(called.Plan(), called.Now()).Select(ready => ready.Name));
        called.WithMotion(Moves(Ana, MotionKind.Main)).When(new MeetingCommand.AmendFriendly(1, SupportIt), Clerk)
            .ThenRefused(MeetingRefusals.TakesNoPositions);
    }

    [Fact]
    public void A_division_takes_no_position_by_its_consent_calendar() =>
        Assert.IsType<MeetingEvent.VoteClosed>(
            Assert.Single(Division(ItemKind.Consent).WithMotion(Moves(Ana, MotionKind.Main)).VotedBy(Choice.Yes).Decision.Events));

    private static FakeMeeting Division(ItemKind kind) => Opened(Around(EqGroup with { Power = GroupPower.Discusses })
        .Do(Chair, new MeetingCommand.Schedule(Eq, "June meeting", false, Starts, Hall))
        .Do(Clerk, new MeetingCommand.AddItem(Item(kind, "Solid waste", Sb54) with { Recommends = SupportIt }))
        .Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq))).Do(Chair, new MeetingCommand.CallItem(1));
}
