using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Notices;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

public sealed class AbsenceTests
{
    private static readonly MeetingCommand.Excuse ExcuseAna = new(Ana.Member);
    private static readonly MeetingCommand.UndoExcuse UndoAna = new(Ana.Member);
    private static readonly MeetingCommand.ApproveMinutes Approve = new(new("july"), 1, Eq, "July meeting", By.Start);

    private static readonly FakeMeeting WithoutAna = new[] { Chair, ViceChair, Ben, Cal }
        .Aggregate(RollOpen, (meeting, person) => meeting.Do(person, CheckIn(person, person))).Do(Chair, new MeetingCommand.CallToOrder());

    private static readonly FakeMeeting Over = WithoutAna.Do(Chair, new MeetingCommand.Adjourn());

    [Fact]
    public void The_officers_the_clerk_and_staff_excuse_a_member_and_nobody_else_does()
    {
        Actor.Person[] may = [Chair, ViceChair, Staff, Clerk];
        foreach (var person in may)
        {
            var by = Byline.Of(person.Profile, Eq);
            Posted.When(ExcuseAna, person).ThenRecorded(new MeetingEvent.Excused(Ana.Member, "Mayor, Arcata", by));
        }

        foreach (var person in Everyone.Except(may))
        {
            Posted.When(ExcuseAna, person).ThenRefused(AbsenceRefusals.NotYoursToExcuse);
            Posted.Do(Clerk, ExcuseAna).When(UndoAna, person).ThenRefused(AbsenceRefusals.NotYoursToExcuse);
        }
    }

    [Fact]
    public void An_excuse_is_given_and_undone_once_before_during_and_after_the_meeting()
    {
        foreach (var meeting in new[] { Posted, RollOpen, WithoutAna, Over })
        {
            var excused = meeting.Do(Clerk, ExcuseAna);
            Assert.Equal((true, false), (excused.View().IsExcused(Ana.Member), excused.Do(Chair, UndoAna).View().IsExcused(Ana.Member)));
            excused.When(ExcuseAna, Chair).ThenNothing();
            meeting.When(UndoAna, Chair).ThenNothing();
        }
    }

    [Fact]
    public void An_excuse_changes_neither_the_quorum_nor_the_posted_agenda()
    {
        var posted = WithoutAna.Do(Clerk, new MeetingCommand.PostAgenda());
        var excused = posted.Do(Clerk, ExcuseAna);
        Assert.Equal((4, 4, false), (excused.Now().Attending, excused.Now().QuorumNeeded, excused.Plan().IsChanged));
        Assert.Equal(posted.Now().QuorumNeeded, excused.Now().QuorumNeeded);
    }

    [Fact]
    public void Only_a_voting_member_who_has_not_checked_in_can_be_excused()
    {
        foreach (var member in new[] { Alternate.Member, Partner.Member, Outsider.Member, new("nobody") })
        {
            Posted.When(new MeetingCommand.Excuse(member), Clerk).ThenRefused(AbsenceRefusals.NotAVotingMember);
            Over.When(new MeetingCommand.Excuse(member), Clerk).ThenRefused(AbsenceRefusals.NotAVotingMember);
        }

        InSession.When(ExcuseAna, Clerk).ThenRefused(AbsenceRefusals.CheckedInAlready);
        InSession.Do(Ana, new MeetingCommand.Leave(Ana.Member)).When(ExcuseAna, Clerk).ThenRefused(AbsenceRefusals.CheckedInAlready);
        Posted.Do(Clerk, new MeetingCommand.Cancel("Flood")).When(ExcuseAna, Clerk).ThenRefused(MeetingRefusals.HasEnded);
    }

    [Fact]
    public void Approved_minutes_fix_the_excuses_except_for_the_corrections_that_the_clerk_still_enters()
    {
        Over.Do(By.Rule, Approve).When(ExcuseAna, Clerk).ThenRefused(AbsenceRefusals.AttendanceIsFinal);
        Over.Do(Clerk, ExcuseAna).Do(By.Rule, Approve).When(UndoAna, Clerk).ThenRefused(AbsenceRefusals.AttendanceIsFinal);

        var asCorrected = Over.Do(By.Rule, Approve with { AsCorrected = true });
        asCorrected.When(ExcuseAna, Chair).ThenRefused(AbsenceRefusals.AttendanceIsFinal);
        asCorrected.Do(Clerk, ExcuseAna).Do(Clerk, new MeetingCommand.FinishCorrections())
            .When(UndoAna, Clerk).ThenRefused(AbsenceRefusals.AttendanceIsFinal);
    }

