using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Elections.ElectionMeeting;
using static CalCities.Collab.Elections.FloorSteps;
using static CalCities.Collab.Meetings.MeetingCommand;

namespace CalCities.Collab.Elections;

/// <summary>An election on the floor is made of the meeting's own steps and votes.</summary>
public sealed class FloorElectionTests
{
    [Fact]
    public void The_minutes_name_the_winner_at_the_top_and_tell_each_nomination_and_each_vote_once()
    {
        var room = LodiAndDavis().Hands(3, 4).Hands(4, 3);
        room.Do(Chair, new Adjourn());

        Assert.Equal(["Officers elected", "Treasurer. Mayor, Davis."], room.Minutes.Take(2));
        Assert.Equal(
            [
                "The chair opened nominations for Treasurer.",
                "Mayor, Biggs, nominated Mayor, Lodi.",
                "Mayor, Colusa, seconded the nomination of Mayor, Lodi.",
                "Mayor, Lodi, accepted the nomination.",
                "Mayor, Biggs, nominated Mayor, Davis.",
                "Mayor, Colusa, seconded the nomination of Mayor, Davis.",
                "Mayor, Davis, accepted the nomination.",
                "The chair closed nominations.",
                "Vote for Treasurer: Mayor, Lodi. Failed 3–4 by show of hands.",
                "Vote for Treasurer: Mayor, Davis. Carried 4–3 by show of hands. Mayor, Davis, was elected Treasurer.",
            ],
            room.Minutes.SkipWhile(text => text != "1. Election of officers").Skip(1).TakeWhile(text => text != "Adjournment"));
        Assert.Equal([new Candidacy(new(Loser), AsTreasurer)], room.Group.Defeats);
    }

    [Fact]
    public void A_nomination_a_second_and_an_acceptance_that_others_entered_are_in_their_members_statements()
    {
        var room = new ElectionMeeting().Nominating(AsTreasurer, Loser);

        Assert.Equal(["Nominated Mayor, Lodi, for Treasurer, on Election of officers."], Statement(room, "biggs"));
        Assert.Equal(["Seconded the nomination of Mayor, Lodi, on Election of officers."], Statement(room, "colusa"));
        Assert.Equal(["Accepted the nomination for Treasurer, on Election of officers."], Statement(room, Loser));
        Assert.Contains(room.Hub.Notices, tell => tell.Notice.Type == ElectionNotices.InYourName && Reaches(tell.To, Loser));
    }

    [Fact]
    public void Members_nominate_second_accept_and_vote_on_their_own_devices()
    {
        var room = new ElectionMeeting().Nominating(AsTreasurer);
        room.Do("biggs", new Nominate(new("biggs"), new(Winner)));
        Assert.Equal(FloorElectionRefusals.OwnSecond, room.Try("biggs", new SecondNomination(new(Winner), new("biggs"))));
        room.Do("chico", new SecondNomination(new(Winner), new("chico")));
        Assert.Equal(MeetingRefusals.NotYourSeat, room.Try("chico", new AnswerNomination(new(Winner), true)));
        room.Do(Winner, new AnswerNomination(new(Winner), true));
        Assert.Equal(FloorElectionRefusals.OwnAnswer, room.Try(Clerk, new AnswerNomination(new(Winner), false)));

        Assert.Null(room.Open(VoteMethod.RollCall));
        foreach (var who in Holders)
            room.Do(who, new Cast(1, new(who), Choice.Yes, Wording: 1));
        room.Do(Chair, new CloseVote(1));

        Assert.Equal(Winner, room.Seated);
        Assert.All(Holders, who => Assert.Empty(Statement(room, who)));
    }

