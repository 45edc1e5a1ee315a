using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Notices;

namespace CalCities.Collab.PolicyAreas;

using FakeReview = FakeAggregate<BillReviewDecider, BillReview, BillReviewCommand, BillReviewEvent>;
using FakeRules = FakeAggregate<AreaRulesDecider, AreaRulesView, AreaRulesCommand, AreaRulesEvent>;

public sealed class BillReviewTests
{
    private static readonly GroupId Housing = new("hced"), Safety = new("ps"), Division = new("east-bay");
    private static readonly BillId Homes = new("202520260AB1"), Fires = new("202520260AB2"), Other = new("202520260AB3");
    private static readonly MemberId Lobbyist = new("staff"), Mayor = new("mayor");
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Member = By.Person("mayor");

    private static readonly (StreamId Stream, Fact Fact)[] Facts =
    [
        (Housing.Stream, new GroupFact("Housing", GroupKind.PolicyCommittee)), (Division.Stream, new GroupFact("Bay", GroupKind.Division)),
        (Homes.Stream, new BillFact("AB 1", "Homes")), (Fires.Stream, new BillFact("AB 2", "Fires")),
        (Lobbyist.Stream, new MemberFact(Staff.Looking().Profile)), (Mayor.Stream, new MemberFact(Member.Looking().Profile)),
    ];

    private static readonly FakeReview Review =
        Facts.Aggregate(new FakeReview(new BillReviewId("20252026").Stream), (fake, one) => fake.Knowing(one.Stream, one.Fact));

    private static readonly FakeRules Rules =
        Facts.Aggregate(new FakeRules(AreaRulesId.League.Stream), (fake, one) => fake.Knowing(one.Stream, one.Fact));

    [Fact]
    public void A_press_marks_all_its_bills_or_none_and_never_overwrites_a_colleagues_verdict()
    {
        var tracked = Review.When(Mark(Verdict.Tracked, Verdict.Open, Homes), Staff)
            .ThenRecorded(new BillReviewEvent.Marked(Housing, new(Homes, Verdict.Tracked, "")));

        tracked.When(Mark(Verdict.Tracked, Verdict.Open, Homes), Staff).ThenNothing();
        tracked.When(Mark(Verdict.SetAside, Verdict.Open, Fires, Homes), Staff).ThenRefused(PolicyAreaRefusals.ReviewedMeanwhile);
        Assert.Equal([Housing], tracked.State.AreasOf(Homes));
        Assert.Empty(tracked.When(Mark(Verdict.Open, Verdict.Tracked, Homes), Staff).After.State.AreasOf(Homes));
    }

    [Fact]
    public void A_lead_who_had_not_left_gets_back_only_the_bills_that_nobody_was_given_since()
    {
        var successor = new MemberId("successor");
        var end = new BillReviewCommand.EndLeads(Lobbyist);
        var led = Review.Knowing(successor.Stream, new MemberFact(Staff.Looking().Profile))
            .When(new BillReviewCommand.Assign([Homes, Fires], Lobbyist), Staff).After;
        led.When(end, Staff).ThenRefused(PolicyAreaRefusals.StaffReview);

        var left = led.When(end, By.Rule).After;

        Assert.Empty(left.State.Leads);
        left.When(new BillReviewCommand.Assign([Fires], successor), Staff).After
            .When(new BillReviewCommand.RestoreLeads(Lobbyist), By.Rule).ThenRecorded(new BillReviewEvent.Assigned(Homes, Lobbyist));
    }

    [Theory]
    [InlineData(null, "staff")]
    [InlineData("successor", "successor")]
    public void A_lead_who_had_not_left_gets_back_an_area_that_has_no_other(string? named, string lead)
    {
        var end = new AreaRulesCommand.EndLeads(Lobbyist);
        var led = Rules.Knowing(new MemberId("successor").Stream, new MemberFact(Staff.Looking().Profile))
            .When(new AreaRulesCommand.Set(Housing, AreaRules.None with { Lead = Lobbyist }, 0), Staff).After;
        led.When(end, Staff).ThenRefused(PolicyAreaRefusals.StaffReview);
        var left = led.When(end, By.Rule).After;
        var rules = AreaRules.None with { Lead = named is null ? null : new MemberId(named), Committees = ["CX10"] };

        var back = left.When(new AreaRulesCommand.Set(Housing, rules, left.State.RevisionOf(Housing)), Staff).After
            .When(new AreaRulesCommand.RestoreLeads(Lobbyist), By.Rule).After;

        Assert.Null(left.State.Of(Housing).Lead);
        Assert.Equal(new MemberId(lead), back.State.Of(Housing).Lead);
        Assert.Equal("CX10", Assert.Single(back.State.Of(Housing).Committees));
    }

