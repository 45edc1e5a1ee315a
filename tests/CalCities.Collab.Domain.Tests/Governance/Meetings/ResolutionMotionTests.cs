using CalCities.Collab.Conferences;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A bylaws amendment comes before five members after their agenda was posted. It is item 2, after its notice.</summary>
public sealed class ResolutionMotionTests
{
    private static readonly ResolutionText Roads = new(new("annual"), 1, SomeConference.Text, LineChanges.None, Fraction.TwoThirds, false);
    private static readonly ItemText Listed = Item(ItemKind.Action, "Resolution 1: Roads") with { Resolution = Roads };
    private static readonly LineChanges Ninety = SomeConference.Amended((3, "RESOLVED, to ask within 90 days.\nRESOLVED, to report."));
    private static readonly FakeMeeting InCommittee = Before(Eq).Do(Chair, new MeetingCommand.CallItem(2));

    [Fact]
    public void A_posted_notice_covers_resolutions_that_come_later_and_only_the_hub_adds_one()
    {
        Assert.Equal([1, 2], InCommittee.Plan().Posted);
        Assert.DoesNotContain(6, Posted.Do(By.Rule, new MeetingCommand.AddItem(Listed) { Source = "r" }).Plan().Posted);
        Assert.Null(Scheduled.Do(Clerk, new MeetingCommand.AddItem(Listed)).Plan().Items[0].Text.Resolution);
        Before(Eq).When(new MeetingCommand.ChangeItem(2, Listed with { Kind = ItemKind.Consent }), Clerk)
            .ThenRefused(AgendaRefusals.ResolutionIsForAction);
    }

    [Fact]
    public void The_rules_write_the_words_and_check_every_changed_line()
    {
        var effect = new ResolutionMotion(Verdict.Approve, new([new(3, "x", " Ask. ")]), Fraction.All);
        var forged = new MotionWords(null, "", "Have lunch") { Resolution = effect };
        Assert.Equal(Roads.Words(Eq, Verdict.Approve, SomeConference.Amended((3, "Ask."))),
            InCommittee.WithMotion(Moves(Ana, MotionKind.Main, forged)).Now().Top!.Words);
        Assert.Equal(ResolutionMotionRules.NoResolution, OnSb54.RefusalOf(Ana, Moves(Ana, MotionKind.Main, forged)));
        Assert.Equal(ResolutionMotionRules.NoResolution, InCommittee.RefusalOf(Ana, Move(Verdict.NotGermane)));
        Assert.Equal(ResolutionMotionRules.BadChange, InCommittee.RefusalOf(Ana, Move(Verdict.Approve, new([new(4, "", "More")]))));
        Assert.Equal(ResolutionMotionRules.AllStruck,
            InCommittee.RefusalOf(Ana, Move(Verdict.Approve, SomeConference.Amended((1, ""), (2, ""), (3, "")))));
    }

    [Fact]
    public void Line_numbers_hold_when_lines_are_struck_and_clauses_added()
    {
        var changes = Ninety.Then(SomeConference.Amended((1, "")));
        Assert.Equal(["2", "3", "3a"], changes.Apply(Roads.Text).Select(line => line.Label));
        Assert.Equal("to strike line 1", AmendmentWords.Of(changes.Since(Ninety)));
        Assert.Equal("to restore line 1 as “WHEREAS, roads wear out; and”", AmendmentWords.Of(Ninety.Since(changes)));
        Assert.Equal("to strike “60” and insert “90” on line 3",
            AmendmentWords.Of(SomeConference.Amended((3, "RESOLVED, to ask within 90 days.")).Lines));
    }

    [Fact]
    public void The_conference_hears_of_the_motion_as_amended_and_of_its_voiding()
    {
        var amendment = InCommittee.WithMotion(Move(Verdict.Approve))
            .WithMotion(Move(Verdict.Approve, Ninety) with { Kind = MotionKind.Amend }).VotedBy(Choice.Yes);
        Assert.Empty(News(amendment));
        var adopted = amendment.After.VotedBy(Choice.Yes);
        Assert.Equal([new(Verdict.Approve, Ninety, null, "5–0")], News(adopted));
        Assert.Equal("The committee approves Resolution 1 as amended.", adopted.After.Meaning());
        Assert.Equal("DecidedAlready", adopted.After.RefusalOf(Ana, Move(Verdict.Disapprove))?.Code);
        Assert.Equal([null], News(adopted.After.When(new MeetingCommand.VoidVote(2, "A mistake"), Chair)));
    }