    [Fact]
    public void What_would_make_a_false_or_unfair_record_is_refused()
    {
        var room = LodiAndDavis();

        Assert.Equal(FloorElectionRefusals.NotEligible, room.Try(Clerk, new Nominate(new("biggs"), new("arcata"))));
        Assert.Equal(FloorElectionRefusals.NominatedAlready("Mayor, Lodi"), room.Try(Clerk, new Nominate(new("chico"), new(Loser))));
        Assert.Equal(FloorElectionRefusals.NotNominated, room.Try(Clerk, new AnswerNomination(new("chico"), true)));
        Assert.Equal(FloorElectionRefusals.SecondedAlready, room.Try(Clerk, new SecondNomination(new(Loser), new("chico"))));
        Assert.Equal(FloorElectionRefusals.NotNext, room.Try(Chair, new PutCandidate(new(Winner))));
        Assert.Equal("OnACandidate", room.Open(VoteMethod.UnanimousConsent)?.Code);
        Assert.Equal("OnACandidate", room.Try("chico", new MakeMotion(new("chico"), MotionKind.Amend, new(null, "", "Elect me")))?.Code);
        Assert.Equal(FloorElectionRefusals.BeingVotedOn, room.Try(Loser, new AnswerNomination(new(Loser), false)));
        room.Hands(3, 4);
        Assert.Equal(FloorElectionRefusals.NeedsTwoToVoid, room.Try(Chair, new VoidVote(1, "I lost")));
        room.Do(Clerk, new AnswerNomination(new(Loser), false));
        Assert.Equal(FloorElectionRefusals.NominationsClosed, room.Try(Clerk, new AnswerNomination(new(Loser), true)));
    }

    [Fact]
    public void An_election_needs_an_office_and_an_item_of_its_own()
    {
        var room = new ElectionMeeting();
        Assert.Equal("NoItem", room.Try(Chair, new OpenNominations(AsTreasurer))?.Code);
        room.Do(Chair, new CallItem(1));

        Assert.Equal(FloorElectionRefusals.BadOffice, room.Try(Chair, new OpenNominations(new(" ", Role.Member))));
        Assert.Equal(FloorElectionRefusals.BadOffice, room.Try(Chair, new OpenNominations(new("Clerk", Role.Clerk))));
        Assert.Equal(FloorElectionRefusals.NoElection, room.Try(Chair, new PutCandidate(new(Loser))));
        room.Plan(Treasurer, Loser);
        Assert.Equal(ElectionRefusals.AnotherElection, room.Try(Chair, new OpenNominations(AsTreasurer)));
    }

    [Fact]
    public void A_chair_who_is_a_candidate_votes_but_has_someone_else_preside()
    {
        var room = new ElectionMeeting().Nominating(AsChair, Chair, Winner);
        room.Do(Vice, new Leave(new(Vice)));

        Assert.Equal(FloorElectionRefusals.OwnElection, room.Try(Chair, new PutCandidate(new(Chair))));
        Assert.Equal(FloorElectionRefusals.OwnElection, room.Try(Chair, new AnswerNomination(new(Winner), false)));
        room.Do(Chair, new NameProTem(new("chico")));
        Assert.Null(room.Open(VoteMethod.RollCall, by: "chico"));
        room.Do(Chair, new Cast(1, new(Chair), Choice.Yes, Wording: 1));
        Assert.Equal(FloorElectionRefusals.OwnElection, room.Try(Chair, new EnterBallot(1, new(Loser), Choice.Yes, 1, Replaces: false)));
        Assert.Equal(FloorElectionRefusals.OwnElection, room.Try(Chair, new VoidVote(1, "It looks bad")));
    }

    [Fact]
    public void Whoever_ran_a_vote_cannot_stand_afterward()
    {
        var room = new ElectionMeeting().Nominating(AsTreasurer, Loser);
        Assert.Null(room.Open(VoteMethod.HandCount, by: Chair) ?? room.Close(3, 4, by: Chair));
        room.Do(Chair, new OpenNominations(AsTreasurer));

        Assert.Equal(FloorElectionRefusals.HasRunIt, room.Try(Vice, new Nominate(new(Vice), new(Chair))));
    }

    [Fact]
    public void A_later_vote_waits_ten_minutes_for_a_voter_whom_an_officer_marked_as_gone_and_tells_her()
    {
        var room = LodiAndDavis().Hands(3, 4);
        room.Do(Chair, new Leave(new("chico")));
        room.Do("biggs", new Leave(new("biggs")));
        Assert.Null(room.Open(VoteMethod.HandCount));

        Assert.Equal(FloorElectionRefusals.WaitsForVoters(room.View.Session!.Vote!.Opened.AddMinutes(10)), room.Close(2, 3));
        Assert.Equal(["chico"], Holders.Where(who => room.Hub.Notices.Any(
            tell => tell.Notice.Type == ElectionNotices.Repeated && Reaches(tell.To, who))));
        room.Wait(TimeSpan.FromMinutes(SecondVoteRules.LeastMinutes));
        Assert.Null(room.Close(2, 3));
        room.Hands(3, 2);
    }

