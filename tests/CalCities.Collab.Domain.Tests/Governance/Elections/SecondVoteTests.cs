using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Elections.ElectionMeeting;

namespace CalCities.Collab.Elections;

using FakeElection = FakeAggregate<ElectionDecider, Election, ElectionCommand, ElectionEvent>;

/// <summary>A meeting votes on an office again.</summary>
public sealed class SecondVoteTests
{
    private static readonly MemberId Chico = new("chico"), Biggs = new("biggs"), Colusa = new("colusa"), Arcata = new("arcata");
    private static readonly TimeSpan Held = TimeSpan.FromMinutes(SecondVoteRules.LeastMinutes);
    private static readonly ElectionCommand.Close Close = new(1);

    [Fact]
    public void Opponents_whom_the_officers_took_off_the_roll_are_told_and_still_vote()
    {
        var room = Lost();
        room.Do(Chair, new MeetingCommand.Leave(Chico));
        room.Do(Chair, new MeetingCommand.StepOut(Biggs));
        Assert.Null(room.Correct(new RecordCorrection.Absent(Colusa)));

        OpenSecond(room);

        Assert.All(Holders, who => Assert.Equal(["A second vote was opened in “Treasurer”."], room.Told(who, ElectionNotices.Repeated)));
        foreach (var who in Opponents)
        {
            Assert.Equal(ElectionRefusals.HeldOpen, room.Try(Chair, Close));
            room.Do(who, room.BallotFor(Winner));
        }

        room.Do(Chair, Close);
        room.Do(Chair, new ElectionCommand.Declare(1));
        Assert.Equal(Winner, room.Seated);
    }

    [Fact]
    public void It_does_not_wait_for_those_who_checked_themselves_out_and_the_group_is_told_that_the_result_changed()
    {
        var room = Lost();
        room.Do("chico", new MeetingCommand.Leave(Chico));
        room.Do("biggs", new MeetingCommand.Leave(Biggs));
        OpenSecond(room);
        room.Do(Winner, room.BallotFor(Winner));
        room.Do("colusa", new MeetingCommand.Leave(Colusa));

        Assert.Equal(ElectionRefusals.NoVote, room.Try("chico", room.BallotFor(Winner)));
        Assert.Single(room.Told("chico", ElectionNotices.Repeated));
        room.Do(Chair, Close);
        room.Do(Chair, new ElectionCommand.Declare(1));

        Assert.Equal(Loser, room.Seated);
        Assert.Equal(
            ["“Treasurer” has ended.", "“Treasurer” has ended. A second vote has replaced the earlier one."],
            room.Told("chico", ElectionNotices.Finished));
    }

    [Fact]
    public void No_closing_time_or_adjournment_ends_it_before_ten_minutes()
    {
        var room = Lost();
        room.Plan(Treasurer, Loser, Winner);
        Assert.Equal(ElectionRefusals.HeldOpen, room.Try(Chair, room.Opening() with { Closes = room.Hub.Now.AddMinutes(1) }));
        room.Do(Chair, room.Opening());
        var until = room.Election.Current!.OpenedAt + Held;
        Assert.Equal(ElectionRefusals.HeldOpen, room.Try(Chair, new ElectionCommand.MoveClose(1, until.AddSeconds(-1))));
        room.Do(Chair, new MeetingCommand.Adjourn());

        room.Wait(until.AddSeconds(-1) - room.Hub.Now);
        Assert.Equal((null, ElectionRefusals.HeldOpen), (room.Validate("chico", room.BallotFor(Winner)), room.Validate(Chair, Close)));
        room.Wait(TimeSpan.FromSeconds(1));
        Assert.Equal((ElectionRefusals.MeetingIsOver, null), (room.Validate("chico", room.BallotFor(Winner)), room.Validate(Chair, Close)));
    }

    [Fact]
    public void Paper_ballots_are_entered_early_only_if_everyone_has_voted()
    {
        var room = Lost();
        room.Plan(Treasurer with { OnPaper = true }, Loser, Winner);
        room.Do(Chair, room.Opening());

        Assert.Single(room.Told("chico", ElectionNotices.Repeated));
        Assert.Equal(ElectionRefusals.HeldOpen, room.Try(Staff, new ElectionCommand.EnterPapers(1, [[new([1], 6)]])));
        room.Do(Staff, new ElectionCommand.EnterPapers(1, [[new([1], 3), new([2], 4)]]));
    }

    [Fact]
    public void A_member_whose_seat_was_handed_to_her_alternate_is_told_of_his_ballot_and_hers_prevails()
    {
        var room = Lost();
        room.Do(Chair, new MeetingCommand.HandOver(Chico, Chico, Arcata));
        OpenSecond(room);
        foreach (var who in Opponents.Replace("chico", "arcata", StringComparer.Ordinal))
            room.Do(who, room.BallotFor(Loser));

        Assert.Equal(ElectionRefusals.HeldOpen, room.Try(Chair, Close));
        room.Do("chico", room.BallotFor(Winner));

        Assert.Equal(ElectionRefusals.VoteIsKept, room.Try("arcata", room.BallotFor(Loser)));
        Assert.Equal(
            [
                "Mayor, Arcata cast your seat’s ballot in “Treasurer”, as an alternate.",
                "Mayor, Chico replaced the ballot that you cast as an alternate in “Treasurer”.",
            ],
            room.Told("chico", ElectionNotices.InYourName).Concat(room.Told("arcata", ElectionNotices.InYourName)));
    }

