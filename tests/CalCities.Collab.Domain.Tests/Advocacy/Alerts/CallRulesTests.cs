using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Ballot = CalCities.Collab.Bills.Ballot;

namespace CalCities.Collab.Alerts;

using FakeAlerts = FakeAggregate<AlertDecider, AlertView, AlertCommand, AlertEvent>;

public sealed class CallRulesTests
{
    private static readonly BillId Bill = new("202520260AB9");
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Davis = By.Person("davis"), Merced = By.Person("merced");
    private static readonly CallTarget Primero = new(new("1"), "Uno Primero"), Segundo = new(new("2"), "Dos Segundo");
    private static readonly PositionFact Support = new("AB 9", new(Position.Support, "", ""), GroupId.Board, "");
    private static readonly AlertCommand.ReportCall Report = new(1, Primero.Legislator, Heard.Undecided, "Worried about the cost.");

    private static readonly string TooManyPoints = new('a', CallRules.MaxPointsLength + 1);

    private static readonly AlertCommand.Call Ask = new("Ask for a yes.", By.Start.AddDays(3), ["Cities"],
        [new(new("davis"), "") { Calls = [Primero] }, new(new("merced"), "") { Calls = [Segundo] }])
    { Script = new("CX10", "Housing", " One.\r\n\r\nTwo. ") };

    private static readonly RollCall Vote = new("CX10", California.Day(By.Start), 1, 7, "Do pass.", null, 1, 1, 0, false,
        [new("Primero", Ballot.Aye), new("Segundo", Ballot.No)]);

    private static readonly FakeAlerts Ready = new FakeAlerts(AlertId.Of(Bill).Stream).Knowing(Bill.Stream, new BillFact("AB 9", "Trees."))
        .Knowing(PositionId.Of(Bill).Stream, Support)
        .Knowing(LegislatureId.California.Stream, new LegislatureFact(SomeLegislators.OfThree));

    private static readonly FakeAlerts Asked = Ready.When(Ask, Staff).After, Called = Asked.When(Report, Davis).After;

    [Fact]
    public void A_correction_asks_before_it_replaces_a_colleagues() =>
        Asked.When(new AlertCommand.Reword(1, "Ask for an aye.", "Three."), Staff).After
            .AsksBeforeReplacing("Ask for an aye.\nThree.", Staff, seen => new AlertCommand.Reword(1, "Ask.", "Four.") { Replaces = seen });

    [Theory]
    [InlineData(true, "The league asks you to call Uno Primero about AB 9.", "Open it to see what to say.")]
    [InlineData(false, "The league asks you to act on AB 9 and report back.", "Open it to see what to do.")]
    public void A_notice_has_none_of_staffs_words_since_her_city_may_disagree(bool isCall, string sentence, string excerpt)
    {
        var call = isCall ? Ask with { Members = [Ask.Members[0]] } : Ask with { Script = null, Members = [new(new("davis"), "")] };
        var asked = Ready.When(call with { Subject = "Please vote yes" }, Staff).After;

        var notice = AlertNotices.When(asked.Log[^1], asked.State).OfType<NoticeAction.Notify>().Single().Notice;

        Assert.Equal(sentence, notice.Sentence);
        Assert.Equal(Alert.InWords(Ask.Due, excerpt), notice.Excerpt);
    }

    [Fact]
    public void A_new_deadline_asks_before_it_replaces_a_colleagues() => Asked.AsksBeforeReplacing(
        California.DateAndTime(Ask.Due), Staff, seen => new AlertCommand.SetDeadline(1, Ask.Due.AddHours(1)) { Replaces = seen });

