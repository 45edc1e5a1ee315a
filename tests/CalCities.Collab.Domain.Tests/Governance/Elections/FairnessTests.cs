using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Voting;
using static CalCities.Collab.Elections.SomeElection;

namespace CalCities.Collab.Elections;

using FakeElection = FakeAggregate<ElectionDecider, Election, ElectionCommand, ElectionEvent>;

/// <summary>Who runs an election, who votes in it, and what becomes of a count.</summary>
public sealed class FairnessTests
{
    private const string Name = "Council Member, Davis", Needed = " It needed 80 Yes, a majority of the quorum of 159.";

    /// <summary>The first candidate, as the caucus's chair.</summary>
    private static readonly Actor Chair = By.Person("a", new Seat(Caucus, Role.Chair));

    private static readonly ElectionCommand.VoidRound SetAside = new(1, "The ballot was wrong.");
    private static readonly ElectionCommand.Open UntilTomorrow = Open with { Closes = By.Start.AddDays(1) };
    private static readonly ElectionPlan Dues = Plan with { Offices = [], Question = new("Raise the dues.", QuestionRule.Majority) };
    private static readonly MeetingId Annual = new("annual");

    [Fact]
    public void A_chair_who_stands_takes_no_step_in_running_the_election_even_after_withdrawing()
    {
        var lost = Nominated(Plan).Do(Open).Voted(1, 2, 2, 2, 2);
        ElectionCommand[] steps =
        [
            new ElectionCommand.Plan(Plan), new ElectionCommand.Nominate(0, Voters[4].Member, true), new ElectionCommand.Acclaim([1]), Open,
            new ElectionCommand.Remind(1), new ElectionCommand.MoveClose(1, By.Start.AddDays(2)), new ElectionCommand.Close(1),
            new ElectionCommand.EnterLot(1, 0, 0, 1), new ElectionCommand.Declare(1), SetAside, new ElectionCommand.EndEarly(),
        ];

        Assert.All(steps, step => lost.Refuses(step, ElectionRefusals.OwnElection, Chair));
        lost.Do(SetAside).Refuses(SetAside, ElectionRefusals.OwnElection, Chair);
        Nominated(Plan).Do(new ElectionCommand.Withdraw(1), Chair).Refuses(Open, ElectionRefusals.OwnElection, Chair);
        Nominated(Plan).Refuses(new ElectionCommand.Withdraw(2), ElectionRefusals.OnlyTheNominee, By.Person("a", Duty.Clerk));
        Assert.Empty(ElectionVisibility.For(Chair.Looking(), Nominated(Plan).Do(Open).State)!.Rounds[0].Waiting);
    }

    [Fact]
    public void Whoever_has_run_a_round_cannot_stand_after_it_is_voided()
    {
        var vice = By.Person("e", new Seat(Caucus, Role.ViceChair));
        var nominate = new ElectionCommand.Nominate(0, Voters[4].Member, false);

        Nominated(Plan).Do(Open, vice).Do(SetAside).Refuses(nominate, ElectionRefusals.HasRunIt, vice);
        Nominated(Plan).Do(nominate).Do(Open, vice).Do(SetAside)
            .Refuses(new ElectionCommand.Accept(4, ""), ElectionRefusals.HasRunIt, vice);
    }

    [Fact]
    public void After_the_close_a_second_person_agrees_to_the_reason_and_the_result_keeps_count_reason_and_authors()
    {
        var asked = Nominated(Plan with { Inspectors = [Voters[4].Member] }).Do(Open).Voted(1, 2, 2, 2, 2).Do(SetAside);

        asked.Refuses(SetAside, ElectionRefusals.NeedsSecondPerson);
        asked.Refuses(SetAside, ElectionRefusals.OnlyOfficers, Voters[3]);
        asked.Refuses(SetAside with { Reason = "Another." }, ElectionRefusals.OnlyOfficers, Voters[4]);
        Assert.Equal(RoundState.Closed, asked.Do(SetAside with { Reason = "Another." }, Clerk).State.Rounds[0].State);
        Assert.Equal(RoundState.Declared, asked.Do(new ElectionCommand.Declare(1), Clerk).State.Rounds[0].State);
        Assert.Equal(
            [
                "Ended without a decision after the vote was voided.",
                $"Round 1 was voided after the close by Staff and by {Name}. Reason: The ballot was wrong.",
                $"Voided count, which decides nothing. President, round 1. Ballots: 5. Votes: {Name} 4; {Name} 1; {Name} 0.",
            ],
            asked.Do(SetAside, Voters[4]).Do(new ElectionCommand.EndEarly()).State.Report!.Split('\n'));
    }

