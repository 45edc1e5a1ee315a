using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

using FakeAlerts = FakeAggregate<AlertDecider, AlertView, AlertCommand, AlertEvent>;

public sealed class AlertEndTests
{
    private static readonly BillId Bill = new("202520260AB9");
    private static readonly HearingId Tomorrow = HearingId.Of("CX10", California.Day(By.Start).AddDays(1));
    private static readonly Actor Staff = By.Person("staff", Duty.Staff), Davis = By.Person("davis");
    private static readonly PositionFact Support = new("AB 9", new(Position.Support, "", ""), GroupId.Board, "");
    private static readonly BillFact InHousing = new("AB 9", "Trees.") { Stage = new("CX10", IsStopped: false) };
    private static readonly HearingFact AtNine = new(new(9, 0), []);
    private static readonly HearingFact Passed = AtNine with { Decisions = [new(Bill, StopsBill: false, By.Start.AddDays(1))] };
    private static readonly AlertCommand.Review Review = new(HasEnded: false) { Hearing = Tomorrow };

    private static readonly AlertCommand.Call Ask = new("Write.\n\nSee https://city.example", By.Start.AddHours(5), ["Davis"],
        [new(new("davis"), "")])
    { Letter = new("CX10", "the Assembly Housing Committee"), Hearing = Tomorrow };

    private static readonly FakeAlerts Ready = new FakeAlerts(AlertId.Of(Bill).Stream).Knowing(Bill.Stream, InHousing)
        .Knowing(PositionId.Of(Bill).Stream, Support).Knowing(Tomorrow.Stream, AtNine);

    private static readonly FakeAlerts Asked = Ready.When(Ask, Staff).After;

    [Theory]
    [InlineData("CX10", "CX10", 1, false, true)]
    [InlineData(null, "CX15", 1, false, true)]
    [InlineData("AFLOOR", "CX10", 1, false, false)]
    [InlineData("AFLOOR", "CX10", 1, true, true)]
    [InlineData("CX10", "CX10", -1, false, false)]
    [InlineData("CX10", "CX10", -30, true, false)]
    public void A_result_ends_the_requests_about_its_vote_and_all_of_them_if_it_stops_the_bill(
        string? body, string committee, int hoursLater, bool stopsBill, bool ends)
    {
        var reported = By.Start.AddHours(hoursLater);
        var decision = (HearingId.Of(committee, California.Day(reported)), new HearingDecision(Bill, stopsBill, reported));

        Assert.Equal(ends ? AlertEnd.Decided : null, Request(body).WhyOver(InHousing, Support, [decision]));
    }

    [Theory]
    [InlineData("CX10", "CX10", false, false)]
    [InlineData("CX10", null, false, false)]
    [InlineData("CX10", "CX25", false, true)]
    [InlineData(null, "CX25", false, true)]
    [InlineData("AFLOOR", "CX25", false, false)]
    [InlineData("AFLOOR", "CX10", true, true)]
    public void A_request_ends_when_the_bill_leaves_its_body_or_stops(string? body, string? holder, bool isStopped, bool ends) =>
        Assert.Equal(ends ? AlertEnd.MovedOn : null, Request(body).WhyOver(InHousing with { Stage = new(holder, isStopped) }, Support, []));

    [Theory]
    [InlineData(OutcomeKind.Passed, false, false)]
    [InlineData(OutcomeKind.OnSuspense, false, false)]
    [InlineData(OutcomeKind.Failed, true, false)]
    [InlineData(OutcomeKind.Failed, false, true)]
    [InlineData(OutcomeKind.Held, false, true)]
    [InlineData(OutcomeKind.TestimonyOnly, false, null)]
    [InlineData(OutcomeKind.PulledByAuthor, false, null)]
    public void A_result_says_whether_the_vote_is_over_and_the_bill_stopped(OutcomeKind kind, bool mayReturn, bool? stopsBill) =>
        Assert.Equal(stopsBill, HearingDecision.Of(Bill, new(kind, Certainty.Confirmed, 1, 1) { MayReturn = mayReturn }, null)?.StopsBill);

