using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using static CalCities.Collab.Referrals.ReferralCommand;
using static CalCities.Collab.Referrals.ReferralPast;

namespace CalCities.Collab.Referrals;

public sealed class ReferralDeciderTests
{
    [Fact]
    public void An_officer_whose_seat_is_hidden_sends_no_view_until_she_has_agreed_to_be_named()
    {
        var seated = SeatPrivacy.None.EverSeated.Add("president");
        var privacy = SeatPrivacy.None with { IsRosterPrivate = true, EverSeated = seated };

        With(privacy).When(View, President).ThenRefused(ReferralRefusals.OfficerIsHidden);
        Assert.Null(With(privacy with { NamedOfficers = seated }).When(View, President).Decision.Refusal);

        static FakeAggregate<ReferralDecider, ReferralView, ReferralCommand, ReferralEvent> With(SeatPrivacy privacy) =>
            Referred.KnowingNow(Latino.Stream, new GroupFact("Latino", GroupKind.Caucus) { Privacy = privacy });
    }

    private static readonly Ask Asking = new([Latino], Day.AddDays(10));
    private static readonly Answer Answering = new(Eq, Latino, 2, "We will ask for that.");

    [Fact]
    public void Each_act_is_for_some_people_and_the_others_hear_for_whom()
    {
        var all = Sent.Do(Outsider, ReferralPast.Comment);
        (ReferralCommand Command, Actor[] May, Refusal Otherwise)[] rows =
        [
            (new Refer(Eq), [Staff], ReferralRefusals.OnlyStaff),
            (new TakeBackReferral(Eq), [Staff], ReferralRefusals.OnlyStaff),
            (Asking, [Staff], ReferralRefusals.OnlyStaff),
            (new TakeBackRequest(Latino), [Staff], ReferralRefusals.OnlyStaff),
            (View with { Replaces = 2 }, [President, Vice], ReferralRefusals.OnlyOfficers),
            (new WithdrawView(Latino, 2), [President, Vice], ReferralRefusals.OnlyOfficers),
            (Answering, [Chair], ReferralRefusals.OnlyTheChair),
            (ReferralPast.Comment, [President, Vice, Outsider], ReferralRefusals.NotForYou),
            (new WithdrawComment(Eq), [.. Everyone], ReferralRefusals.NotForYou),
            (Hide, [Staff, Chair], ReferralRefusals.OnlyChairOrStaff),
            (new UnhideComment(Eq, Hide.Author), [Staff, Chair], ReferralRefusals.OnlyChairOrStaff),
            (new CheckMotions(new("june")), [By.Rule], ReferralRefusals.OnlyTheHub),
            (new CheckOutcome(), [By.Rule], ReferralRefusals.OnlyTheHub),
        ];

        Assert.Equal(typeof(ReferralCommand).GetNestedTypes().Length, rows.Length);
        foreach (var (command, may, otherwise) in rows)
        {
            foreach (var who in Everyone.Add(By.Rule).Add(By.TheHub))
                Assert.Equal(may.Contains(who) ? null : otherwise, all.When(command, who).Decision.Refusal);
        }
    }

    [Fact]
    public void Staff_refer_a_bill_to_a_policy_committee_once_and_can_take_it_back()
    {
        Nothing.When(new Refer(Eq), Staff).ThenRecorded(new ReferralEvent.Referred("SB 54", Eq, "Environmental Quality", Line(Staff, Eq)));
        Referred.When(new Refer(Eq), Staff).ThenNothing();
        Nothing.When(new Refer(Latino), Staff).ThenRefused(ReferralRefusals.NotACommittee);
        Nothing.KnowingNow(Bill.Stream, null!).When(new Refer(Eq), Staff).ThenRefused(ReferralRefusals.NoSuchBill);
        Assert.True(Referred.Do(Staff, new TakeBackReferral(Eq)).State.IsEmpty);
    }

    [Fact]
    public void Staff_ask_groups_by_a_date_that_they_can_change()
    {
        var asked = Nothing.When(Asking, Staff).ThenRecorded(
            new ReferralEvent.Asked("SB 54", Latino, "Latino Caucus", Asking.Due, [new("president"), new("vice")], Line(Staff, Latino)));

        asked.When(Asking, Staff).ThenNothing();
        Assert.Equal([new(Latino, "Latino Caucus", Day)], asked.Do(Staff, Asking with { Due = Day }).State.Awaited);
        Assert.Empty(asked.Do(President, View).State.Awaited);
        Assert.True(asked.Do(Staff, new TakeBackRequest(Latino)).State.IsEmpty);
    }