    [Fact]
    public void A_failed_written_ballot_keeps_its_count_when_it_is_voided_and_ended()
    {
        var failed = Planned(Dues).Do(UntilTomorrow).Voted(1, 1, 2, 2, 2);
        var end = new ElectionCommand.EndEarly();

        failed.Do(SetAside).Refuses(end, ElectionRefusals.Changed);
        Assert.Equal(
            [
                "Ended without a decision after the vote was voided.",
                "Round 1 was voided after the close by Staff and by Clerk. Reason: The ballot was wrong.",
                "Voided count, which decides nothing. 5 of 5 answered: 2 Yes, 3 No, 0 Abstain.",
            ],
            failed.Do(SetAside).Do(SetAside, Clerk).Do(end).State.Report!.Split('\n'));
        Assert.Equal("Canceled before anything was decided.", Planned(Dues).Do(end).State.Report);
    }

    [Theory]
    [InlineData(50, null, "Not adopted. 170 of 476 answered: 50 Yes, 40 No, 80 Abstain." + Needed)]
    [InlineData(79, null, "Not adopted. 170 of 476 answered: 79 Yes, 40 No, 51 Abstain." + Needed)]
    [InlineData(80, null, "Adopted. 170 of 476 answered: 80 Yes, 40 No, 50 Abstain.")]
    [InlineData(50, false, "Adopted. 170 of 476 answered: 50 Yes, 40 No, 80 Abstain.")]
    public void Yes_votes_must_be_a_majority_of_the_quorum_unless_the_plan_says_otherwise(int yes, bool? rule, string report)
    {
        var plan = Dues with { Quorum = 159, NeedsMajorityOfQuorum = rule };
        var electors = Enumerable.Range(0, 476).Select(number => FormattableString.Invariant($"m{number}")).ToList();
        var seats = electors.ToImmutableSortedDictionary(one => one, _ => new Held(Role.Member, null, null));
        var open = Planned(plan).KnowingNow(Caucus.Stream, new GroupFact("Caucus", GroupKind.Caucus) { Seats = seats }).Do(UntilTomorrow);
        var ballots = electors.Take(170).Select((elector, place) => new ElectionEvent.BallotCast(
            1, elector, [place < yes ? [Question.Yes] : place < yes + 40 ? [Question.No] : []], new("Mayor", null, null, Duty.None)));

        var declared = open.Given(ballots).Voted().Do(new ElectionCommand.Declare(1)).State;

        Assert.Equal(report, declared.Report);
        Assert.Equal(rule is null, declared.Plan!.Terms.Contains("at least 80 Yes", StringComparison.Ordinal));
    }

    [Fact]
    public void An_elected_secretary_runs_an_election_and_a_director_does_not()
    {
        var (secretary, director) = (Voters[3], Voters[4]);
        var group = Roster with
        {
            Officers = [new(secretary.Member, Role.Member, "Secretary", true), new(director.Member, Role.Member, "Director", false)],
        };
        var open = Nominated(Plan).KnowingNow(Caucus.Stream, group).Do(new ElectionCommand.Plan(Plan), secretary).Do(Open, secretary);

        Assert.Equal(5, ElectionVisibility.For(secretary.Looking(), open.State)!.Rounds[0].Waiting.Count);
        open.Refuses(new ElectionCommand.Close(1), ElectionRefusals.OnlyOfficers, director);
        Assert.NotNull(open.Voted(1, 1).Do(new ElectionCommand.Declare(1), secretary).State.Report);
    }

    [Fact]
    public void An_early_close_does_not_wait_for_a_member_who_lost_her_seat()
    {
        var open = Voters.Take(4).Aggregate(Nominated(Plan).Do(UntilTomorrow), (election, voter) => election.Do(Ballot(1), voter));
        var close = new ElectionCommand.Close(1);

        open.Refuses(close, ElectionRefusals.NotYet);
        Assert.True(open.KnowingNow(Caucus.Stream, Roster with { Seats = Roster.Seats.Remove("e") }).Do(close).State.Rounds[0].HasClosed);
    }

    [Fact]
    public void An_early_close_does_not_wait_for_a_city_that_left_the_league()
    {
        var (ojai, ballot) = (new CityId("ojai"), Ballot(1) with { City = new("davis") });
        var open = InAssembly(null).Do(UntilTomorrow with { Electors = ["davis", "ojai"] }).Do(ballot, InSeat("delegate", Role.Delegate));
        var close = new ElectionCommand.Close(1) { FormerCities = [ojai] };

        open.Knowing(ojai.Stream, City(isMember: true)).Refuses(close, ElectionRefusals.NotYet);
        Assert.True(open.Knowing(ojai.Stream, City(isMember: false)).Do(close).State.Rounds[0].HasClosed);
    }