    [Theory]
    [InlineData(Position.Oppose, Position.Oppose)]
    [InlineData(Position.Support, null)]
    public void A_call_is_recorded_for_the_citys_own_position_where_that_differs(Position recorded, Position? own)
    {
        var city = new OwnPositionFact(new(new(recorded, "", ""), new(AuthorityKind.Council, new(2025, 1, 14)), "", By.Start));
        var asked = Asked.Knowing(AlertId.Of(Bill).Stream, city);
        var before = Called.Knowing(AlertId.Of(Bill).Stream, city);

        Assert.Equal(own, OwnAfter(asked, Report));
        Assert.Equal(own, OwnAfter(asked, new AlertCommand.Answer(1, AlertAnswer.Met)));
        Assert.Null(OwnAfter(asked, new AlertCommand.Answer(1, AlertAnswer.Cannot)));
        Assert.Null(OwnAfter(before, Report with { Note = "A note on the earlier call." }));

        static Position? OwnAfter(FakeAlerts alerts, AlertCommand command) =>
            alerts.When(command, Davis).After.State.Find(1)!.ResponseOf(new("davis"))!.Own?.Position;
    }

    [Fact]
    public void Each_is_told_whom_to_call_and_those_who_called_hear_the_vote_and_its_correction()
    {
        var voted = Noted(Called, Vote);
        var changed = Noted(Noted(voted, Vote), Vote with { Votes = [new("Primero", Ballot.NotVoting), new("Segundo", Ballot.No)] });

        Assert.Equal(
        [
            "davis: The league asks you to call Uno Primero about AB 9.", "merced: The league asks you to call Dos Segundo about AB 9.",
            "davis: Uno Primero voted aye on AB 9.", "davis: Uno Primero did not vote on AB 9.",
        ], Told(changed));
        Assert.Equal((AlertEnd.Voted, "One.\nTwo."), (voted.State.Alerts[0].End, voted.State.Alerts[0].Script!.Points));
    }

    [Fact]
    public void Another_body_an_earlier_day_a_procedural_motion_and_a_later_vote_are_not_its_result()
    {
        RollCall[] others =
        [
            Vote with { Location = "CX15" }, Vote with { Date = Vote.Date.AddDays(-1) }, Vote with { Motion = "Placed on suspense file" },
            Vote with { Motion = null },
        ];

        Assert.All(others, other => Called.When(new AlertCommand.NoteVote(other), By.Rule).ThenNothing());
        Noted(Called, Vote).When(new AlertCommand.NoteVote(Vote with { Sequence = 2, Ayes = 2 }), By.Rule).ThenNothing();
        Called.When(new AlertCommand.Withdraw(1), Staff).After.When(new AlertCommand.NoteVote(Vote), By.Rule).ThenNothing();
        Called.When(new AlertCommand.NoteVote(Vote), Staff).ThenRefused(AlertRefusals.OnlyTheHub);
    }

    [Fact]
    public void Whoever_is_asked_learns_nothing_of_other_legislators_or_callers()
    {
        var voted = Noted(Called, Vote);
        var events = voted.Log.Select(recorded => AlertVisibility.For(Merced.Looking(), voted.State, recorded)?.Event).OfType<AlertEvent>();

        var seen = string.Concat(events.Select(Kinds.Write)) + Kinds.Write(AlertVisibility.For(Merced.Looking(), voted.State)!);

        Assert.Contains("Segundo", seen, StringComparison.Ordinal);
        Assert.All(["Primero", "\"1\"", "davis", "cost"], secret => Assert.DoesNotContain(secret, seen, StringComparison.Ordinal));
    }

    [Fact]
    public void A_call_counts_once_and_can_be_taken_back()
    {
        var undone = Called.When(new AlertCommand.TakeBackCall(1, Primero.Legislator), Davis).After.State.Alerts[0];

        Called.When(Report, Davis).ThenNothing();
        Assert.Equal(AlertAnswer.Called, Called.State.Alerts[0].AnswerOf(new("davis")));
        Assert.Equal((null, 0), (undone.AnswerOf(new("davis")), undone.Reports.Length));
        Asked.When(Report, Merced).ThenRefused(AlertRefusals.NotAsked);
        Asked.When(Report with { Note = new('a', CallRules.MaxNoteLength + 1) }, Davis).ThenRefused(AlertRefusals.BadReport);
        Noted(Asked, Vote).When(Report, Davis).ThenRefused(AlertRefusals.NotOpen);
    }

