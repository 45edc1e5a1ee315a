using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Ana voted Yes and Ben No in vote 1, which the chair voided while its tally was hidden.</summary>
public sealed class VoidedHiddenVoteTests
{
    [Theory]
    [InlineData(TallyPolicy.AfterClose)]
    [InlineData(TallyPolicy.AfterOwnVote)]
    public void Whatever_the_meeting_does_next_each_member_sees_only_her_own_ballot(TallyPolicy policy)
    {
        var voided = Voided(policy);
        var again = voided.Do(Chair, new OpenVote(1, VoteMethod.RollCall)).Do(Cal, Votes(Cal, Choice.No, vote: 2));
        var closed = Closed(again);
        var withdrawn = voided.Do(Chair, new WithdrawMotion(1));
        var adjourned = closed.Do(Chair, new FinishItem()).Do(Chair, new Adjourn());

        Assert.All([voided, again, again.Do(Chair, new VoidVote(2, "Again")), closed, withdrawn, adjourned], ShowsNoBallotOfVote1);
    }

    [Fact]
    public void The_second_vote_and_all_that_follows_are_shown_and_can_be_corrected()
    {
        var closed = Closed(Voided().Do(Chair, new OpenVote(1, VoteMethod.RollCall)).Do(Cal, Votes(Cal, Choice.No, vote: 2)));

        var seen = MeetingVisibility.For(Viewer(Follower), closed.View())!;

        Assert.Equal((false, 5, 5),
            (seen.IsTallyHidden, seen.Session!.Results[1].Vote.Ballots.Count, seen.Record.Count(line => line.IsTally)));
        Assert.Equal(2, closed.Log.Count(recorded => MeetingVisibility.For(Viewer(Follower), closed.View(), recorded) is null));
        Assert.Equal(closed.View().State.Journal.Steps.Count, seen.State.Journal.Steps.Count);
    }

    [Fact]
    public void A_correction_that_moves_the_ballots_to_another_member_does_not_repeat_them()
    {
        var roll = RollOf(EqGroup with { Rules = EqGroup.Rules with { Tally = TallyPolicy.AfterClose } });
        var voided = new[] { Chair, ViceChair, Ana, Ben }.Aggregate(roll, (now, one) => now.Do(Clerk, Arrives(one)))
            .Do(Chair, new CallToOrder()).Do(Chair, new CallItem(4))
            .Do(Clerk, Moves(Ana, MotionKind.Main, SupportIt) with { SecondedBy = ViceChair.Member })
            .Do(Chair, new OpenVote(1, VoteMethod.RollCall)).Do(Clerk, Votes(Ben, Choice.No)).Do(Chair, new VoidVote(1, "Miscalled"));

        var corrected = RecordCorrectionTests.Corrected(voided, new RecordCorrection.OtherMember(Ben.Member, Cal.Member));

        Assert.Contains(corrected.Log, recorded => RepeatsABallot(recorded.Event));
        var told = corrected.Log.Select(recorded => MeetingVisibility.For(Viewer(Follower), corrected.View(), recorded)?.Event).ToList();
        Assert.Contains(told, happened => happened is MeetingEvent.RecordCorrected);
        Assert.DoesNotContain(told, RepeatsABallot);
        ShowsOnly(MeetingVisibility.For(Viewer(Follower), corrected.View())!);

        static CheckIn Arrives(Actor.Person member) => new(member.Member, member.Member, false);
    }

    [Fact]
    public void A_void_that_is_undone_hides_nothing_once_the_vote_closes()
    {
        var voided = Voided();

        var closed = voided.Do(Chair, new Undo(voided.Log[^1].Version))
            .AllVote(1, 1, (Chair, Choice.No), (ViceChair, Choice.No), (Cal, Choice.No)).Do(Chair, new CloseVote(1));

        Assert.Equal(5, MeetingVisibility.For(Viewer(Follower), closed.View())!.Record.Count(line => line.IsTally));
        Assert.All(closed.Log, recorded => Assert.NotNull(MeetingVisibility.For(Viewer(Follower), closed.View(), recorded)));
    }

    [Fact]
    public void Ballots_that_everyone_saw_live_stay_on_record() =>
        Assert.Equal(2, MeetingVisibility.For(Viewer(Follower), Voided(TallyPolicy.Live).View())!.Session!.Results[0].Vote.Ballots.Count);

    private static FakeMeeting Voided(TallyPolicy policy = TallyPolicy.AfterClose) =>
        MeetingVisibilityTests.Under(policy).Do(Chair, new VoidVote(1, "Miscalled"));

    private static FakeMeeting Closed(FakeMeeting again) => again
        .AllVote(2, 1, (Chair, Choice.No), (ViceChair, Choice.No), (Ana, Choice.No), (Ben, Choice.No)).Do(Chair, new CloseVote(2));

    private static bool RepeatsABallot(MeetingEvent? happened) => happened is MeetingEvent.RecordCorrected e
        && e.Changes.SelectMany(change => change.Steps).Any(step => step.Event is MeetingEvent.Voted);

    private static void ShowsNoBallotOfVote1(FakeMeeting meeting)
    {
        var view = meeting.View();
        foreach (var audience in Enum.GetValues<MeetingAudience>())
            ShowsOnly(MeetingVisibility.For(audience, view));
        ShowsOnly(MeetingVisibility.For(new Actor.Program("ledger"), view));
        foreach (var person in Everyone)
        {
            ShowsOnly(MeetingVisibility.For(Viewer(person), view)!, person == Ana || person == Ben ? [person.Member.Value] : []);
            var told = meeting.Log.Select(recorded => MeetingVisibility.For(Viewer(person), view, recorded)?.Event);
            Assert.DoesNotContain(told, happened => happened is MeetingEvent.Voted { Vote: 1 });
        }
    }

    private static void ShowsOnly(MeetingView seen, params string[] own)
    {
        Assert.Empty(seen.Session!.Results[0].Vote.Ballots);
        Assert.Equal(own, seen.Ballots.GetValueOrDefault(1)?.Keys ?? [], StringComparer.Ordinal);
        Assert.DoesNotContain(seen.Record, line => line is { IsTally: true, Vote: 1 });
    }
}