    [Fact]
    public void A_request_needs_groups_that_send_views_and_a_date_to_come()
    {
        Nothing.When(Asking with { Groups = [] }, Staff).ThenRefused(ReferralRefusals.NoGroupChosen);
        Nothing.When(Asking with { Groups = [Latino, Eq] }, Staff).ThenRefused(ReferralRefusals.SendsNoViews);
        Nothing.When(Asking with { Groups = [Rural] }, Staff).ThenRefused(ReferralRefusals.SendsNoViews);
        Nothing.When(Asking with { Due = Day.AddDays(-1) }, Staff).ThenRefused(ReferralRefusals.BadDue);
        Nothing.When(Asking with { Due = Day.AddYears(1).AddDays(1) }, Staff).ThenRefused(ReferralRefusals.BadDue);
    }

    [Fact]
    public void Officers_send_a_view_without_being_asked()
    {
        var sent = Nothing.When(View, Vice).ThenRecorded(new ReferralEvent.ViewSent(
            "SB 54", Latino, "Latino Caucus", ViewStance.For, View.Reasons, "99INT", null, false, Line(Vice, Latino)));

        Assert.Equal([new("Latino Caucus", "Support", "By its officers", View.Reasons)], sent.State.ViewsInWords().AsEnumerable());
    }

    [Fact]
    public void A_view_needs_a_stance_reasons_and_a_version_of_the_bill()
    {
        var longest = new string('a', ReferralDecider.MaxTextLength);
        Nothing.When(View with { Stance = default }, Vice).ThenRefused(ReferralRefusals.NoStance);
        Nothing.When(View with { Reasons = " \u200B" }, Vice).ThenRefused(ReferralRefusals.BadReasons);
        Nothing.When(View with { Reasons = longest + "a" }, Vice).ThenRefused(ReferralRefusals.BadReasons);
        Nothing.When(View with { Print = "" }, Vice).ThenRefused(ReferralRefusals.BadPrint);
        Nothing.When(View with { Group = Rural }, President).ThenRefused(ReferralRefusals.SendsNoViews);
        Assert.Equal(longest, Nothing.Do(Vice, View with { Reasons = longest }).State.ViewOf(Latino)!.Reasons);
    }

    [Fact]
    public void Replacing_withdrawing_and_answering_act_only_on_the_view_that_was_seen()
    {
        var replaced = Sent.Do(Vice, View with { Stance = ViewStance.Against, Replaces = 2 });

        Assert.Equal([ViewStance.Against], replaced.State.Views.Select(sent => sent.Stance));
        Sent.When(View, Vice).ThenRefused(ReferralRefusals.ViewChanged);
        replaced.When(new WithdrawView(Latino, 2), President).ThenRefused(ReferralRefusals.ViewChanged);
        replaced.When(Answering, Chair).ThenRefused(ReferralRefusals.ViewChanged);
        Assert.Empty(replaced.Do(President, new WithdrawView(Latino, 3)).State.Views);
    }

    [Fact]
    public void After_the_committees_vote_a_view_goes_to_the_Board_once_its_sender_knows()
    {
        var voted = Referred.After(Recommends());

        voted.When(View, Vice).ThenRefused(ReferralRefusals.CommitteeVoted);
        Assert.True(voted.Do(Vice, View with { ForBoard = true }).State.ViewOf(Latino)!.ForBoard);
        Assert.False(Referred.After(Recommends(), Recommends(ResolutionStatus.TakenBack)).Do(Vice, View).State.ViewOf(Latino)!.ForBoard);
    }

    [Fact]
    public void The_Boards_decision_ends_advice_until_it_is_reconsidered_or_reopened_or_the_bill_is_amended()
    {
        var decided = Referred.After(BoardDecides());
        var reopened = new PositionEvent.Reopened("SB 54", GroupId.Board, "New facts.", Line(Chair, Eq));

        decided.When(View with { ForBoard = true }, Vice).ThenRefused(ReferralRefusals.BoardDecided);
        decided.When(Asking, Staff).ThenRefused(ReferralRefusals.BoardDecided);
        Assert.Single(Referred.After(BoardDecides(), BoardDecides(ResolutionStatus.Suspended)).Do(Vice, View).State.Views);
        Assert.Single(Referred.After(BoardDecides(), reopened).Do(Vice, View).State.Views);
        Assert.Single(decided.KnowingNow(Bill.Stream, Known with { Prints = [Amended, Introduced] }).Do(Vice, View).State.Views);
        Referred.KnowingNow(Bill.Stream, Known with { HasEnded = true }).When(View, Vice).ThenRefused(ReferralRefusals.BillEnded);
    }