    [Fact]
    public void Calls_need_a_legislator_for_each_and_staff_can_correct_their_talking_points()
    {
        var reworded = Asked.When(new AlertCommand.Reword(1, "Ask for an aye.", "Three."), Staff).After.State.Alerts[0];

        Assert.Equal(("Ask for an aye.", "Three."), (reworded.Ask, reworded.Script!.Points));
        Asked.When(new AlertCommand.Reword(1, "Ask.", "Three."), Davis).ThenRefused(AlertRefusals.OnlyStaff);
        Ready.When(Ask with { Members = [new(new("davis"), "")] }, Staff).ThenRefused(AlertRefusals.NobodyToCall);
        Ready.When(Ask with { Script = Ask.Script! with { Points = TooManyPoints } }, Staff).ThenRefused(AlertRefusals.BadPoints);
        Ready.KnowingNow(PositionId.Of(Bill).Stream, Support with { OnBallot = "Proposition 1" }).When(Ask, Staff)
            .ThenRefused(AlertRefusals.OnBallot);
    }

    [Fact]
    public void Staff_correct_an_open_alerts_deadline_and_those_who_were_asked_are_told()
    {
        var sooner = new AlertCommand.SetDeadline(1, By.Start.AddDays(1));

        var changed = Asked.When(sooner, Staff).After;

        var told = AlertNotices.When(changed.Log[^1], changed.State).OfType<Notices.NoticeAction.Notify>().Single().Notice;
        Assert.Equal((sooner.Due, sooner.Due, "The deadline of the league’s request on AB 9 has changed."),
            (changed.State.Alerts[0].Due, told.Due, told.Sentence));
        changed.When(sooner, Staff).ThenNothing();
        Asked.When(sooner, Davis).ThenRefused(AlertRefusals.OnlyStaff);
        Asked.When(sooner with { Due = By.Start }, Staff).ThenRefused(AlertRefusals.BadDue);
        Noted(Called, Vote).When(sooner, Staff).ThenRefused(AlertRefusals.NotOpen);
    }

    [Fact]
    public void Rewording_needs_an_open_alert_a_request_and_talking_points_that_fit()
    {
        var reword = new AlertCommand.Reword(1, "Ask for an aye.", "Three.");

        Noted(Asked, Vote).When(reword, Staff).ThenRefused(AlertRefusals.NotOpen);
        Asked.When(reword with { Ask = " " }, Staff).ThenRefused(AlertRefusals.BadAsk);
        Asked.When(reword with { Points = TooManyPoints }, Staff).ThenRefused(AlertRefusals.BadPoints);
    }

    [Fact]
    public void Only_someone_who_was_asked_takes_a_call_back_and_only_before_the_vote()
    {
        var takeBack = new AlertCommand.TakeBackCall(1, Primero.Legislator);

        Called.When(takeBack, By.Person("ojai")).ThenRefused(AlertRefusals.NotAsked);
        Noted(Called, Vote).When(takeBack, Davis).ThenRefused(AlertRefusals.NotOpen);
    }

    private static FakeAlerts Noted(FakeAlerts alerts, RollCall call) => alerts.When(new AlertCommand.NoteVote(call), By.Rule).After;

    private static IEnumerable<string> Told(FakeAlerts alerts) =>
        from recorded in alerts.Log
        let view = alerts.Log.Take((int)recorded.Version).Aggregate(AlertView.Nothing, AlertView.Fold)
        from tell in AlertNotices.When(recorded, view).OfType<NoticeAction.Notify>()
        select $"{string.Join(' ', ((Audience.Listed)tell.To).Entries)}: {tell.Notice.Sentence}";
}