    [Fact]
    public void A_city_s_vote_follows_the_desk_s_hand_over_to_its_alternate_and_back()
    {
        var (absent, alternate) = (InSeat("delegate", Role.Delegate), InSeat("alternate", Role.Alternate));
        var ballot = Ballot(1) with { City = new("davis") };
        var open = InAssembly(Annual).Knowing(Annual.Stream, Sitting(GroupId.Assembly)).Do(Open with { Electors = ["davis", "ojai"] });
        var handed = open.KnowingNow(Annual.Stream, Sitting(GroupId.Assembly, new HandedVote(new("delegate"), new("alternate"))));

        open.Refuses(ballot, ElectionRefusals.NoVote, alternate);
        handed.Refuses(ballot, ElectionRefusals.NoVote, absent);
        var cast = handed.Do(ballot, alternate);
        Assert.Equal(["davis"], ElectionVisibility.For(alternate.Looking(), cast.State)!.Rounds[0].Ballots.Keys);
        Assert.Empty(ElectionVisibility.For(InSeat("second-alternate", Role.Alternate).Looking(), cast.State)!.Rounds[0].Ballots);
        var back = cast.KnowingNow(Annual.Stream, Sitting(GroupId.Assembly)).Do(ballot with { Marks = [[2]] }, absent);
        Assert.Equal([2], Assert.Single(back.State.Rounds[0].Ballots).Value.Marks[0]);
    }

    [Fact]
    public void Where_members_vote_a_seated_alternate_casts_the_holder_s_ballot()
    {
        var open = Nominated(Plan).Knowing(Annual.Stream, Sitting(Caucus, new HandedVote(Voters[4].Member, new("alternate"))))
            .Do(new ElectionCommand.Plan(Plan with { Meeting = Annual })).Do(Open with { Electors = ["d", "e"] });

        open.Refuses(Ballot(1), ElectionRefusals.NoVote, Voters[4]);
        Assert.Equal(["e"], open.Do(Ballot(1), By.Person("alternate", new Seat(Caucus, Role.Alternate))).State.Rounds[0].Ballots.Keys);
    }

    [Fact]
    public void The_group_hears_once_of_nominations_and_whoever_opened_a_round_hears_that_it_waits_to_be_declared()
    {
        var vice = By.Person("e", new Seat(Caucus, Role.ViceChair));
        var nominations = Assert.Single(Told(Planned(Plan)));
        var waits = Assert.Single(Told(Nominated(Plan).Do(UntilTomorrow, vice).Voted(1, 2, 2)));

        Assert.Equal(Audiences.SeatsOf(Caucus), nominations.To);
        Assert.Equal("Nominations are open: “Officers”.", nominations.Notice.Sentence);
        Assert.Empty(Told(Planned(Plan).Do(new ElectionCommand.Plan(Plan))).Concat(Told(Planned(Dues))));
        Assert.Equal("Voting has closed on “Officers”. The result waits to be declared.", waits.Notice.Sentence);
        Assert.True(waits.IncludesActor);
        Assert.Equal(["e"], Listed(waits.To));

        static IEnumerable<NoticeAction.Notify> Told(FakeElection election) =>
            ElectionNotices.When(election.Log[^1], election.State).OfType<NoticeAction.Notify>();

        static IEnumerable<string> Listed(Audience audience) => audience switch
        {
            Audience.Listed list => list.Entries,
            Audience.Union both => Listed(both.Left).Concat(Listed(both.Right)),
            Audience.Difference rest => Listed(rest.Left).Except(Listed(rest.Right), StringComparer.Ordinal),
            _ => [],
        };
    }

    [Fact]
    public void A_nominee_is_no_longer_asked_to_answer_once_she_has()
    {
        var nominee = Voters[4];
        var nominated = Planned(Plan).Do(new ElectionCommand.Nominate(0, nominee.Member, false));
        var asked = Assert.IsType<NoticeAction.Notify>(Assert.Single(Actions(nominated))).Notice;
        ElectionCommand[] answers = [new ElectionCommand.Accept(1, ""), new ElectionCommand.Withdraw(1)];

        Assert.NotEqual("", asked.Key);
        Assert.All(answers, answer =>
            Assert.Equal([new NoticeAction.Retract(asked.Subject, asked.Key)], Actions(nominated.Do(answer, nominee))));

        static IEnumerable<NoticeAction> Actions(FakeElection election) => ElectionNotices.When(election.Log[^1], election.State);
    }

