using CalCities.Collab.Applications;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Members.DepartureLeague;

namespace CalCities.Collab.Members;

public sealed class LeavingOfficeTests
{
    private const string Name = "Council Member, Davis";

    private static readonly MemberId Delegate = Officials[0], First = Officials[1], Second = Officials[2], Lodi = Officials[3];

    private readonly DepartureLeague league = new();

    [Fact]
    public void One_step_ends_all_that_she_holds_and_undo_gives_it_back()
    {
        league.Appoint(Delegate, Role.Chair);
        league.Appoint(Delegate, nextTerm: true);
        league.Must(Division, new GroupCommand.NameSecretary(Delegate));
        string[] held =
            ["eq: Chair", "eq, next term: Member", "valley: Member", "valley: secretary", $"{GroupId.Assembly}: Delegate", "council"];
        Assert.Equal(held, league.Held(Delegate));

        league.Leave(Delegate);
        league.Leave(Delegate);
        Assert.Empty(league.Held(Delegate));
        Assert.IsType<Member.Suspended>(league.Account(Delegate));

        Assert.Null(league.Send(Delegate, new MemberCommand.UndoLeaving()));
        Assert.Equal(held, league.Held(Delegate));
        Assert.IsType<Member.Joined>(league.Account(Delegate));
        Assert.Empty(league.Told(GroupNotices.NoDelegate));
        Assert.Equal(MemberRefusals.HasNotLeft, league.Send(Delegate, new MemberCommand.UndoLeaving()));
    }

    [Fact]
    public void Undo_takes_nothing_from_a_successor_and_says_so()
    {
        league.Appoint(Delegate, Role.Chair);
        league.Leave(Delegate);
        league.Appoint(Lodi, Role.Chair);
        league.Must(GroupId.Assembly, new GroupCommand.SeatDelegation(IdOf("Davis"), First, [Second], []));

        league.Send(Delegate, new MemberCommand.UndoLeaving());

        Assert.Equal(["eq: Member", "valley: Member", "council"], league.Held(Delegate));
        Assert.Equal(
            [
                $"{Name} had not left office, but didn’t get back the office of chair, since the roster has changed.",
                $"{Name} had not left office, but didn’t get back their seat, since the roster has changed.",
            ], Sentences(GroupNotices.PassedOver));
    }

    [Fact]
    public void Undo_after_a_new_term_gives_back_only_that_term_s_seat()
    {
        league.Appoint(First, Role.Chair);
        league.Appoint(Second);
        league.Appoint(First, nextTerm: true);
        league.Appoint(Lodi, nextTerm: true);
        league.Leave(First);
        league.Leave(Second);
        league.BeginTerm();

        league.Send(First, new MemberCommand.UndoLeaving());
        league.Send(Second, new MemberCommand.UndoLeaving());

        Assert.Equal([$"{First} Member", $"{Lodi} Member"], league.Group(Committee).Seats.Select(seat => $"{seat.Key} {seat.Value.Role}"));
    }

    [Fact]
    public void Only_staff_and_admins_take_the_step_and_nobody_for_themselves_or_staff_for_an_admin()
    {
        var leave = new MemberCommand.LeaveOffice([], [], []);
        var account = new FakeAggregate<MemberDecider, Member, MemberCommand, MemberEvent>(new MemberId("staff").Stream);
        var staff = account.Given(new MemberEvent.Joined("Advocate", null, Duty.Staff));

        staff.When(leave, By.Person("mayor")).ThenRefused(MemberRefusals.OnlyTheHub);
        staff.When(leave, Staff).ThenRefused(MemberRefusals.NotOneself);
        account.Given(new MemberEvent.Joined("Admin", null, Duty.Admin)).When(leave, By.Person("other", Duty.Staff))
            .ThenRefused(MemberRefusals.OnlyAnAdmin);
        Assert.Equal(GroupRefusals.OnlyTheHub, league.Send(Division, new GroupCommand.RestoreSeats(First, Name)));
        league.PlanElection();
        Assert.Equal(ElectionRefusals.OnlyTheNominee, league.Send(new ElectionCommand.WithdrawDeparted(First), Staff));
    }