    [Fact]
    public void The_chair_answers_a_view_and_can_correct_or_remove_the_answer()
    {
        var answered = Sent.When(Answering, Chair)
            .ThenRecorded(new ReferralEvent.Answered(Eq, "Environmental Quality", Latino, Answering.Text, Line(Chair, Eq)));

        answered.When(Answering, Chair).ThenNothing();
        Assert.Equal([("Thank you.", true)],
            answered.Do(Chair, Answering with { Text = "Thank you." }).State.Views[0].Answers.Select(one => (one.Text, one.IsCorrected)));
        Assert.Empty(answered.Do(Chair, Answering with { Text = "" }).State.Views[0].Answers);
        Sent.When(Answering with { Text = "" }, Chair).ThenRefused(ReferralRefusals.BadText);
        Sent.Do(Staff, new TakeBackReferral(Eq)).When(Answering, Chair).ThenRefused(ReferralRefusals.NotReferred);
    }

    [Fact]
    public void A_member_comments_on_a_referred_bill_until_the_committee_votes()
    {
        var comment = ReferralPast.Comment;
        Nothing.When(comment, Outsider).ThenRefused(ReferralRefusals.NotReferred);
        Referred.When(comment with { Text = " " }, Outsider).ThenRefused(ReferralRefusals.BadText);
        Referred.After(Recommends()).When(comment, Outsider).ThenRefused(ReferralRefusals.CommentsClosed);
        Assert.Equal([("And towns.", true)],
            Commented.Do(Outsider, comment with { Text = "And towns." }).State.Comments.Select(one => (one.Text, one.IsCorrected)));
        Assert.Empty(Commented.After(Recommends()).Do(Outsider, new WithdrawComment(Eq)).State.Comments);
        Commented.When(new WithdrawComment(Eq), Vice).ThenNothing();
    }

    [Fact]
    public void A_hidden_comment_stays_as_it_is_until_it_is_shown_again()
    {
        var hidden = Commented.Do(Chair, Hide);

        hidden.When(ReferralPast.Comment with { Text = "Again." }, Outsider).ThenRefused(ReferralRefusals.CommentHidden);
        hidden.When(new WithdrawComment(Eq), Outsider).ThenRefused(ReferralRefusals.CommentHidden);
        Assert.Equal(Commented.State.Comments[0], hidden.Do(Staff, new UnhideComment(Eq, Hide.Author)).State.Comments[0]);
        Commented.When(Hide with { Reason = "" }, Chair).ThenRefused(ReferralRefusals.BadReason);
        Referred.When(Hide, Chair).ThenRefused(ReferralRefusals.NoSuchComment);
    }

    [Fact]
    public void A_bill_takes_so_many_comments_and_then_only_corrections()
    {
        var full = Commented.Given(Enumerable.Range(1, ReferralDecider.MaxComments - 2)
            .Select(number => new ReferralEvent.Commented(Eq, new(FormattableString.Invariant($"m{number}")), "Yes.", Line(Vice, Eq))))
            .Do(Vice, ReferralPast.Comment);

        full.When(ReferralPast.Comment, President).ThenRefused(ReferralRefusals.TooManyComments);
        Assert.Null(full.When(ReferralPast.Comment with { Text = "And towns." }, Outsider).Decision.Refusal);
    }

    [Fact]
    public void The_open_meeting_guard_counts_what_is_written_in_the_bills_conversation()
    {
        ICommand[] commands = [ReferralPast.Comment, Answering, View, new WithdrawComment(Eq), Asking];

        Assert.Equal([new(Eq, Bill.Value), new(Eq, Bill.Value), new(Latino, Bill.Value), null, null],
            commands.Select(command => command.ConversationTopicIn(Nothing.Stream, null)));
    }

    [Fact]
    public void An_unknown_bill_takes_no_request_view_or_comment()
    {
        var unknown = Nothing.KnowingNow(Bill.Stream, null!);
        unknown.When(Asking, Staff).ThenRefused(ReferralRefusals.NoSuchBill);
        unknown.When(View, President).ThenRefused(ReferralRefusals.NoSuchBill);
        unknown.When(ReferralPast.Comment, Outsider).ThenRefused(ReferralRefusals.NoSuchBill);
    }
}