    [Fact]
    public void A_lead_lobbyist_follows_the_bill_and_is_not_replaced_unseen()
    {
        var assigned = Review.When(new BillReviewCommand.Assign([Homes], Lobbyist), Staff).After;
        var clear = new BillReviewCommand.Assign([Homes], null);

        var follow = Assert.Single(assigned.Log.SelectMany(recorded => FollowWhenLeading.When(recorded)));
        Assert.Equal((Lobbyist.Value, Homes), (follow.To.Key, ((Following.FollowingCommand.FollowBills)follow.Command).Bills.Single()));
        assigned.When(clear with { Replaces = "" }, Staff).ThenRefused(PolicyAreaRefusals.AssignedMeanwhile);
        assigned.When(clear with { Replaces = Lobbyist.Value }, Staff).ThenRecorded(new BillReviewEvent.Assigned(Homes, null));
    }

    [Fact]
    public void A_note_is_staff_s_alone_and_never_overwrites_a_colleague_s()
    {
        var noted = Review.When(new BillReviewCommand.Note(Homes, " Author is open to it. ", ""), Staff)
            .ThenRecorded(new BillReviewEvent.Noted(Homes, "Author is open to it."));

        noted.When(new BillReviewCommand.Note(Homes, "Call her.", ""), Staff).ThenRefused(PolicyAreaRefusals.NotedMeanwhile);
        noted.When(new BillReviewCommand.Note(Fires, new('x', 2_001), ""), Staff).ThenRefused(PolicyAreaRefusals.StaffNoteTooLong);
        noted.When(new BillReviewCommand.Note(Fires, "Mine", ""), Member).ThenRefused(PolicyAreaRefusals.StaffReview);
        Assert.All([Member, By.Person("admin", Duty.Admin)], other => Assert.Null(BillReviewVisibility.For(other.Looking(), noted.State)));
    }

    [Fact]
    public void Only_staff_review_see_the_review_or_lead_and_only_known_bills_in_policy_committees()
    {
        var track = Mark(Verdict.Tracked, Verdict.Open, Homes);

        Review.When(track, Member).ThenRefused(PolicyAreaRefusals.StaffReview);
        Review.When(track with { Area = Division }, Staff).ThenRefused(PolicyAreaRefusals.NoSuchArea);
        Review.When(Mark(Verdict.Tracked, Verdict.Open, Other), Staff).ThenRefused(PolicyAreaRefusals.NotOfSession);
        Review.When(new BillReviewCommand.Assign([Homes], Mayor), Staff).ThenRefused(PolicyAreaRefusals.LeadIsNotStaff);
        Review.When(new BillReviewCommand.Assign([Homes, Other], Lobbyist), Staff).ThenRefused(PolicyAreaRefusals.NotOfSession);
        Review.When(new BillReviewCommand.Assign([Homes], Lobbyist), Staff).ThenRecorded(new BillReviewEvent.Assigned(Homes, Lobbyist));
        Assert.Null(BillReviewVisibility.For(Member.Looking(), Review.State));
        Assert.Null(AreaRulesVisibility.For(By.Person("admin", Duty.Admin).Looking(), Rules.State));
    }

    [Theory]
    [InlineData("Vehicle Code", "Vehicle Code")]
    [InlineData("government code § 65852.21", "Government Code 65852")]
    [InlineData(" Health & Safety 50000 to 54999 ", "Health and Safety Code 50000–54999")]
    [InlineData("Code of Civil Procedure, Sections 1159-1179", "Code of Civil Procedure 1159–1179")]
    [InlineData("Goverment Code 65000", null)]
    [InlineData("Government Code 66499-65000", null)]
    public void Code_sections_are_read_as_people_write_them(string typed, string? meant) =>
        Assert.Equal(meant, CodeRange.Read(typed)?.ToString());