    [Fact]
    public void A_failed_motion_to_approve_is_a_result_and_without_any_result_it_returns_to_the_docket()
    {
        Assert.Equal([new(null, LineChanges.None, null, "0–5")], News(InCommittee.WithMotion(Move(Verdict.Approve)).VotedBy(Choice.No)));
        var undecided = InCommittee.WithMotion(Move(Verdict.Disapprove)).VotedBy(Choice.No);
        Assert.Empty(News(undecided));
        var ended = undecided.After.Do(Chair, new MeetingCommand.FinishItem()).When(new MeetingCommand.Adjourn(), Chair);
        Assert.Equal([2], ended.Decision.Events.OfType<MeetingEvent.Adjourned>().Single().Unfinished!.Value.Select(item => item.Item));
    }

    [Fact]
    public void Nobody_takes_a_resolution_off_an_agenda_or_a_docket_by_hand()
    {
        var docket = new FakeAggregate<DocketDecider, DocketView, DocketCommand, DocketEvent>(DocketId.Of(Eq).Stream)
            .When(new DocketCommand.Enter("r", Listed), By.Rule).After;

        Before(Eq).When(new MeetingCommand.RemoveItem(2), Clerk).ThenRefused(AgendaRefusals.ResolutionStays);
        docket.When(new DocketCommand.Strike(1), Chair).ThenRefused(DocketRefusals.AwaitsAction);
    }

    [Theory]
    [InlineData("eq", GroupKind.PolicyCommittee, true)]
    [InlineData("eq", GroupKind.ResolutionsCommittee, false)]
    [InlineData("eq", GroupKind.GeneralAssembly, false)]
    [InlineData("general-assembly", GroupKind.ResolutionsCommittee, true)]
    public void Only_the_Assembly_refers_a_resolution_to_a_body_of_the_conference(string from, GroupKind to, bool isAllowed)
    {
        var other = new GroupId("other");
        var moved = Before(new(from)).Knowing(other.Stream, new GroupFact("Other", to))
            .Do(ChairOf(new(from)), new MeetingCommand.CallItem(2)).WithMotion(Move(Verdict.Approve));

        var refusal = moved.RefusalOf(Clerk, Moves(Ana, MotionKind.Refer, new(null, "", "")) with { RefersTo = other });

        Assert.Equal(isAllowed ? null : ResolutionMotionRules.GoesThereItself, refusal);
    }

    [Fact]
    public void What_the_Assembly_has_referred_can_be_referred_back_to_it()
    {
        var chair = ChairOf(GroupId.Assembly);
        var sent = Before(GroupId.Assembly).Knowing(Eq.Stream, EqGroup).Do(chair, new MeetingCommand.CallItem(2))
            .WithMotion(Move(Verdict.Approve)).WithMotion(Moves(Ana, MotionKind.Refer, new(null, "", "")) with { RefersTo = Eq })
            .Do(chair, new MeetingCommand.OpenVote(2, VoteMethod.HandCount)).Do(chair, new MeetingCommand.EnterHands(1, 5, 0, 0))
            .When(new MeetingCommand.CloseVote(1), chair).Decision.Events.OfType<MeetingEvent.ItemSent>();

        Assert.True(Assert.Single(sent).Item.Text.Resolution!.MayBeReferred(Eq, GroupKind.GeneralAssembly));
    }

    [Fact]
    public void A_recalled_resolution_leaves_the_agenda_unless_the_body_has_begun_on_it()
    {
        var recall = new MeetingCommand.ReviseItem("r", Listed with { Resolution = null });
        Before(Eq).When(recall, By.Rule).ThenRecorded(new MeetingEvent.ItemRemoved(2));
        InCommittee.WithMotion(Move(Verdict.Approve)).When(recall, By.Rule).ThenNothing();
    }

