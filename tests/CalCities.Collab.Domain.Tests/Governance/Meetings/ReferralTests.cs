using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeDocket = FakeAggregate<DocketDecider, DocketView, DocketCommand, DocketEvent>;
using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Motions to refer and to postpone: the item arrives where the body sent it, and comes back if that vote is voided.</summary>
public sealed class ReferralTests
{
    private static readonly GroupId Housing = new("hced");
    private static readonly MeetingId June = new("june"), July = new("july");
    private static readonly GroupFact HousingGroup = new("Housing", GroupKind.PolicyCommittee) { Power = GroupPower.Recommends };
    private static readonly MeetingFact JulyFact = new(Eq, "July meeting", Starts.AddDays(30), false, false, null);

    /// <summary>A motion to support SB 54 is pending.</summary>
    private static readonly FakeMeeting Pending = Debated.Knowing(Housing.Stream, HousingGroup).Knowing(July.Stream, JulyFact);

    private static readonly MeetingCommand.MakeMotion Refer =
        Moves(Cal, MotionKind.Refer, new(null, "", "to report back in May")) with { RefersTo = Housing };

    private static readonly MeetingCommand.MakeMotion Postpone =
        Moves(Cal, MotionKind.Postpone, new(null, "", "")) with { PostponesTo = July };

    private static readonly MeetingCommand.VoidVote VoidIt = new(1, "Miscounted");

    [Fact]
    public void A_referral_ends_the_item_and_takes_no_position_whatever_was_pending_or_sent_with_it()
    {
        var adopted = Pending.WithMotion(Refer with { Words = Refer.Words with { Position = Position.Support } }).VotedBy(Choice.Yes);

        Assert.Equal(["VoteClosed", "ItemSent", "ItemFinished"], adopted.Decision.Events.Select(happened => happened.GetType().Name));
        Assert.Equal(new(null, "", "Refer SB 54 to Housing, to report back in May"), adopted.After.Now().Results[0].Motion.Words);
        Assert.Equal("SB 54 is referred to Housing, and nothing is decided on it here.", adopted.After.Meaning());
        Assert.Empty(adopted.After.Now().Business.Motions);
        adopted.After.When(new MeetingCommand.CallItem(4), Chair).ThenRefused(MeetingRefusals.SentOn);
    }

    [Fact]
    public void A_referral_that_fails_leaves_the_pending_motion()
    {
        var failed = Pending.WithMotion(Refer).VotedBy(Choice.No);

        Assert.IsType<MeetingEvent.VoteClosed>(Assert.Single(failed.Decision.Events));
        Assert.Equal(SupportIt, failed.After.Now().Top!.Words);
        Assert.IsType<MeetingEvent.VoteVoided>(Assert.Single(failed.After.When(VoidIt, Chair).Decision.Events));
    }

    [Fact]
    public void A_referred_item_waits_on_the_other_docket_until_the_vote_is_voided()
    {
        var referred = Pending.WithMotion(Refer).VotedBy(Choice.Yes).After;
        var waiting = Assert.Single(DocketAfter(referred).Waiting).Item;
        Assert.Equal(
            ("Solid waste", Sb54, null,
                new Referral("Environmental Quality", "Refer SB 54 to Housing, to report back in May") { Pending = "Support" }),
            (waiting.Title, waiting.Bill, waiting.Recommends, waiting.Referral));

        var voided = referred.Do(Chair, VoidIt);
        Assert.Empty(DocketAfter(voided).Entries);
        Assert.Equal("Its ballots don’t count, so the item does not go to Housing. The motion is pending again.", voided.Meaning());
        Assert.Equal([MotionKind.Main, MotionKind.Refer], voided.Now().Business.Motions.Select(motion => motion.Kind));
        Assert.Single(DocketAfter(voided.VotedBy(Choice.Yes).After).Waiting);
    }

    [Fact]
    public void A_postponed_item_is_on_the_later_agenda_until_the_vote_is_voided()
    {
        var postponed = Pending.WithMotion(Postpone).VotedBy(Choice.Yes).After;
        Assert.Equal("SB 54 is postponed to the meeting of April 17, 2025, and nothing is decided on it today.", postponed.Meaning());
        Assert.Equal(["Solid waste"], JulyAfter(postponed));

        var voided = postponed.Do(Chair, VoidIt);
        Assert.Empty(JulyAfter(voided));
        Assert.Equal(4, voided.Now().Item);
        Assert.Equal(["Solid waste"], JulyAfter(voided.VotedBy(Choice.Yes).After));
    }