    [Fact]
    public void An_office_that_was_just_voted_on_is_not_filled_by_acclamation_or_under_another_title()
    {
        var room = Lost();
        room.Plan(Treasurer, Vice);
        Assert.Equal(ElectionRefusals.JustVotedOn, room.Try(Chair, new ElectionCommand.Acclaim([1])));

        room.Do(Chair, new ElectionCommand.EndEarly());
        room.Plan(Treasurer with { Offices = [new("Controller", 1, Role.Member)] }, Vice);
        room.Do(Chair, room.Opening());
        Assert.Null(room.Election.Current!.Second);
        Assert.Equal(ElectionRefusals.JustVotedOn, room.Try(Chair, new ElectionCommand.Plan(Treasurer)));
    }

    [Fact]
    public void A_vote_outside_the_meeting_is_a_second_vote_for_a_day()
    {
        var room = Lost();
        room.Plan(Treasurer with { Meeting = null }, Loser, Winner);
        room.Do(Chair, room.Opening());
        Assert.Equal(ElectionRefusals.HeldOpen, room.Try(Chair, Close));

        room.Do(Chair, new ElectionCommand.VoidRound(1, "Too soon."));
        room.Wait(TimeSpan.FromDays(1));
        room.Do(Chair, room.Opening());
        Assert.Null(room.Election.Current!.Second);
    }

    [Fact]
    public void A_nominee_is_told_when_the_clerk_answers_for_her()
    {
        var room = new ElectionMeeting();
        room.Plan(Treasurer, Loser, Winner);
        room.Do(Clerk, new ElectionCommand.Withdraw(2));

        Assert.Equal(
            ["Your nomination in “Treasurer” was withdrawn for you by the clerk or league staff."],
            room.Told(Winner, ElectionNotices.InYourName));
    }

    [Fact]
    public void In_the_General_Assembly_a_city_keeps_its_vote_unless_its_delegate_checked_out_and_members_cannot_vote_instead()
    {
        var left = new CheckOut(new(new("delegate"), Appointer.Of(new CityId("ojai")), new("delegate")), Line: 9);
        var meeting = new MeetingFact(GroupId.Assembly, "Assembly", By.Start, true, false, null) { Moves = new(9, [], [left]) };
        var planned = Second(SomeElection.Plan with { Group = GroupId.Assembly, ByCity = true }, meeting, ["chico", "davis", "ojai"]);

        var round = planned.Do(SomeElection.Open with { Electors = ["davis"] }).State.Current!;

        Assert.Equal(["chico", "davis"], round.Electors);
        planned.KnowingNow(planned.Stream, EarlierBy(["a", "b"], byCity: false)).Refuses(SomeElection.Open, ElectionRefusals.OtherVoters);
    }

    [Fact]
    public void An_alternate_s_secret_ballot_waits_for_the_member_who_could_vote_in_the_first()
    {
        var (holder, alternate) = (SomeElection.Voters[4], By.Person("alternate", new Seat(Caucus, Role.Alternate)));
        var meeting = new MeetingFact(Caucus, "Annual", By.Start, true, false, null)
        {
            HandedVotes = [new(holder.Member, new("alternate"))],
        };
        var plan = SomeElection.Plan with { Secret = true, Inspectors = [new("x"), new("y"), new("z")] };
        var by = new Byline("Staff", null, null, Duty.Staff);
        var open = Second(plan, meeting, ["a", "b", "c", "d", "e"])
            .Given(Enumerable.Range(0, 3).Select(place => new ElectionEvent.KeyMade(place, new("key", "public"), by)))
            .Given(Enumerable.Range(0, 3).Select(place => new ElectionEvent.TrialPassed(place, by))).Do(SomeElection.Open);
        var ballot = new ElectionCommand.CastSecret(1, "", null);

        open.Refuses(ballot, ElectionRefusals.VoteIsKept, alternate);
        open.Refuses(ballot, SecretRefusals.Unchecked, holder);
        open.At(open.State.Current!.Second!.Until).Refuses(ballot, SecretRefusals.Unchecked, alternate);
    }

    private static ElectionMeeting Lost()
    {
        var room = new ElectionMeeting();
        room.Plan(Treasurer, Loser, Winner);
        room.Do(Chair, room.Opening());
        foreach (var who in Holders)
            room.Do(who, room.BallotFor(CandidateOf(who)));
        room.Do(Chair, Close);
        room.Do(Chair, new ElectionCommand.Declare(1));
        return room;
    }

    /// <summary>The loser's friends vote at once.</summary>
    private static void OpenSecond(ElectionMeeting room)
    {
        room.Plan(Treasurer, Loser, Winner);
        room.Do(Chair, room.Opening());
        foreach (var who in Friends)
            room.Do(who, room.BallotFor(Loser));
    }

    private static FakeElection Second(ElectionPlan plan, MeetingFact meeting, ImmutableArray<string> earlier)
    {
        var nominated = SomeElection.Nominated(SomeElection.Plan);
        return nominated.Knowing(GroupId.Assembly.Stream, new GroupFact("General Assembly", GroupKind.GeneralAssembly))
            .Knowing(Annual.Stream, meeting).Knowing(nominated.Stream, EarlierBy(earlier, plan.ByCity))
            .Given(new ElectionEvent.Planned(plan with { Meeting = Annual }, "Group", new("Staff", null, null, Duty.Staff)));
    }

    private static EarlierVotes EarlierBy(ImmutableArray<string> electors, bool byCity) => new(
    [
        new(Annual, Line: 5, By.Start, RoundState.Declared, HasClosed: true, byCity, [new("President", Role.Chair)],
            [.. electors.Select(elector => new SeatVoter(elector, null))]),
    ]);
}
