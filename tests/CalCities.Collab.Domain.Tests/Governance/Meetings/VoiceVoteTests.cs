using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

public sealed class VoiceVoteTests
{
    private static readonly BodyRules ByVoice = BodyRules.OfTheLeague with { AllowsVoiceVote = true };
    private static readonly MeetingCommand.OpenVote Put = new(1, VoteMethod.Voice);
    private static readonly MeetingCommand.DeclareVoiceVote Ayes = new(1, AyesHaveIt: true), Noes = new(1, AyesHaveIt: false);
    private static readonly FakeMeeting Pending = Moved(ByVoice);
    private static readonly FakeMeeting Open = Pending.Do(Chair, Put);

    [Fact]
    public void A_body_takes_no_voice_vote_until_its_rules_allow_one()
    {
        Assert.Equal("NoVoiceVotes", Debated.RefusalOf(Chair, Put)?.Code);
        Assert.DoesNotContain("voice", Kinds.Write(BodyRules.OfTheLeague), StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData(true, ResolutionStatus.Adopted, "Adopted by voice vote.", "ayes")]
    [InlineData(false, ResolutionStatus.Rejected, "Failed by voice vote.", "noes")]
    public void What_the_chair_declares_decides_the_motion_and_nobody_is_counted_or_named_as_voting(
        bool ayesHaveIt, ResolutionStatus standing, string result, string side)
    {
        var declared = Pending.Do(Cal, new MeetingCommand.Recuse(Cal.Member, 4, "Owns a landfill")).Do(Chair, Put)
            .Do(Chair, Ayes with { AyesHaveIt = ayesHaveIt });

        var why = declared.Now().Results.Single().Why!;
        Assert.Equal(new Count(0, 0, 0, 0, 0, Recused: 1, Absent: 0, Vacant: 1), why.Count);
        Assert.Equal([SeatVote.Recused, SeatVote.Vacant], why.Portions.Select(portion => portion.Vote));
        Assert.Equal(
            [
                result, $"The chair declared that the {side} had it. Votes were not counted.", "Recused: Council Member, Colusa.",
                "A quorum was present: 4, with 4 needed.",
            ],
            why.Sentences, StringComparer.Ordinal);
        Assert.Equal(standing, Assert.IsType<MeetingEvent.Resolved>(declared.Log[^1].Event).On.Single().Standing);
        Assert.False(ItemResults.Of(declared.Now(), declared.Plan().Find(4)!).Single().Why.IsCounted);
        Assert.Null(declared.Now().Top);
    }

    [Fact]
    public void Declaring_twice_records_one_result_and_the_other_side_is_then_too_late()
    {
        Open.Do(Chair, Ayes).When(Ayes, Chair).ThenNothing();
        Open.Do(Chair, Ayes).When(Noes, Chair).ThenRefused(MeetingRefusals.NoSuchVote);
    }

    [Fact]
    public void A_wrong_declaration_is_voided_and_the_motion_is_pending_again() =>
        Assert.Equal(1, Open.Do(Chair, Noes).Do(Chair, new MeetingCommand.VoidVote(1, "Wrong button")).Now().Top?.Motion);

    [Fact]
    public void Only_whoever_presides_declares_it_or_orders_a_roll_call()
    {
        foreach (var command in new MeetingCommand[] { Ayes, new MeetingCommand.OrderRollCall(1) })
        {
            Open.When(command, ViceChair).ThenRefused(MeetingRefusals.AnotherPresides);
            Assert.All([Ana, Staff], person => Open.When(command, person).ThenRefused(MeetingRefusals.OnlyTheChairPresides));
        }
    }

    [Fact]
    public void A_voice_vote_takes_no_ballots_and_is_not_closed_like_a_count()
    {
        Assert.Equal("VoiceVote", Open.RefusalOf(Ana, Votes(Ana, Choice.Yes))?.Code);
        Open.When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(VoiceVoteRefusals.DeclareIt);
        Open.When(new MeetingCommand.AskMoreTime(1, Ana.Member), Ana).ThenRefused(MeetingRefusals.NoSuchVote);
    }

    [Fact]
    public void Any_member_or_the_chair_turns_it_into_a_roll_call_which_can_no_longer_be_declared()
    {
        var demanded = Open.When(new MeetingCommand.Object(1, Ana.Member), Ana)
            .ThenRecorded(new MeetingEvent.RollCallDemanded(1, Ana.Member));
        var ordered = Open.When(new MeetingCommand.OrderRollCall(1), Chair).ThenRecorded(new MeetingEvent.RollCallDemanded(1, null));

        Assert.Equal("Mayor, Arcata demanded a roll call", demanded.View().Record[^1].Text);
        Assert.Equal("The chair ordered a roll call", ordered.View().Record[^1].Text);
        foreach (var called in new[] { demanded, ordered })
        {
            called.When(Ayes, Chair).ThenRefused(VoiceVoteRefusals.NotByVoice);
            called.When(new MeetingCommand.OrderRollCall(1), Chair).ThenNothing();
            var closed = called.AllVote(1, 1, [.. Seated.Select(person => (person, Choice.No))]).Do(Chair, new MeetingCommand.CloseVote(1));
            Assert.Equal(5, closed.Now().Results.Single().Why!.Count.No);
        }
    }

    [Fact]
    public void What_needs_more_than_a_simple_majority_is_counted()
    {
        var question = Pending.WithMotion(Moves(Ana, MotionKind.CallTheQuestion));
        var ofThosePresent = Moved(ByVoice with { Main = Threshold.Majority with { Base = VoteBase.Present } });

        Assert.Equal("NeedsCount", question.RefusalOf(Chair, Put with { Motion = 2 })?.Code);
        Assert.Equal("NeedsCount", ofThosePresent.RefusalOf(Chair, Put)?.Code);
        Pending.When(Put with { Needs = Threshold.TwoThirds }, Chair).ThenRefused(VoiceVoteRefusals.MustBeCounted);
    }

    [Fact]
    public void With_a_remote_member_it_is_a_roll_call_where_the_rules_say_so()
    {
        MeetingCommand.CheckIn remote = new(Cal.Member, Cal.Member, IsRemote: true);

        Assert.Equal("RollCallOnly", Pending.Do(Cal, remote).RefusalOf(Chair, Put)?.Code);
        Assert.Equal("RollCallOnly", Open.Do(Cal, remote).RefusalOf(Chair, Ayes)?.Code);
        Assert.Null(Open.Do(Cal, remote).RefusalOf(Chair, new MeetingCommand.OrderRollCall(1)));
        Assert.Null(Moved(ByVoice with { RemoteMakesRollCall = false }).Do(Cal, remote).Do(Chair, Put).RefusalOf(Chair, Ayes));
    }

    [Fact]
    public void Nothing_is_declared_without_a_quorum_during_a_point_of_order_or_by_a_recused_chair()
    {
        Open.Do(Ana, new MeetingCommand.Leave(Ana.Member)).Do(Ben, new MeetingCommand.Leave(Ben.Member))
            .When(Ayes, Chair).ThenRefused(MeetingRefusals.QuorumGone);
        Assert.Equal("PointOfOrder", Open.Do(Ana, new MeetingCommand.RaisePoint(Ana.Member, "Too loud")).RefusalOf(Chair, Ayes)?.Code);
        Open.Do(Chair, new MeetingCommand.Recuse(Chair.Member, 4, "Owns a landfill"))
            .When(Ayes, Chair).ThenRefused(VoiceVoteRefusals.RecusedChair);
    }

    [Fact]
    public void A_consent_calendar_on_which_someone_stands_apart_needs_names()
    {
        var calendar = Opened(RollOf(EqGroup with { Rules = ByVoice })).Do(Chair, new MeetingCommand.CallItem(2))
            .WithMotion(Moves(Ana, MotionKind.Main));
        MeetingCommand.Except abstains = new(3, Cal.Member, Choice.Abstain);

        Assert.Equal("NeedsCount", calendar.Do(Cal, abstains).RefusalOf(Chair, Put)?.Code);
        calendar.Do(Chair, Put).When(abstains, Cal).ThenRefused(MeetingRefusals.NamesNeeded);
        calendar.Do(Chair, Put).Do(Cal, new MeetingCommand.Recuse(Cal.Member, 3, "Owns a landfill"))
            .When(Ayes, Chair).ThenRefused(MeetingRefusals.NamesNeeded);
    }

    private static FakeMeeting Moved(BodyRules rules) => Opened(RollOf(EqGroup with { Rules = rules }))
        .Do(Chair, new MeetingCommand.CallItem(4)).WithMotion(Moves(Ana, MotionKind.Main, SupportIt));
}