    [Fact]
    public void A_postponed_item_from_the_docket_moves_there_too_and_is_not_left_over_at_adjournment()
    {
        var called = Opened(Scheduled.Knowing(July.Stream, JulyFact)
            .Do(By.Rule, new MeetingCommand.AddItem(Item(ItemKind.Action, "Solid waste", Sb54)) { Source = "a" })
            .Do(Clerk, new MeetingCommand.OpenRoll(Eq))).Do(Chair, new MeetingCommand.CallItem(1));
        var postponed = called.WithMotion(Postpone).VotedBy(Choice.Yes).After;

        var moves = postponed.Do(Chair, VoidIt).Log.SelectMany(recorded => KeepAgendasWhenMeetingsMove.When(recorded));
        Assert.Equal(
            [new DocketCommand.MoveItem("a", July) { Item = called.Plan().Items[0].Text }, new DocketCommand.RecallItem("a", July, June)],
            moves.Select(move => move.Command).Where(command => command is DocketCommand.MoveItem or DocketCommand.RecallItem));
        Assert.Null(Assert.IsType<MeetingEvent.Adjourned>(postponed.Do(Chair, new MeetingCommand.Adjourn()).Log[^1].Event).Unfinished);
    }

    [Fact]
    public void An_item_goes_only_where_it_can_be_taken_up()
    {
        foreach (var group in new GroupId?[] { null, Eq, new("nobody"), new("no/name") })
            Pending.When(Refer with { RefersTo = group }, Cal).ThenRefused(MeetingRefusals.NoSuchBody);
        foreach (var body in new[] { HousingGroup with { HasEnded = true }, HousingGroup with { Power = GroupPower.Shares } })
            Pending.KnowingNow(Housing.Stream, body).When(Refer, Cal).ThenRefused(MeetingRefusals.NoSuchBody);
        Pending.When(Postpone with { PostponesTo = null }, Cal).ThenRefused(MeetingRefusals.NoSuchLaterMeeting);
        MeetingFact[] unfit = [JulyFact with { HasEnded = true }, JulyFact with { Group = Housing }, JulyFact with { Starts = Starts }];
        foreach (var later in unfit)
            Pending.KnowingNow(July.Stream, later).When(Postpone, Cal).ThenRefused(MeetingRefusals.NoSuchLaterMeeting);
    }

    [Fact]
    public void Its_words_cannot_be_changed_away_from_its_effect_even_by_a_ruling()
    {
        var moved = Pending.WithMotion(Refer);
        var reword = new MeetingCommand.AmendFriendly(2, new(null, "", "Refer it to the Board"));
        Assert.Equal("NotAmendable", moved.RefusalOf(Clerk, reword)?.Code);
        Assert.NotNull(moved.RefusalOf(Chair, new MeetingCommand.RuleInOrder(Move.Of(Act.OfferFriendlyAmendment), "To save time")));
    }

    [Fact]
    public void Nobody_writes_a_referral_or_hands_an_item_back_by_hand()
    {
        var forged = Item(ItemKind.Action, "Dues") with { Referral = new("Board of Directors", "Refer it") };
        Assert.Null(Scheduled.Do(Clerk, new MeetingCommand.AddItem(forged)).Plan().Items[0].Text.Referral);
        Posted.When(new MeetingCommand.HandBack(July, 1), Clerk).ThenRefused(MeetingRefusals.OnlyByTabling);
    }

    [Fact]
    public void A_committee_s_later_recommendation_replaces_its_earlier_one_whatever_the_committee_is_called()
    {
        DocketCommand.Enter Of(GroupId committee, string source, string title) =>
            new(source, Item(ItemKind.Action, title, Sb54)) { From = committee };
        DocketCommand.Enter[] entered = [Of(Eq, "a", "Of Environment"), Of(Housing, "b", "Of Environment"), Of(Eq, "c", "Of Climate")];

        Assert.Equal(["b", "c"], Docket(entered).Waiting.Select(entry => entry.Source));
    }

    private static DocketView DocketAfter(FakeMeeting meeting)
    {
        var sent = meeting.Log.SelectMany(recorded => EnterWhenReferred.When(recorded)).ToList();
        Assert.All(sent, one => Assert.Equal(DocketId.Of(Housing).Stream, one.To));
        return Docket(sent.Select(one => one.Command));
    }

    private static DocketView Docket(IEnumerable<DocketCommand> commands) =>
        commands.Aggregate(new FakeDocket(DocketId.Of(Housing).Stream), (docket, command) => docket.When(command, By.Rule).After).State;

    private static IEnumerable<string> JulyAfter(FakeMeeting june) => june.Log.SelectMany(recorded => TakeOverWhenTabled.When(recorded))
        .Aggregate(Scheduled, (july, sent) => july.Do(By.Rule, sent.Command)).Plan().Items.Select(item => item.Text.Title);
}
