using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

using FakeAlerts = FakeAggregate<AlertDecider, AlertView, AlertCommand, AlertEvent>;

public sealed class AlertDeciderTests
{
    private static readonly BillId Ab831 = new("202520260AB831");
    private static readonly BillPrint Introduced = new("20250AB83199INT", 99, new(2025, 2, 19), "Introduced", "Gaming.", By.Start.AddDays(-20)), Amended = new("20250AB83198AMD", 98, new(2025, 6, 23), "Amended", "Gaming.", By.Start.AddDays(-1));
    private static readonly MotionWords Support = new(Position.Support, "", "");
    private static readonly PositionFact InForce = new("AB 831", Support, GroupId.Board, Introduced.Id);
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Davis = By.Person("davis"), Ojai = By.Person("ojai"), Arcata = By.Person("arcata");
    private static readonly ImmutableArray<AskedMember> Asked = [new(new("davis"), "Sacramento Valley"), new(new("ojai"), "Channel Counties")];
    private static readonly AlertCommand.Call Ask = new("Call your senator.", By.Start.AddDays(3), ["Channel Counties", "Sacramento Valley"], Asked);
    private static readonly FakeAlerts Ready = Knowing(InForce, Introduced), Called = Ready.When(Ask, Staff).After;

    [Fact]
    public void Staff_ask_for_a_position_in_force_and_whoever_was_asked_answers_for_themselves()
    {
        Ready.When(Ask, Staff).ThenRecorded(new AlertEvent.Called(1, "AB 831", Support, Ask.Ask, Ask.Due, Ask.To, Asked, Byline.Of(((Actor.Person)Staff).Profile, GroupId.Board)));

        var answered = Called.When(new AlertCommand.Answer(1, AlertAnswer.Called), Davis).After;
        Assert.Equal(AlertAnswer.Called, answered.State.Find(1)!.AnswerOf(new("davis")));
        answered.When(new AlertCommand.Answer(1, AlertAnswer.Called), Davis).ThenNothing();
        Assert.Equal(AlertAnswer.Met, answered.When(new AlertCommand.Answer(1, AlertAnswer.Met), Davis).After.State.Find(1)!.AnswerOf(new("davis")));
        Assert.Equal([("Channel Counties", 1, 0), ("Sacramento Valley", 1, 1)], answered.State.Find(1)!.ByDivision.Select(division => (division.Division, division.Asked, division.Answered)));
    }

    [Fact]
    public void A_double_press_sends_one_alert_and_the_same_alert_can_go_again_later_or_to_others()
    {
        Called.At(By.Start.AddSeconds(59)).When(Ask, Staff).ThenNothing();
        Assert.Single(Called.At(By.Start.AddMinutes(1)).When(Ask, Staff).Decision.Events);
        Assert.Single(Called.When(Ask with { Members = [Asked[0]] }, Staff).Decision.Events);
        Assert.Single(Called.When(Ask with { Ask = "Write to your senator." }, Staff).Decision.Events);
        Assert.Single(Called.When(Ask with { Subject = "Calls needed today" }, Staff).Decision.Events);
    }

    public static TheoryData<string, Refusal> Refused => new()
    {
        { "none in force", AlertRefusals.NothingInForce },
        { "amended since", AlertRefusals.Stale },
        { "not reaffirmed", AlertRefusals.Declined },
        { "on the ballot", AlertRefusals.OnBallot },
        { "ended", AlertRefusals.HasEnded },
        { "only watched", AlertRefusals.NothingToAsk },
    };

    [Theory, MemberData(nameof(Refused))]
    public void Nobody_is_asked_to_act_for_a_position_that_does_not_hold(string why, Refusal refusal) =>
        (why switch
        {
            "none in force" => Knowing(null, Introduced),
            "amended since" => Knowing(InForce, Amended, Introduced),
            "not reaffirmed" => Knowing(InForce with { IsDeclined = true }, Amended, Introduced),
            "on the ballot" => Knowing(InForce with { OnBallot = "Proposition 33" }, Introduced),
            "only watched" => Knowing(InForce with { Words = new(Position.Watch, "", "") }, Introduced),
            _ => new FakeAlerts(AlertId.Of(Ab831).Stream).Knowing(Ab831.Stream, new BillFact("AB 831", "Gaming.") { Prints = [Introduced], HasEnded = true }).Knowing(PositionId.Of(Ab831).Stream, InForce),
        }).When(Ask, Staff).ThenRefused(refusal);

    [Fact]
    public void Once_staff_have_confirmed_the_position_on_the_amended_text_they_may_ask() =>
        Assert.Single(Knowing(InForce with { Print = Amended.Id }, Amended, Introduced).When(Ask, Staff).Decision.Events);

    [Fact]
    public void An_ask_without_words_deadline_or_people_is_refused_with_what_is_missing()
    {
        Ready.When(Ask with { Ask = " " }, Staff).ThenRefused(AlertRefusals.BadAsk);
        Ready.When(Ask with { Ask = new string('a', AlertDecider.MaxAskLength + 1) }, Staff).ThenRefused(AlertRefusals.BadAsk);
        Ready.When(Ask with { Subject = new('a', AlertDecider.MaxSubjectLength + 1) }, Staff).ThenRefused(AlertRefusals.SubjectTooLong);
        Ready.When(Ask with { Due = By.Start }, Staff).ThenRefused(AlertRefusals.BadDue);
        Ready.When(Ask with { Due = By.Start.AddDays(400) }, Staff).ThenRefused(AlertRefusals.BadDue);
        Ready.When(Ask with { Members = [] }, Staff).ThenRefused(AlertRefusals.Nobody);
        Ready.When(Ask with { Members = [Asked[0], Asked[0]] }, Staff).ThenRefused(AlertRefusals.Nobody);
        Enumerable.Range(0, AlertDecider.MaxAlerts).Aggregate(Ready, (alerts, i) => alerts.When(Ask with { Ask = $"Ask {i}" }, Staff).After).When(Ask, Staff).ThenRefused(AlertRefusals.TooMany);
    }