    [Fact]
    public void A_second_vote_on_a_candidate_is_counted_and_counts_everyone()
    {
        var room = LodiAndDavis().Hands(3, 3).Hands(3, 3);

        Assert.Equal("OnACandidate", room.Open(VoteMethod.Voice)?.Code);
        Assert.Null(room.Open(VoteMethod.HandCount));
        Assert.Equal(FloorElectionRefusals.CountEveryone(room.View.Session!.Vote!.Opened.AddMinutes(10)), room.Close(3, 2));
        Assert.Null(room.Close(3, 2, abstain: 2));
    }

    [Fact]
    public void Someone_who_lost_is_elected_later_only_if_most_members_vote()
    {
        var room = LodiAndDavis().Hands(3, 4).Hands(4, 3);
        room.Do(Chair, new HandOverOffices());
        room.Do(Chair, new OpenNominations(AsTreasurer));
        Assert.Null(room.Open(VoteMethod.HandCount));
        room.Wait(TimeSpan.FromMinutes(SecondVoteRules.LeastMinutes));

        Assert.Equal(FloorElectionRefusals.NeedsFullVote, room.Close(2, 0));
        Assert.Null(room.Close(3, 1));
        Assert.Equal(Loser, room.Group.Officers.Single().Member.Value);
    }

    [Fact]
    public void Hands_never_replace_ballots_and_ballots_after_hands_are_a_second_vote()
    {
        var room = LodiAndDavis().Hands(3, 4).Hands(4, 3);
        room.Do(Chair, new Leave(new("chico")));
        room.Plan(Treasurer, Loser);
        Assert.Equal(ElectionRefusals.JustVotedOn, room.Try(Chair, new ElectionCommand.Acclaim([1])));
        room.Do(Chair, room.Opening());
        foreach (var who in Holders)
            room.Do(who, room.BallotFor(Loser));
        room.Do(Chair, new ElectionCommand.Close(1));
        room.Do(Chair, new ElectionCommand.Declare(1));

        Assert.Equal(Loser, room.Seated);
        Assert.Equal(FloorElectionRefusals.WasByBallot, room.Try(Chair, new OpenNominations(AsTreasurer)));
    }

    [Fact]
    public void A_check_in_cannot_be_taken_out_as_a_slip_once_hands_were_counted()
    {
        var room = LodiAndDavis();
        var neverCame = new Leave(new("chico")) { WasMistaken = true };

        Assert.Equal(MeetingRefusals.WasCounted, room.Hands(3, 4).Try(Clerk, neverCame));
        Assert.Null(LodiAndDavis().Try(Clerk, neverCame));
    }

    [Fact]
    public void Attendance_cannot_be_corrected_to_fewer_members_than_hands()
    {
        var room = LodiAndDavis().Hands(4, 3);

        Assert.Equal(CorrectionRefusals.TooManyHands(1), room.Correct(new RecordCorrection.Absent(new("chico"))));
        Assert.Null(room.Correct(new RecordCorrection.Hands(1, 4, 2, 0)) ?? room.Correct(new RecordCorrection.Absent(new("chico"))));
    }

    [Fact]
    public void A_candidate_neither_proposes_nor_confirms_a_correction_of_her_election_but_can_dispute_her_entry()
    {
        var room = new ElectionMeeting().Nominating(AsTreasurer, Vice).Hands(3, 4);
        var wins = new RecordCorrection.Hands(1, 4, 3, 0);

        Assert.Equal(FloorElectionRefusals.CorrectsOwnElection, room.Correct(wins, proposer: Vice));
        Assert.Equal(FloorElectionRefusals.CorrectsOwnElection, room.Correct(wins, confirmer: Vice));
        room.Do(Vice, new DisputeEntry(room.View.StatementOf(new(Vice)).Single().Key, MemberSays.NeverHappened, null));
        Assert.IsType<RecordCorrection.NotRight>(room.View.Disputes.Single().Proposal.Fact);
        Assert.Null(room.Correct(
            new RecordCorrection.Time(room.LineOf<MeetingEvent.CalledToOrder>(), room.View.Plan!.Starts.AddHours(-1)), Vice));
    }