    [Fact]
    public void An_election_in_a_meeting_takes_no_ballot_after_it_and_has_no_result_while_it_is_not_called_to_order()
    {
        var (sitting, voter) = (Sitting(Caucus), Voters[0]);
        var open = Nominated(Plan).Knowing(Annual.Stream, sitting).Do(new ElectionCommand.Plan(Plan with { Meeting = Annual }))
            .Do(Open with { Electors = [.. Voters.Select(one => one.Member.Value)] });
        var undone = sitting with { IsNoticed = false, IsNotBegun = true };

        open.KnowingNow(Annual.Stream, sitting with { HasEnded = true }).Refuses(Ballot(1), ElectionRefusals.MeetingIsOver, voter);
        open.KnowingNow(Annual.Stream, undone).Refuses(Ballot(1), ElectionRefusals.NotInSession, voter);
        open.Voted(1, 1, 2).KnowingNow(Annual.Stream, undone).Refuses(new ElectionCommand.Declare(1), ElectionRefusals.NotInSession);
    }

    [Fact]
    public void A_result_accounts_for_blank_and_spoiled_ballots_and_those_for_a_candidate_who_withdrew()
    {
        ImmutableArray<Pile> papers = [new([2], 2), new([1], 1), new([], 1), new([], 1, IsSpoiled: true)];
        var counted = Nominated(Plan with { OnPaper = true }).Do(Open).Do(new ElectionCommand.Withdraw(1), Voters[0])
            .Do(new ElectionCommand.EnterPapers(1, [papers])).State;

        Assert.Equal(
            $"President, round 1. Ballots: 5, 3 of them for no candidate. Votes: {Name} 2; {Name} 0. {Name} had withdrawn. "
            + $"Elected: {Name}.",
            Assert.Single(ResultRules.Report(counted, counted.Rounds[0])));
    }

    [Fact]
    public void A_second_election_for_an_office_from_the_same_day_knows_of_the_first()
    {
        var plan = Plan with { TermBegins = new(2025, 7, 1) };
        var first = Nominated(plan).Do(Open).Voted(1, 1).Do(new ElectionCommand.Declare(1)).State;

        Assert.Equal(["President"], ResultRules.AlsoFilledBy(first, plan));
        Assert.Empty(ResultRules.AlsoFilledBy(first, plan with { TermBegins = new(2026, 7, 1) }));
    }

    [Fact]
    public void A_meeting_hears_of_each_round_and_the_rest_can_be_held_in_the_next()
    {
        var (next, plan) = (new MeetingId("next"), Plan with { Method = ElectionMethod.Majority, Meeting = Annual });
        var open = Nominated(Plan).Knowing(Annual.Stream, Sitting(Caucus)).Knowing(next.Stream, Sitting(Caucus))
            .Do(new ElectionCommand.Plan(plan)).Do(Open with { Electors = [.. Voters.Select(one => one.Member.Value)] });
        var (tied, move) = (open.Voted(1, 2).Do(new ElectionCommand.Declare(1)), new ElectionCommand.Plan(plan with { Meeting = next }));

        var minutes = tied.Log.SelectMany(recorded => ReportWhenElected.When(recorded))
            .Select(sent => Assert.IsType<MeetingCommand.ReportElection>(sent.Command).Words);

        Assert.Collection(minutes,
            words => Assert.Equal("“Officers”: Voting opened in round 1, with 5 who may vote.", words),
            words => Assert.EndsWith("Nobody was elected.", words, StringComparison.Ordinal));
        open.Refuses(move, ElectionRefusals.Frozen);
        Assert.Equal(next, tied.Do(move).State.Plan!.Meeting);
    }

    private static Actor InSeat(string slug, Role role) => By.Person(slug, new Seat(GroupId.Assembly, role));

    private static CityFact City(bool isMember) => new("City", new("valley"), isMember, ImmutableSortedDictionary<string, int>.Empty);

    private static MeetingFact Sitting(GroupId group, params HandedVote[] handed) =>
        new(group, "Annual meeting", By.Start, true, false, null) { HandedVotes = [.. handed] };

    private static FakeElection InAssembly(MeetingId? meeting) => Nominated(Plan)
        .Knowing(GroupId.Assembly.Stream, new GroupFact("General Assembly", GroupKind.GeneralAssembly))
        .Knowing(new CityId("davis").Stream, City(isMember: true))
        .Given(new ElectionEvent.Planned(
            Plan with { Group = GroupId.Assembly, ByCity = true, Meeting = meeting }, "Assembly", new("Staff", null, null, Duty.Staff)));
}
