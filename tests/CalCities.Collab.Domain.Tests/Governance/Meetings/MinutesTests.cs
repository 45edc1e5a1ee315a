using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Minutes: what the clerk corrects in them, and their approval at a later meeting.</summary>
public sealed class MinutesTests
{
    private static readonly MeetingId May = new("may");
    private static readonly MotionWords ApproveMay = new(null, "", "Approve the minutes of May 12") { Approves = May };
    private static readonly MeetingFact MaysFact = new(Eq, "May meeting", By.Start, false, true, null) { HasMinutes = true };

    private static readonly FakeMeeting Over = VoteOpen.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1)).Do(Chair, new MeetingCommand.Adjourn());

    /// <summary>The minutes of May are item 4 of June's agenda, up, and moved to be approved.</summary>
    private static readonly FakeMeeting Before = Opened(Scheduled.Knowing(May.Stream, MaysFact)
        .Do(Clerk, Adds(ItemKind.Consent)).Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Consent, "Work program"))).Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "Other")))
        .Do(Clerk, Adds(ItemKind.Action)).Do(Clerk, new MeetingCommand.PostAgenda()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)));

    private static readonly FakeMeeting OnMay = Before.Do(Chair, new MeetingCommand.CallItem(4));

    [Fact]
    public void A_line_that_an_earlier_version_corrected_keeps_its_old_words_and_the_reason()
    {
        var line = LineOf(Over, "Adjourned");
        var after = Over.Reworded(line, "Adjourned at noon");

        var read = after.View().Record.Single(known => known.Version == line.Version);
        Assert.Equal(("Adjourned", "Adjourned at noon", "Asked"), (read.Text, read.Reads, Assert.Single(read.Corrections).Reason));
    }

    [Fact]
    public void A_log_that_was_approved_as_corrected_takes_ordinary_corrections_until_it_is_final()
    {
        var log = Over.GivenBy(By.Rule, new MeetingEvent.MinutesApproved(new("july"), 2, "July", Later, 0) { AsCorrected = true });
        var propose = new MeetingCommand.ProposeCorrection(new RecordCorrection.Void(1), "The body said so.");

        var proposed = log.Do(Clerk, propose);
        var corrected = proposed.Do(Chair, new MeetingCommand.ConfirmCorrection(proposed.Log[^1].Version, Results: 1));

        Assert.True(corrected.Plan().Minutes.AreTheLog);
        Assert.NotNull(corrected.Now().Results[0].Voided);
        corrected.Do(Clerk, new MeetingCommand.FinishCorrections()).When(propose, Clerk).ThenRefused(MeetingRefusals.MinutesApproved);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    public void The_body_hears_each_open_dispute_before_it_votes_on_the_minutes_by_themselves_or_on_the_calendar(int item)
    {
        var words = item == 4 ? ApproveMay : new(null, "", "");
        var moved = Before.Do(Chair, new MeetingCommand.CallItem(item)).WithMotion(Moves(Ana, MotionKind.Main, words))
            .KnowingNow(May.Stream, MaysFact with { OpenDisputes = [7] });
        var open = new MeetingCommand.OpenVote(1, VoteMethod.RollCall);

        moved.When(open, Chair).ThenRefused(DisputeRefusals.NotAnnounced);
        Assert.NotNull(moved.RefusalOf(Ana, new MeetingCommand.AnnounceDisputes(May, [7])));
        Assert.NotNull(moved.RefusalOf(Chair, new MeetingCommand.AnnounceDisputes(May, [6])));
        var heard = moved.Do(Chair, new MeetingCommand.AnnounceDisputes(May, [7]));
        Assert.Null(heard.RefusalOf(Chair, open));
        heard.KnowingNow(May.Stream, MaysFact with { OpenDisputes = [7, 9] }).When(open, Chair).ThenRefused(DisputeRefusals.NotAnnounced);
    }

    // Approval in the meeting whose minutes they are

    [Fact]
    public void A_later_meeting_s_vote_approves_the_minutes_once_and_as_corrected_where_they_were()
    {
        Approves(Over).ThenRecorded(Approved(Later, 0));
        var corrected = Over.Reworded(LineOf(Over, "Adjourned"), "Adjourned at noon");
        var approved = Approves(corrected).ThenRecorded(Approved(Later, 1));
        Assert.Equal(new Approval(new("july"), 2, "July meeting", Later, 1) { Form = MinutesForm.Third }, approved.Plan().Minutes.Approved);
        Assert.Equal("Minutes approved as corrected at “July meeting”", approved.View().Record[^1].Text);
        Approves(approved).ThenNothing();
        Assert.True(((MeetingFact)MeetingDecider.GetFact(approved.State)!).HasApprovedMinutes);

        // What was corrected after the vote and before its news came, the body did not approve.
        corrected.When(Approval with { Adopted = By.Start }, By.Rule).ThenRecorded(Approved(By.Start, 0));
    }

    [Fact]
    public void Approved_minutes_stand_and_the_way_to_change_them_is_said()
    {
        var approved = Approves(Over).After;
        approved.When(ListsStaff, Clerk).ThenRefused(MeetingRefusals.MinutesApproved);
        Assert.Contains("add an item to a later agenda", MeetingRefusals.MinutesApproved.Sentence, StringComparison.Ordinal);
        approved.When(Approval with { In = new("august") }, By.Rule).ThenRefused(MeetingRefusals.MinutesApproved);

        approved.When(new MeetingCommand.UndoApproval(new("july"), 1), By.Rule).ThenNothing();
        var draft = approved.When(new MeetingCommand.UndoApproval(new("july"), 2), By.Rule).ThenRecorded(new MeetingEvent.ApprovalUndone(new("july"), 2));
        Assert.Null(draft.RefusalOf(Clerk, ListsStaff));
        Assert.Null(draft.Plan().Minutes.Approved);
    }

    [Fact]
    public void Only_the_hub_s_rule_records_an_approval_of_the_same_group_after_the_meeting_has_ended()
    {
        foreach (var person in Everyone)
        {
            Over.When(Approval, person).ThenRefused(MeetingRefusals.OnlyTheHub);
            Over.When(new MeetingCommand.UndoApproval(new("july"), 2), person).ThenRefused(MeetingRefusals.OnlyTheHub);
        }

        Over.When(Approval, By.TheHub).ThenRefused(MeetingRefusals.OnlyTheHub);
        Over.When(Approval with { Group = new("cs") }, By.Rule).ThenRefused(MeetingRefusals.OfAnotherGroup);
        Nothing.When(Approval, By.Rule).ThenRefused(MeetingRefusals.NoSuchMeeting);
        foreach (var meeting in new[] { Posted, VoteOpen, Posted.Do(Chair, new MeetingCommand.Cancel("No quorum")) })
            meeting.When(Approval, By.Rule).ThenRefused(MeetingRefusals.NoMinutesYet);
    }

    // The motion at the later meeting

    [Theory]
    [InlineData(false, false, "eq", true)]
    [InlineData(true, true, "eq", false)]
    [InlineData(true, false, "cs", false)]
    [InlineData(true, false, "eq", null)]
    public void An_item_is_bound_to_minutes_of_the_same_group_that_can_be_approved(bool hasMinutes, bool isApproved, string group, bool? missing)
    {
        var june = Scheduled.Knowing(May.Stream, MaysFact with { HasMinutes = hasMinutes, HasApprovedMinutes = isApproved, Group = new(group) });
        var refused = isApproved ? MeetingRefusals.MinutesApproved : missing is null ? null : MeetingRefusals.NoSuchMinutes;
        Assert.Equal(refused, june.RefusalOf(Clerk, Adds(ItemKind.Action)));
        var item = june.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "Minutes")));
        Assert.Equal(refused, item.RefusalOf(Clerk, new MeetingCommand.ChangeItem(1, Adds(ItemKind.Action).Item)));
    }

    [Fact]
    public void A_meeting_that_nobody_knows_or_that_is_no_meeting_s_name_has_no_minutes()
    {
        Scheduled.When(Adds(ItemKind.Action), Clerk).ThenRefused(MeetingRefusals.NoSuchMinutes);
        Scheduled.When(new MeetingCommand.AddItem(Item(ItemKind.Action, "Minutes") with { Recommends = ApproveMay with { Approves = new("no/name") } }), Clerk).ThenRefused(MeetingRefusals.NoSuchMinutes);
    }

    [Fact]
    public void Adopting_the_motion_tells_that_the_minutes_are_approved_and_failing_it_does_not()
    {
        Decide(OnMay, Choice.Yes).ThenEnds(new MeetingEvent.MinutesAdopted(May, 4, 1, Eq, "June meeting"));
        Assert.IsType<MeetingEvent.VoteClosed>(Decide(OnMay, Choice.No).Decision.Events[^1]);
        // Other words on the same item approve nothing.
        Assert.IsType<MeetingEvent.VoteClosed>(Decide(OnMay, Choice.Yes, new MotionWords(null, "", "Put the minutes off")).Decision.Events[^1]);
    }

    [Fact]
    public void A_motion_approves_no_other_minutes_than_its_item_s()
    {
        OnMay.When(Moves(Ana, MotionKind.Main, ApproveMay with { Approves = new("april") }), Ana).ThenRefused(MeetingRefusals.NotTheseMinutes);
        Before.Do(Chair, new MeetingCommand.CallItem(3)).When(Moves(Ana, MotionKind.Main, ApproveMay), Ana).ThenRefused(MeetingRefusals.NotTheseMinutes);
        OnMay.When(Moves(Ana, MotionKind.Recess, ApproveMay), Ana).ThenRefused(MeetingRefusals.NotTheseMinutes);
    }

    [Fact]
    public void The_consent_calendar_approves_the_minutes_on_it()
    {
        var moved = Before.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member));
        Close(moved, 1, 1, 1, Choice.Yes).ThenEnds(new MeetingEvent.MinutesAdopted(May, 1, 1, Eq, "June meeting"));
        var pulled = Before.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ben, new MeetingCommand.PullItem(1, Ben.Member)).Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member));
        Assert.IsType<MeetingEvent.VoteClosed>(Close(pulled, 1, 1, 1, Choice.Yes).Decision.Events[^1]);
    }

    [Fact]
    public void Minutes_on_the_consent_calendar_that_most_are_recorded_against_are_not_approved()
    {
        var against = new[] { Ana, Ben, Cal }.Aggregate(Before, (meeting, person) => meeting.Do(person, new MeetingCommand.Except(1, person.Member, Choice.No)));
        var moved = against.Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, Moves(Ana, MotionKind.Main)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member));
        Assert.DoesNotContain(Close(moved, 1, 1, 1, Choice.Yes).Decision.Events, happened => happened is MeetingEvent.MinutesAdopted);
    }

    [Fact]
    public void A_vote_that_is_voided_or_taken_up_again_approves_no_more()
    {
        var adopted = Decide(OnMay, Choice.Yes).After;
        adopted.When(new MeetingCommand.VoidVote(1, "Wrong month"), Chair).ThenEnds(new MeetingEvent.AdoptionUndone(May, 4, 1));

        var again = adopted.Do(Ana, Moves(Ana, MotionKind.Reconsider)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member));
        var reopened = Close(again, 2, 2, 1, Choice.Yes);
        reopened.ThenEnds(new MeetingEvent.AdoptionUndone(May, 4, 1));
        reopened.After.When(new MeetingCommand.VoidVote(2, "Nobody heard it"), Chair).ThenEnds(new MeetingEvent.MinutesAdopted(May, 4, 1, Eq, "June meeting"));
    }

    [Fact]
    public void What_one_meeting_adopts_the_hub_tells_the_other()
    {
        var recorded = Decide(OnMay, Choice.Yes).After.Log[^1];
        Assert.Equal([new PolicyCommand<MeetingCommand>(May.Stream, new MeetingCommand.ApproveMinutes(new("june"), 1, Eq, "June meeting", recorded.Time))], ApproveMinutesWhenAdopted.When(recorded));
        Assert.Equal([new PolicyCommand<MeetingCommand>(May.Stream, new MeetingCommand.UndoApproval(new("june"), 1))],
            ApproveMinutesWhenAdopted.When(recorded with { Event = new MeetingEvent.AdoptionUndone(May, 4, 1) }));
        Assert.All(Over.Log, other => Assert.Empty(ApproveMinutesWhenAdopted.When(other)));
    }

    // Postings of the agenda

    [Fact]
    public void The_last_postings_of_the_agenda_are_kept_to_lay_side_by_side()
    {
        var meeting = Posted;
        for (var revision = 2; revision <= MeetingLimits.MaxPostings + 1; revision++)
            meeting = meeting.Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Action, "Another"))).Do(Clerk, new MeetingCommand.PostAgenda());
        var told = ((MeetingFact)MeetingDecider.GetFact(meeting.State)!).Postings;
        Assert.Equal(Enumerable.Range(2, MeetingLimits.MaxPostings), told.Select(posting => posting.Revision));
        Assert.Equal(told[^1].Items.Length, told[^2].Items.Length + 1);
        Assert.Equal(meeting.Log[^1].Time, told[^1].At);
    }

    private static DateTimeOffset Later => By.Start.AddDays(30);

    private static MeetingCommand.ApproveMinutes Approval => new(new("july"), 2, Eq, "July meeting", Later);

    private static MeetingEvent.MinutesApproved Approved(DateTimeOffset adopted, int corrections) =>
        new(new("july"), 2, "July meeting", adopted, corrections) { Form = MinutesForm.Third };

    private static FakeMeeting.Decided Approves(FakeMeeting meeting) => meeting.When(Approval, By.Rule);

    private static RecordLine LineOf(FakeMeeting meeting, string begins) => meeting.View().Record.First(line => line.Text.StartsWith(begins, StringComparison.Ordinal));

    private static MeetingCommand ListsStaff => new MeetingCommand.ListStaff("Legislative Advocate");

    private static MeetingCommand.AddItem Adds(ItemKind kind) => new(Item(kind, "Minutes of May") with { Recommends = ApproveMay });

    /// <summary>Moved, seconded, put to a roll call in which all vote alike, and closed.</summary>
    private static FakeMeeting.Decided Decide(FakeMeeting meeting, Choice choice, MotionWords? words = null) =>
        Close(meeting.Do(Ana, Moves(Ana, MotionKind.Main, words ?? ApproveMay)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)), 1, 1, 1, choice);

    private static FakeMeeting.Decided Close(FakeMeeting meeting, int motion, int vote, int wording, Choice choice) =>
        meeting.Do(Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall)).AllVote(vote, wording, [.. Seated.Select(person => (person, choice))]).When(new MeetingCommand.CloseVote(vote), Chair);
}

internal static class DecidedMinutes
{
    /// <summary>The last of what was decided, and that it can be folded.</summary>
    public static void ThenEnds(this FakeMeeting.Decided decided, MeetingEvent last)
    {
        Assert.Equal(last, decided.Decision.Events[^1]);
        _ = decided.After.State;
    }
}