    [Fact]
    public void A_meeting_counts_for_a_seat_holder_by_who_sat_in_the_seat()
    {
        var (excused, mistake) = (WithoutAna.Do(Clerk, ExcuseAna), new MeetingCommand.Leave(Ana.Member) { WasMistaken = true });
        var came = excused.Do(Ana, CheckIn(Ana, Ana));
        var left = came.Do(Ana, new MeetingCommand.Leave(Ana.Member));
        (FakeMeeting Meeting, Turnout Counts)[] cases =
        [
            (WithoutAna, Turnout.Absent),
            (excused, Turnout.Excused),
            (came, Turnout.Attended),
            (left, Turnout.Attended),
            (came.Do(Clerk, mistake), Turnout.Excused),
            (excused.Do(Alternate, CheckIn(Ana, Alternate)), Turnout.ByAlternate),
            (left.Do(Alternate, CheckIn(Ana, Alternate)), Turnout.Attended),
            (left.Do(Clerk, CheckIn(Ana, Alternate)).Do(Clerk, mistake), Turnout.Attended),
            (came.Do(Clerk, new MeetingCommand.CloseRoll()).Do(Clerk, new MeetingCommand.OpenRoll(Eq)), Turnout.Excused),
        ];
        Assert.Equal(cases.Select(one => one.Counts),
            cases.Select(one => Turnouts.Of(one.Meeting.View()).Single(seat => seat.Holder == Ana.Member).Turnout));
        Assert.False(came.View().IsExcused(Ana.Member));
    }

    [Fact]
    public void A_voting_member_sends_regrets_and_takes_them_back_until_the_roll_opens()
    {
        var (send, takeBack) = (Answer(Rsvp.NotComing), Answer(Rsvp.Undecided));
        var sent = Posted.Do(Ana, send);
        Assert.Equal([Ana.Member], sent.Plan().Absences.Regrets);
        Assert.False(sent.View().IsExcused(Ana.Member));
        Assert.Empty(sent.Do(Ana, takeBack).Plan().Absences.Regrets);
        sent.When(send, Ana).ThenNothing();
        sent.When(takeBack, Ben).ThenNothing();
        RollOpen.When(send, Ana).ThenRefused(AbsenceRefusals.TooLateForRegrets);
        foreach (var person in Everyone.Except(Seated))
            Posted.When(send, person).ThenRefused(AbsenceRefusals.RegretsNeedASeat);
    }

    [Fact]
    public void The_chair_hears_of_regrets_and_the_member_of_the_excuse_until_it_is_undone()
    {
        var sent = Posted.Do(Ana, Answer(Rsvp.NotComing));
        Assert.Equal(["tell chairs/eq: Mayor, Arcata can’t attend “June meeting”. You can excuse the absence."], Told(sent));
        Assert.Equal(["retract regrets-sent/m1"], Told(sent.Do(Ana, Answer(Rsvp.Undecided))));
        Assert.Equal(["tell m1: Your absence from “June meeting” is excused."], Told(sent.Do(Chair, ExcuseAna)));
        Assert.Equal(["withdraw absence-excused/m1"], Told(sent.Do(Chair, ExcuseAna).Do(Chair, UndoAna)));
    }

    private static string[] Told(FakeMeeting meeting) =>
        NoticeLines.ActionsFor<AbsenceNotices, MeetingEvent, MeetingView>(meeting.Log).Lines();

    private static MeetingCommand.CheckIn CheckIn(Actor.Person holder, Actor.Person occupant) => new(holder.Member, occupant.Member, false);

    private static MeetingCommand.AnswerInvitation Answer(Rsvp answer) => new(answer, Starts);
}
