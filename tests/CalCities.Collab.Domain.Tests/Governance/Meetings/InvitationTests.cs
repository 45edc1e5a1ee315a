using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Notices;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

public sealed class InvitationTests
{
    private const string Seats = "seats/eq except muted/eq";

    private static readonly MeetingCommand.SendReminder Remind = new(Starts);

    private static readonly MeetingCommand.Rearrange Move = new("June meeting", Starts.AddDays(1), Hall);

    public static TheoryData<Rsvp, Rsvp> Changes => new(Enum.GetValues<Rsvp>().SelectMany(_ => Enum.GetValues<Rsvp>(), (a, b) => (a, b)));

    [Theory, MemberData(nameof(Changes))]
    public void The_last_answer_counts_and_declining_sends_regrets(Rsvp first, Rsvp last)
    {
        var plan = Posted.When(Answer(first), Ana).After.When(Answer(last), Ana).After.Plan();

        Assert.Equal((last, last == Rsvp.NotComing), (plan.AnswerOf(Ana.Member), plan.Absences.Regrets.Contains(Ana.Member)));
        Assert.Equal(Rsvp.Undecided, plan.AnswerOf(Ben.Member));
    }

    [Fact]
    public void Stances_are_asked_for_before_the_meeting_and_the_rest_are_reminded_twice_a_day_at_most()
    {
        var ask = new MeetingCommand.AskForStances([new("t1")], IsReminder: false);
        var reminded = Posted.Do(Staff, ask).Do(Chair, ask with { IsReminder = true });
        var more = reminded.Do(Staff, ask with { Discussions = [new("t2")] });

        Assert.Equal(InvitationRefusals.RemindedLately, reminded.RefusalOf(Chair, ask with { IsReminder = true }));
        Assert.Equal(["t1", "t2"], more.Plan().Absences.Discussions.Select(id => id.Value));
        Assert.Equal(InvitationRefusals.NoDiscussions, Posted.RefusalOf(Chair, ask with { Discussions = [] }));
        Assert.Equal(InvitationRefusals.TooLateToRemind, InSession.RefusalOf(Chair, ask));
        Assert.NotNull(Posted.RefusalOf(Ana, ask));
    }

    [Fact]
    public void An_answer_is_for_one_start_and_one_for_an_earlier_start_is_refused()
    {
        var moved = Posted.Do(Ana, Answer(Rsvp.Coming)).Do(Ben, Answer(Rsvp.NotComing)).Do(Chair, Remind).Do(Chair, Move);

        Assert.Equal((Rsvp.Undecided, Rsvp.Undecided), (moved.Plan().AnswerOf(Ana.Member), moved.Plan().AnswerOf(Ben.Member)));
        moved.When(Remind with { Starts = Move.Starts }, Chair).ThenRecorded(new MeetingEvent.AnswersRequested());
        moved.When(Answer(Rsvp.Coming), Ana).ThenRefused(InvitationRefusals.MeetingWasMoved);
    }

    [Fact]
    public void Only_voting_members_answer_and_only_until_the_roll_opens()
    {
        foreach (var person in Everyone.Except(Seated))
            Posted.When(Answer(Rsvp.Coming), person).ThenRefused(AbsenceRefusals.RegretsNeedASeat);
        RollOpen.When(Answer(Rsvp.Coming), Ana).ThenRefused(AbsenceRefusals.TooLateForRegrets);
    }

    [Fact]
    public void The_chair_reminds_those_who_have_not_answered_at_most_twice_a_day()
    {
        var reminded = Posted.Do(Ana, Answer(Rsvp.Coming)).Do(Ben, Answer(Rsvp.NotComing)).Do(Chair, Remind);

        Assert.Equal([$"tell {Seats} except m1, m2: Are you coming to “June meeting”? Let the chair know."], Told(reminded));
        var at = reminded.Log[^1].Time;
        reminded.At(at.AddHours(11)).When(Remind, Chair).ThenRefused(InvitationRefusals.RemindedLately);
        reminded.At(at.AddHours(12)).When(Remind, Chair).ThenRecorded(new MeetingEvent.AnswersRequested());
        Posted.When(Remind, Ana).ThenRefused(MeetingRefusals.NotYourMeeting);
        RollOpen.At(Starts.AddDays(-2)).When(Remind, Chair).ThenRefused(InvitationRefusals.TooLateToRemind);
    }

    [Fact]
    public void The_hub_reminds_two_days_ahead_unless_the_meeting_was_moved_or_has_begun()
    {
        Assert.Equal(Starts.AddDays(-2), RemindWhenMeetingIsNear.When(Scheduled.Log[^1]).Single().At);
        Posted.When(Remind, By.Rule).ThenNothing();
        Posted.At(Starts.AddDays(-2)).When(Remind, By.Rule).ThenRecorded(new MeetingEvent.ReminderSent());
        Posted.Do(Chair, Move).At(Starts.AddDays(-2)).When(Remind, By.Rule).ThenNothing();
        RollOpen.At(Starts.AddDays(-2)).When(Remind, By.Rule).ThenNothing();
    }

    [Fact]
    public void Scheduling_invites_the_seats_and_a_change_reaches_the_calendar_of_whoever_made_it()
    {
        string[] saved = ["save in invitations/eq", "save in withdrawals/eq"];
        Assert.Equal([$"tell {Seats}: You are invited to “June meeting”.", .. saved], Told(Scheduled));
        Assert.Equal(["expire invitation", $"tell ({Chair.Member} among {Seats}): You are invited to “June meeting”.", .. saved],
            Told(Scheduled.Do(Chair, Move)));
    }

    [Fact]
    public void The_decisions_that_are_emailed_after_a_meeting_leave_out_a_voided_vote()
    {
        var adopted = VoteOpen.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.Yes))]).Do(Chair, new MeetingCommand.CloseVote(1));

        Assert.StartsWith("Environmental Quality recommended “Support” on SB 54", MeetingNotices.DecisionsOf(adopted.View()).Single(),
            StringComparison.Ordinal);
        Assert.Empty(MeetingNotices.DecisionsOf(adopted.Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted")).View()));
    }

    [Fact]
    public void An_unknown_answer_is_refused() =>
        Posted.When(Answer((Rsvp)99), Ana).ThenRefused(KernelRefusals.UnknownCommand);

    [Fact]
    public void A_reminder_for_an_earlier_start_is_refused() =>
        Posted.Do(Chair, Move).When(Remind, Chair).ThenRefused(InvitationRefusals.MeetingWasMoved);

    [Fact]
    public void Regrets_cannot_be_taken_back_once_the_roll_is_open() =>
        Posted.Do(Ana, Answer(Rsvp.NotComing)).Do(Clerk, new MeetingCommand.OpenRoll(Eq))
            .When(Answer(Rsvp.Undecided), Ana).ThenRefused(AbsenceRefusals.TooLateForRegrets);

    [Fact]
    public void A_meeting_that_is_moved_still_needs_a_title_and_a_place()
    {
        Posted.When(Move with { Title = " " }, Chair).ThenRefused(MeetingRefusals.BadTitle);
        Posted.When(Move with { Place = Hall with { Address = "" } }, Chair).ThenRefused(MeetingRefusals.BadPlace);
    }

    private static MeetingCommand.AnswerInvitation Answer(Rsvp answer) => new(answer, Starts);

    private static string[] Told(FakeMeeting meeting) =>
        NoticeLines.ActionsFor<InvitationNotices, MeetingEvent, MeetingView>(meeting.Log).Lines();
}