    [Fact]
    public void New_officers_take_over_at_the_adjournment_and_the_secretary_who_was_succeeded_finishes_the_minutes()
    {
        var room = new ElectionMeeting(secretary: "chico").Nominating(new("Secretary", Role.Member), Winner).Hands(7, 0);
        room.Nominating(AsChair, Loser).Hands(7, 0);
        Assert.Equal(("chico", Chair), (room.Group.Secretary?.Value, room.Holder(Role.Chair)));

        room.Do("chico", new Adjourn());

        Assert.Equal((Winner, Loser), (room.Group.Secretary?.Value, room.Holder(Role.Chair)));
        room.Do("chico", new AddParagraph(room.LineOf<MeetingEvent.Adjourned>(), 0, "The members thanked the officers."));
        Assert.DoesNotContain(room.Minutes, text => text.Contains("officers changed", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Without_an_adjournment_they_take_over_when_the_chair_hands_over_or_at_midnight(bool handsOver)
    {
        var room = new ElectionMeeting().Nominating(AsChair, Loser).Hands(7, 0)
            .Nominating(new("Vice Chair", Role.ViceChair), Winner).Hands(7, 0);
        var midnight = California.At(California.Day(room.Hub.Now).AddDays(1), TimeOnly.MinValue);
        room.Hub.WaitUntil(midnight.AddMinutes(-1));
        Assert.Equal(Chair, room.Holder(Role.Chair));

        if (handsOver)
            room.Do(Chair, new HandOverOffices());
        else
            room.Hub.WaitUntil(midnight);

        Assert.Equal((Loser, Winner), (room.Holder(Role.Chair), room.Holder(Role.ViceChair)));
        Assert.Single(room.Minutes, text => text.Contains(" officers ", StringComparison.Ordinal));
        room.Do(Chair, new Adjourn());
    }

    [Fact]
    public void A_mistyped_result_that_is_corrected_after_the_adjournment_puts_the_former_officers_back()
    {
        var room = new ElectionMeeting().Nominating(AsChair, Vice).Hands(4, 3);
        room.Do(Chair, new Adjourn());
        Assert.Equal((Vice, null), (room.Holder(Role.Chair), room.Holder(Role.ViceChair)));

        Assert.Null(room.Correct(new RecordCorrection.Hands(1, 3, 4, 0)));

        Assert.Equal((Chair, Vice), (room.Holder(Role.Chair), room.Holder(Role.ViceChair)));
        Assert.Empty(room.Group.Officers);
        Assert.Equal([new Candidacy(new(Vice), AsChair)], room.Group.Defeats);
    }

    [Fact]
    public void An_election_by_ballot_in_a_meeting_has_each_round_in_the_minutes_once_and_its_winner_waits_for_the_adjournment()
    {
        var room = new ElectionMeeting();
        room.Plan(Treasurer with { Method = ElectionMethod.Majority }, Loser, Winner, "chico");
        Vote(Loser, Loser, Loser, Winner, Winner, "chico", "chico");
        Vote(Loser, Loser, Loser, Winner, Winner, Winner, Winner);
        Assert.Empty(room.Group.Officers);
        room.Do(Chair, new Adjourn());

        Assert.Equal(["Officers elected", "Treasurer. Mayor, Davis."], room.Minutes.Take(2));
        Assert.Equal(2, string.Concat(room.Minutes).Split("Treasurer, round 1.").Length);
        Assert.Equal(Winner, room.Group.Officers.Single().Member.Value);

        void Vote(params string[] choices)
        {
            room.Do(Chair, room.Opening());
            foreach (var (who, choice) in Holders.Zip(choices))
                room.Do(who, room.BallotFor(choice));
            room.Do(Chair, new ElectionCommand.Close(room.Election.Rounds.Length));
            room.Do(Chair, new ElectionCommand.Declare(room.Election.Rounds.Length));
        }
    }

    [Fact]
    public void A_ranked_result_leads_with_the_count_that_decided_it()
    {
        var room = new ElectionMeeting();
        room.Plan(Treasurer with { Method = ElectionMethod.InstantRunoff, Meeting = null }, Loser, Winner, "chico");
        room.Do(Chair, new ElectionCommand.Open(1, null, []));
        int[][] ranks = [[1], [1], [1], [2], [2], [2, 1], [3, 2]];
        foreach (var (who, marks) in Holders.Zip(ranks))
            room.Do(who, new ElectionCommand.Cast(1, [[.. marks]], null));
        room.Do(Chair, new ElectionCommand.Close(1));
        room.Do(Chair, new ElectionCommand.Declare(1));

        Assert.Equal(
            "Treasurer, round 1. Ballots: 7. Deciding count, stage 2: Mayor, Davis 4; Mayor, Lodi 3. "
            + "First choices: Mayor, Lodi 3; Mayor, Davis 3; Mayor, Chico 1. Elected: Mayor, Davis.",
            room.Election.Report);
    }

    [Fact]
    public void An_election_that_an_older_hub_took_by_hands_in_its_own_stream_still_reads_whole_and_can_be_declared()
    {
        var by = Byline.Of(PersonOf(Clerk).Profile, Caucus);
        ElectionEvent[] stored =
        [
            new ElectionEvent.Planned(Treasurer, "Caucus", by),
            new ElectionEvent.Nominated(1, 0, new(Winner), "Mayor, Davis", false, by) { OnFloor = true },
            new ElectionEvent.NominatorEntered(1, new("biggs"), "Mayor, Biggs", by),
            new ElectionEvent.SeconderEntered(1, null, "", by),
            new ElectionEvent.AcceptanceEntered(1, true, by),
            new ElectionEvent.Nominated(2, 0, new(Loser), "Mayor, Lodi", false, by) { OnFloor = true },
            new ElectionEvent.NominationRemoved(2, by),
            new ElectionEvent.Opened(1, null, [Chair, Vice], [new(0, 1, ElectionMethod.Plurality, [1])], by) { OnFloor = true },
            new ElectionEvent.FloorCounted(1, FloorMethod.Hands, null, by),
            new ElectionEvent.Closed(1, [[new([1], 1)]]),
            new ElectionEvent.CountTakenBack(1, by),
            new ElectionEvent.AnswerEntered(1, Chair, new(Chair), "Mayor, Ojai", 1, by),
            new ElectionEvent.FloorCounted(1, FloorMethod.RollCall, null, by),
            new ElectionEvent.Closed(1, [[new([1], 1)]]),
        ];

        var (election, leftOpen) = (After(stored), After(stored[..8]));
        static Election After(ElectionEvent[] events) => events.Aggregate(Election.Unplanned, (state, happened) =>
            Election.Fold(state, new(new ElectionId("old").Stream, 1, 1, default, 0, PersonOf(Clerk).NameInLog, By.Start, happened)));

        Assert.Equal("Nominated by Mayor, Biggs. No second. The nominee accepted.", FloorWords.Of(election.Nominees[0]));
        Assert.Equal(
            "Roll call in round 1, spoken, and entered by Committee Clerk. For Mayor, Davis: Mayor, Ojai. Did not answer: 1.",
            FloorWords.RollCallOf(election, election.Rounds[0]));
        Assert.Null(ResultRules.Validate(election, election.Rounds[0]));
        Assert.Single(election.Corrections);
        var ballot = new ElectionCommand.Cast(1, [[1]], null);
        KnownFact[] facts = [new(Caucus.Stream, 1, new ElectionMeeting().Group)];
        Assert.Equal(ElectionRefusals.TakenInTheRoom,
            ElectionDecider.Decide(leftOpen, ballot, new(PersonOf(Chair), By.Start, [.. facts])).Refusal);
    }

    private static ElectionMeeting LodiAndDavis() => new ElectionMeeting().Nominating(AsTreasurer, Loser, Winner);

    private static IEnumerable<string> Statement(ElectionMeeting room, string who) =>
        room.View.StatementOf(new(who)).Select(entry => entry.Words);
}