    [Fact]
    public void A_suspended_official_gains_no_seat_or_office_but_can_be_relieved_of_one()
    {
        league.Appoint(First, Role.Chair);
        league.Suspend(First);
        league.Suspend(Second);

        Assert.Equal(GroupRefusals.AccountSuspended, league.Appoint(Second));
        Assert.Equal(GroupRefusals.AccountSuspended, league.Appoint(First, nextTerm: true));
        Assert.Equal(GroupRefusals.AccountSuspended, league.Send(Committee, new GroupCommand.FillSeat(Second, Role.Partner)));
        Assert.Equal(GroupRefusals.AccountSuspended, league.Send(Division, new GroupCommand.FillSeat(Second, Role.Chair)));
        Assert.Equal(GroupRefusals.AccountSuspended, league.Send(Division, new GroupCommand.NameSecretary(Second)));
        Assert.Null(league.Appoint(First, Role.Member));
    }

    [Fact]
    public void A_suspended_applicant_comes_back_to_the_desk_with_the_reason()
    {
        league.Suspend(First);
        var round = new RoundId("round");

        league.Hub.Send(Committee.Stream, new GroupCommand.SeatApplicant(round, First, Role.Member, Appointer.President, false), By.Rule);

        Assert.Equal(new GroupEvent.ApplicantAnswered(round, First, GroupRefusals.AccountSuspended.Sentence),
            league.Hub.LogOf(Committee.Stream)[^1].Event);
    }

    [Fact]
    public void A_term_begins_without_whoever_is_suspended_and_staff_are_told()
    {
        league.Appoint(First, nextTerm: true);
        league.Appoint(Lodi, nextTerm: true);
        league.Suspend(First);

        league.BeginTerm();

        Assert.Equal([Lodi.Value], league.Group(Committee).Seats.Keys);
        Assert.Equal([$"The account of {Name} is suspended, so they were taken off the roster for Term 1."],
            Sentences(GroupNotices.PassedOver));
    }

    [Fact]
    public void A_suspended_official_is_not_nominated_put_on_a_ballot_or_declared_elected()
    {
        league.PlanElection();
        league.Suspend(Second);
        Assert.Equal(ElectionRefusals.AccountSuspended, league.Send(new ElectionCommand.Nominate(0, Second, true), Staff));
        league.Send(new ElectionCommand.Nominate(0, First, false), league.Person(First));
        league.Hub.WaitUntil(OfficeRules.AcclaimFrom(league.Election));
        league.Suspend(First);

        Assert.Equal(ElectionRefusals.NomineeSuspended(Name), league.Send(new ElectionCommand.Acclaim([1]), Staff));
        Assert.Equal(ElectionRefusals.NomineeSuspended(Name), league.Send(new ElectionCommand.Open(1, null, []), Staff));

        league.Send(First, new MemberCommand.Reinstate());
        Assert.Null(league.Send(new ElectionCommand.Open(1, null, []), Staff));
        Assert.Null(league.Send(new ElectionCommand.Cast(1, [[1]], null), league.Person(Lodi)));
        Assert.Null(league.Send(new ElectionCommand.Close(1), Staff));
        league.Leave(First);
        Assert.Equal(ElectionRefusals.WinnerSuspended(Name), league.Send(new ElectionCommand.Declare(1), Staff));
    }

    [Fact]
    public void A_winner_who_is_suspended_before_her_term_does_not_take_office_and_staff_are_told()
    {
        league.PlanElection(daysUntilTerm: 30);
        league.Send(new ElectionCommand.Nominate(0, First, false), league.Person(First));
        league.Hub.WaitUntil(OfficeRules.AcclaimFrom(league.Election));
        Assert.Null(league.Send(new ElectionCommand.Acclaim([1]), Staff));
        league.Suspend(First);

        league.SeatWinners();

        Assert.Empty(league.Group(Division).Officers);
        Assert.Equal([$"The account of {Name} is suspended, so they did not take office as President."],
            Sentences(GroupNotices.PassedOver));
    }