    [Theory]
    [InlineData("eq", 3, VoteOutcome.Adopted)]
    [InlineData("general-assembly", 3, VoteOutcome.Rejected)]
    [InlineData("general-assembly", 4, VoteOutcome.Adopted)]
    public void A_bylaws_amendment_needs_two_thirds_in_the_Assembly_whatever_the_chair_states(string body, int yes, VoteOutcome expected)
    {
        var (chair, isAssembly) = (ChairOf(new(body)), body == GroupId.Assembly.Value);
        var moved = Before(new(body)).Do(chair, new MeetingCommand.CallItem(2)).WithMotion(Move(Verdict.Approve, Ninety));
        var open = new MeetingCommand.OpenVote(1, VoteMethod.HandCount);
        Assert.Equal(isAssembly ? MeetingRefusals.NeedsLess : null, moved.RefusalOf(chair, open with { Needs = Threshold.Majority }));
        var closed = moved.Do(chair, open).Do(chair, new MeetingCommand.EnterHands(1, yes, 5 - yes, 0))
            .Do(chair, new MeetingCommand.CloseVote(1));
        Assert.Equal(expected, closed.Now().Results[0].Why!.Outcome);
    }

    [Fact]
    public void A_bylaws_amendment_that_fails_with_a_majority_says_what_it_needed_and_by_which_rule()
    {
        var chair = ChairOf(GroupId.Assembly);
        var closed = Before(GroupId.Assembly).Do(chair, new MeetingCommand.CallItem(2)).WithMotion(Move(Verdict.Approve))
            .Do(chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount) { Needs = Threshold.TwoThirds })
            .Do(chair, new MeetingCommand.EnterHands(1, 3, 2, 0)).When(new MeetingCommand.CloseVote(1), chair);
        Assert.Equal("3–2, with 4 needed", Assert.Single(News(closed))!.Votes);
        Assert.Equal("the rule for amending the bylaws", closed.After.Now().Results[0].Vote.Rule.Cite);
    }

    [Theory]
    [InlineData("Ask.", "Ask.\nReport back.", "to add “Report back” as line 2a")]
    [InlineData("Ask now.\nReport back.", "Ask later.", "to strike “now” and insert “later” on line 2; to strike line 2a")]
    public void An_added_clause_is_stated_under_its_own_number(string was, string now, string stated) =>
        Assert.Equal(stated, AmendmentWords.Of([new LineChange(2, was, now)]));

    private static IEnumerable<ResolutionResult?> News(FakeMeeting.Decided decided) =>
        decided.Decision.Events.OfType<MeetingEvent.ResolutionDecided>().Select(news => news.Result);

    private static MeetingCommand.MakeMotion Move(Verdict verdict, LineChanges? changes = null) =>
        Moves(Ana, MotionKind.Main, new MotionWords(null, "", "") { Resolution = new(verdict, changes ?? LineChanges.None, null) });

    private static Actor.Person ChairOf(GroupId body) =>
        Chair with { Profile = Chair.Profile with { Seats = [new(body, Members.Role.Chair)] } };

    private static FakeMeeting Before(GroupId body)
    {
        var source = ResolutionText.NoticeOf(Roads.Conference);
        var notice = new MeetingCommand.AddItem(Item(ItemKind.Informational, "Resolutions")) { Source = source };
        var open = Nothing.Knowing(body.Stream, EqGroup).Do(Clerk, new MeetingCommand.Schedule(body, "June meeting", false, Starts, Hall))
            .Do(By.Rule, notice).Do(Clerk, new MeetingCommand.PostAgenda())
            .Do(By.Rule, new MeetingCommand.AddItem(Listed) { Source = "r" }).Do(Clerk, new MeetingCommand.OpenRoll(body));
        return Seated.Aggregate(open, (meeting, one) => meeting.Do(Clerk, new MeetingCommand.CheckIn(one.Member, one.Member, false)))
            .Do(ChairOf(body), new MeetingCommand.CallToOrder());
    }
}