    [Fact]
    public void An_alert_ends_with_its_hearings_result_and_opens_again_when_that_is_taken_back()
    {
        var ended = Asked.KnowingNow(Tomorrow.Stream, Passed).When(Review, By.Rule).After;
        var undone = ended.KnowingNow(Tomorrow.Stream, AtNine);

        Assert.Equal(AlertEnd.Decided, ended.State.Alerts[0].End);
        ended.When(Review, By.Rule).ThenNothing();
        undone.When(Review with { Hearing = null }, By.Rule).ThenNothing();
        undone.When(Review, By.Rule).ThenRecorded(new AlertEvent.Reopened(1));
        undone.KnowingNow(PositionId.Of(Bill).Stream, Support with { IsDeclined = true }).When(Review, By.Rule)
            .ThenRecorded(new AlertEvent.Ended(1, AlertEnd.PositionChanged, null));
        Asked.When(new AlertCommand.Withdraw(1), Staff).After.When(Review, By.Rule).ThenNothing();
    }

    [Fact]
    public void No_alert_is_due_after_its_hearing_begins_or_goes_out_after_its_result()
    {
        var start = California.At(Tomorrow.Day, new(9, 0));

        Assert.Single(Ready.When(Ask with { Due = start }, Staff).Decision.Events);
        Ready.When(Ask with { Due = start.AddMinutes(1) }, Staff).ThenRefused(AlertRefusals.AfterHearing);
        Asked.When(new AlertCommand.SetDeadline(1, start.AddMinutes(1)) { Hearing = Tomorrow }, Staff)
            .ThenRefused(AlertRefusals.AfterHearing);
        // While the hearing goes on, a call can still reach a member.
        Assert.Single(Ready.At(start).When(Ask with { Due = start.AddHours(3) }, Staff).Decision.Events);
        Ready.At(start).When(Ask with { Due = start.AddDays(1) }, Staff).ThenRefused(AlertRefusals.AfterHearing);
        Ready.KnowingNow(Tomorrow.Stream, Passed).When(Ask, Staff).ThenRefused(AlertRefusals.AlreadyDecided);
    }

    [Fact]
    public void An_alert_keeps_its_lines_and_names_who_gets_the_letter()
    {
        Assert.Equal(Ask.Ask, Asked.State.Alerts[0].Ask);
        Ready.When(Ask with { Letter = new("CX10", " ") }, Staff).ThenRefused(AlertRefusals.BadLetter);
        Ready.When(Ask with { Script = new("CX10", "Housing", "") }, Staff).ThenRefused(AlertRefusals.BadLetter);
    }

    [Theory]
    [InlineData("Letters by noon", "Letters by noon")]
    [InlineData("", null)]
    public void A_subject_can_be_corrected_or_removed(string subject, string? expected)
    {
        var reworded = Ready.When(Ask with { Subject = "Leters" }, Staff).After
            .When(new AlertCommand.Reword(1, Ask.Ask, "") { Subject = subject }, Staff).After;

        Assert.Equal(expected, reworded.State.Alerts.Single().Subject);
    }

    [Fact]
    public void An_answer_can_be_taken_back_also_after_the_end()
    {
        var ended = Asked.When(new AlertCommand.Answer(1, AlertAnswer.LetterSent), Davis).After
            .When(new AlertCommand.Withdraw(1), Staff).After;

        var undone = ended.When(new AlertCommand.TakeBackAnswer(1), Davis).After;

        Assert.Empty(undone.State.Alerts[0].Answers);
        undone.When(new AlertCommand.TakeBackAnswer(1), Davis).ThenNothing();
        ended.When(new AlertCommand.TakeBackAnswer(1), By.Person("ojai")).ThenRefused(AlertRefusals.NotAsked);
    }

    private static CityRequest Request(string? body) =>
        new(Bill, RequestKind.Letter, Support.Words, body, By.Start) { Stage = InHousing.Stage };
}