    [Fact]
    public void Staff_could_have_written_every_starting_rule_and_bad_ones_are_refused()
    {
        string[] areas = ["hced", "eq", "gtlr", "ps", "rt", "tcpw", "cs"];
        Assert.All(areas, area => Assert.Single(Rules.When(Set(StartingRules.Of(new(area))), Staff).Decision.Events));

        Rules.When(Set(AreaRules.None with { Searches = ["?"] }), Staff).ThenRefused(PolicyAreaRefusals.BadSearches);
        Rules.When(Set(AreaRules.None with { Codes = [new("Zoning Code", 1, 2)] }), Staff).ThenRefused(PolicyAreaRefusals.BadRules);
        Rules.When(Set(AreaRules.None with { Searches = default }), Staff).ThenRefused(PolicyAreaRefusals.BadRules);
        Rules.When(Set(AreaRules.None with { Committees = ["Not a code"] }), Staff).ThenRefused(PolicyAreaRefusals.BadRules);
        Rules.When(Set(AreaRules.None with { Lead = Mayor }), Staff).ThenRefused(PolicyAreaRefusals.LeadIsNotStaff);
        Rules.When(Set(AreaRules.None) with { Area = Division }, Staff).ThenRefused(PolicyAreaRefusals.NoSuchArea);
        Rules.When(Set(AreaRules.None), Member).ThenRefused(PolicyAreaRefusals.StaffReview);
        Rules.When(Set(AreaRules.None), Staff).After.When(Set(AreaRules.None), Staff).ThenRefused(PolicyAreaRefusals.RulesChanged);

        static AreaRulesCommand.Set Set(AreaRules rules) => new(Housing, rules, Shown: 0);
    }

    [Fact]
    public void A_suggestion_says_why()
    {
        var bill = Bill(Homes) with
        {
            Committees = [("CX15", "Assembly Local Government"), ("CX10", "Assembly Housing")],
            Sections = ["Government Code 6500", "Government Code 65852.21"],
        };
        var rules = StartingRules.Of(Housing) with { Searches = ["RHNA", "\"dwelling unit\""] };

        Assert.Equal(["Referred to Assembly Housing", "Changes Government Code 65852.21", "Matches “dwelling unit”"],
            bill.ReasonsFor(Housing, rules, search => search == "RHNA" ? [] : new HashSet<BillId> { Homes }));
        Assert.Empty(bill.ReasonsFor(Safety, StartingRules.Of(Safety), _ => new HashSet<BillId>()));
    }

    [Fact]
    public void A_reviewed_bill_leaves_the_queue_and_a_rewrite_brings_it_back()
    {
        var aside = Review.When(Mark(Verdict.SetAside, Verdict.Open, Homes), Staff).After.State;

        Assert.Equal(["ToReview AB 1", "NoArea AB 3"], Lists(BillReview.Empty, Bill(Homes)));
        Assert.Equal(["NoArea AB 3"], Lists(BillReview.Empty, Bill(Homes) with { HasEnded = true }));
        Assert.Equal(["SetAside AB 1", "NoArea AB 3"], Lists(aside, Bill(Homes)));
        Assert.Equal(["ToReview AB 1", "NoArea AB 3"], Lists(aside, Bill(Homes) with { Rewrite = "20250AB198AMD" }));
    }

    [Fact]
    public void Only_staff_see_changes_to_the_rules_and_the_review_or_read_a_notice_of_an_assignment()
    {
        var rules = Rules.Given(new AreaRulesEvent.RulesSet(Housing, AreaRules.None));
        var review = Review.Given(new BillReviewEvent.Assigned(Homes, Lobbyist));
        var notice = new Notice(BillReviewNotices.Assigned, new($"bill/{Homes.Value}"), "AB 1", "You are the lead.", "/bills");
        Viewer[] viewers = [Staff.Looking(), Member.Looking(), By.Person("admin", Duty.Admin).Looking()];

        Assert.Equal([rules.Log[0], null, null], viewers.Select(viewer => AreaRulesVisibility.For(viewer, rules.State, rules.Log[0])));
        Assert.Equal([review.Log[0], null, null], viewers.Select(viewer => BillReviewVisibility.For(viewer, review.State, review.Log[0])));
        Assert.Equal([true, false, false], viewers.Select(viewer => notice.Type.MayRead(viewer.Profile, notice)));
    }

    private static BillToReview Bill(BillId id) => new(id, "", "", "", HasEnded: false, Rewrite: "");

    /// <summary>Housing's lists, where the first bill is suggested for it, the second for another area and the third for none.</summary>
    private static IEnumerable<string> Lists(BillReview review, BillToReview first)
    {
        var why = ImmutableDictionary<BillId, string>.Empty;
        var suggested = new Suggestions([first, Bill(Fires), Bill(Other)],
            new[] { (Housing, Homes), (Safety, Fires) }.ToImmutableDictionary(one => one.Item1, one => why.Add(one.Item2, "Matches")));
        return new ReviewQueue(suggested, review, AreaRulesView.Unchanged).Of(Housing, Lobbyist)
            .SelectMany(list => list.Select(row => $"{list.Key} {row.Bill.Id.Number}"));
    }

    private static BillReviewCommand.Mark Mark(Verdict verdict, Verdict shown, params BillId[] bills) =>
        new(Housing, [.. bills.Select(bill => new MarkChange(new(bill, verdict, ""), shown))]);
}