    [Fact]
    public void Only_staff_ask_and_only_those_asked_answer()
    {
        Ready.When(Ask, Davis).ThenRefused(AlertRefusals.OnlyStaff);
        Called.When(new AlertCommand.Answer(1, AlertAnswer.Called), Arcata).ThenRefused(AlertRefusals.NotAsked);
        Called.When(new AlertCommand.Answer(2, AlertAnswer.Called), Davis).ThenRefused(AlertRefusals.NotAsked);
        Called.When(new AlertCommand.Withdraw(1), Davis).ThenRefused(AlertRefusals.OnlyStaff);
        Called.When(new AlertCommand.Review(HasEnded: true), Staff).ThenRefused(AlertRefusals.OnlyTheHub);

        var withdrawn = Called.When(new AlertCommand.Withdraw(1), Staff).After;
        withdrawn.When(new AlertCommand.Withdraw(1), Staff).ThenRefused(AlertRefusals.NotOpen);
        withdrawn.When(new AlertCommand.Answer(1, AlertAnswer.Called), Davis).ThenRefused(AlertRefusals.NotOpen);
    }

    [Fact]
    public void An_alert_ends_by_itself_when_its_position_does_or_the_measure_goes_on_the_ballot()
    {
        Called.When(new AlertCommand.Review(false), By.Rule).ThenNothing();
        Ends(AlertEnd.PositionChanged, null);
        Ends(AlertEnd.PositionChanged, InForce with { Words = new(Position.Oppose, "", "") });
        Ends(AlertEnd.PositionChanged, InForce with { Words = Support with { Condition = "fees stay" } });
        Ends(AlertEnd.PositionChanged, InForce with { IsDeclined = true });
        Ends(AlertEnd.OnBallot, InForce with { OnBallot = "Proposition 33" });
        Ends(AlertEnd.MeasureEnded, InForce, hasEnded: true);

        static void Ends(AlertEnd why, PositionFact? league, bool hasEnded = false) =>
            Knowing(league, Introduced).Given(Called.Log.Select(recorded => recorded.Event)).When(new AlertCommand.Review(hasEnded), By.Rule).ThenRecorded(new AlertEvent.Ended(1, why, null));
    }

    [Fact]
    public void Once_a_bill_was_made_another_one_nobody_is_asked_to_act_on_what_it_was_about()
    {
        var gutted = Amended with { Subject = "Street trees.", Since = By.Start.AddHours(1) };

        Knowing(InForce, gutted, Introduced).Given(Called.Log.Select(recorded => recorded.Event)).When(new AlertCommand.Review(false), By.Rule).ThenRecorded(new AlertEvent.Ended(1, AlertEnd.Replaced, null));
        Assert.Equal([new PolicyCommand<AlertCommand>(AlertId.Of(Ab831).Stream, new AlertCommand.Review(false))], After(isReplacement: true));
        Assert.Empty(After(isReplacement: false));

        static IEnumerable<PolicyCommand<AlertCommand>> After(bool isReplacement) => ReviewWhenBillMoves.When(new(Ab831.Stream, 1, 1, new("c"), 0, new(null, "import"), By.Start,
            new BillEvent.Printed(SomeBills.Observed.Versions!.Value[0]) { IsReplacement = isReplacement }));
    }

    [Fact]
    public void Whoever_is_asked_sees_themselves_alone_staff_see_all_and_others_nothing()
    {
        var view = Called.When(new AlertCommand.Answer(1, AlertAnswer.Called), Davis).After;

        var all = view.State;
        Assert.Same(all, AlertVisibility.For(Viewer(Staff), all));
        Assert.Equal(["ojai"], AlertVisibility.For(Viewer(Ojai), view.State)!.Alerts.Single().Members.Select(asked => asked.Member.Value));
        Assert.Empty(AlertVisibility.For(Viewer(Ojai), view.State)!.Alerts.Single().Answers);
        Assert.Null(AlertVisibility.For(Viewer(Arcata), view.State));
        Assert.Equal([true, false], view.Log.Select(recorded => AlertVisibility.For(Viewer(Ojai), view.State, recorded) is not null));
        Assert.Equal(["ojai"], ((AlertEvent.Called)AlertVisibility.For(Viewer(Ojai), view.State, view.Log[0])!.Event).Members.Select(asked => asked.Member.Value));
        Assert.All(view.Log, recorded => Assert.Null(AlertVisibility.For(Viewer(Arcata), view.State, recorded)));
    }

    private static Viewer Viewer(Actor actor) => new(((Actor.Person)actor).Member, ((Actor.Person)actor).Profile);

    private static FakeAlerts Knowing(PositionFact? league, params ImmutableArray<BillPrint> prints)
    {
        var alerts = new FakeAlerts(AlertId.Of(Ab831).Stream).Knowing(Ab831.Stream, new BillFact("AB 831", "Gaming.") { Prints = prints });
        return league is null ? alerts : alerts.Knowing(PositionId.Of(Ab831).Stream, league);
    }
}