    [Fact]
    public void A_meeting_does_not_vote_on_a_candidate_who_was_suspended_and_the_clerk_can_enter_her_withdrawal()
    {
        league.Must(Division, new GroupCommand.FillSeat(Lodi, Role.Chair));
        var meeting = league.OpenRoll(Division);
        foreach (var official in Officials)
            Do(meeting, new MeetingCommand.CheckIn(official, official, false), Clerk);
        var chair = league.Person(Lodi);
        Do(meeting, new MeetingCommand.CallToOrder(), chair);
        Do(meeting, new MeetingCommand.CallItem(1), chair);
        Do(meeting, new MeetingCommand.OpenNominations(new("Treasurer", Role.Member)), chair);
        Do(meeting, new MeetingCommand.Nominate(First, First), league.Person(First));
        league.Suspend(First);
        league.Suspend(Second);

        Assert.Equal(FloorElectionRefusals.AccountSuspended, Try(meeting, new MeetingCommand.Nominate(Lodi, Second), chair));
        Assert.Equal(FloorElectionRefusals.CandidateGone(Name), Try(meeting, new MeetingCommand.PutCandidate(First), chair));
        Assert.Null(Try(meeting, new MeetingCommand.AnswerNomination(First, false), Clerk));
    }

    [Theory]
    [InlineData(true, 1), InlineData(true, 2), InlineData(false, 2)]
    public void Either_alternate_casts_the_vote_of_a_city_whose_delegate_is_gone_and_its_clerk_is_told(bool leavesOffice, int place)
    {
        var alternate = Officials[place];
        if (leavesOffice)
            league.Leave(Delegate);
        else
            league.Must(GroupId.Assembly, new GroupCommand.VacateSeat(Delegate));
        var president = By.Person("president", new Seat(GroupId.Board, Role.Chair));
        var meeting = league.OpenRoll(GroupId.Assembly);

        Do(meeting, new MeetingCommand.CheckIn(First, alternate, false), league.Person(alternate));
        Do(meeting, new MeetingCommand.CheckIn(Lodi, Lodi, false), league.Person(Lodi));
        var other = Officials[3 - place];
        Assert.Equal(MeetingRefusals.AlternateSits, Try(meeting, new MeetingCommand.CheckIn(First, other, false), league.Person(other)));
        Do(meeting, new MeetingCommand.CallToOrder(), president);
        Do(meeting, new MeetingCommand.CallItem(1), president);
        Do(meeting, new MeetingCommand.MakeMotion(First, MotionKind.Main, new(null, "", "Keep the dues")), league.Person(alternate));
        Do(meeting, new MeetingCommand.SecondMotion(1, Lodi), league.Person(Lodi));
        Do(meeting, new MeetingCommand.OpenVote(1, VoteMethod.RollCall), president);
        Do(meeting, new MeetingCommand.Cast(1, First, Choice.Yes, Wording: 1), league.Person(alternate));

        Assert.Equal("Represented: 2 of 3 member cities, 1 of them by an alternate. A quorum is 2, and is present.",
            CredentialRules.Report(league.SessionOf(meeting)));
        var byCity = SomeElection.Plan with { Group = GroupId.Assembly, ByCity = true };
        var handed = ((MeetingFact)league.Hub.FactOf(meeting.Stream)!).HandedVotes;
        Assert.Equal("davis", ElectionRights.ElectorOf(alternate, league.Person(alternate).Profile, byCity, handed));
        Assert.Null(ElectionRights.ElectorOf(other, league.Person(other).Profile, byCity, handed));
        var told = Assert.Single(league.Told(GroupNotices.NoDelegate));
        Assert.Equal("Davis has no voting delegate in the General Assembly now.", told.Notice.Sentence);
        var inDavis = Audiences.OfficialsOf(IdOf("Davis")).Among(Audiences.CityClerks.Plus(Audiences.SeatsOf(GroupId.Assembly)));
        Assert.Equal(inDavis.Plus(Audiences.Staff), told.To);
    }

    [Fact]
    public void An_appointer_does_not_fill_a_seat_that_a_member_without_a_recorded_appointer_holds()
    {
        foreach (var official in Officials.Take(5))
            league.Must(Committee, new GroupCommand.Appoint(official, Role.Member, Appointer.NotRecorded, null, false));

        Assert.Equal(GroupRefusals.NoVacancy, league.Appoint(Officials[5]));
        Assert.Null(league.Appoint(Officials[4]));
    }

    private string[] Sentences(NoticeType type) => [.. league.Told(type).Select(tell => tell.Notice.Sentence)];

    private Refusal? Try(MeetingId meeting, MeetingCommand command, Actor by) => league.Hub.Send(meeting.Stream, command, by);

    private void Do(MeetingId meeting, MeetingCommand command, Actor by) => Assert.Null(Try(meeting, command, by));
}
