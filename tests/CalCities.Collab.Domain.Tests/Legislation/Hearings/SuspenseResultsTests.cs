using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

using FakeHearing = FakeAggregate<HearingDecider, HearingView, HearingCommand, HearingEvent>;

/// <summary>Staff confirm a sheet of suspense results at once.</summary>
public sealed class SuspenseResultsTests
{
    private static readonly BillId Trees = new("202520260AB9001"), Taxes = new("202520260SB9002");
    private static readonly HearingId Id = new("CX25-2025-05-23");
    private static readonly Actor Staff = By.Person("staff", Duty.Staff);
    private static readonly Byline Line = Byline.Of(Staff.Looking().Profile, Groups.GroupId.Board);
    private static readonly FakeHearing Listed = Sitting("Upon adjournment of Session");
    private static readonly FakeHearing Held = Listed.When(Marks(new SuspenseMark(Trees, SuspenseResult.Held, 0)), Staff).After;

    [Theory]
    [InlineData(SuspenseResult.DoPass, "Passed: Do pass"), InlineData(SuspenseResult.DoPassAsAmended, "Passed: Do pass as amended")]
    [InlineData(SuspenseResult.Held, "Held in committee: Under submission"), InlineData(SuspenseResult.TwoYearBill, "Made a two-year bill")]
    public void Each_result_ends_the_bill_s_day_as_staff_s_confirmed_report(SuspenseResult result, string words)
    {
        var bill = Listed.When(Marks(new SuspenseMark(Trees, result, 0)), Staff).After.State.Find(Trees)!;

        Assert.Equal((words, true, result), (bill.LastReport!.Moment.InWords(), bill.HasReportedResult, SuspenseResults.Confirmed(bill)));
    }

    [Fact]
    public void All_marks_are_one_event() =>
        Listed.When(Marks(new(Trees, SuspenseResult.Held, 0), new(Taxes, SuspenseResult.DoPass, 0)), Staff).ThenRecorded(
            Results(new(1, Trees, SuspenseResult.Held.ToMoment()), new(2, Taxes, SuspenseResult.DoPass.ToMoment())));

    [Fact]
    public void A_correction_strikes_the_wrong_result_and_tells_the_right_one()
    {
        var corrected = Held.When(Marks(new SuspenseMark(Trees, SuspenseResult.DoPass, 1)), Staff)
            .ThenRecorded(new HearingEvent.Struck(1, Line), Results(new ReportedResult(2, Trees, SuspenseResult.DoPass.ToMoment())));

        Assert.Equal(["AB 9001: Held in committee: Under submission."], Told(Held));
        Assert.Equal(["AB 9001: Passed: Do pass."], Told(corrected));
    }

    [Fact]
    public void A_result_on_the_wrong_bill_is_withdrawn_and_its_followers_hear_of_it()
    {
        var withdrawn = Held.When(Marks(new SuspenseMark(Trees, null, 1)), Staff)
            .ThenRecorded(new HearingEvent.Struck(1, Line), new HearingEvent.ResultsReported([], [Trees], Line));

        Assert.IsType<Notices.NoticeAction.Withdraw>(ResultNotices.When(withdrawn.Log[^2], withdrawn.State).First());
    }

    [Fact]
    public void No_mark_is_recorded_if_one_would_replace_a_result_that_its_sender_did_not_see()
    {
        Held.When(Marks(new(Taxes, SuspenseResult.DoPass, 0), new(Trees, SuspenseResult.DoPass, 0)), Staff)
            .ThenRefused(HearingRefusals.ResultChanged);
        Held.When(Marks(new SuspenseMark(Trees, null, 0)), Staff).ThenRefused(HearingRefusals.ResultChanged);
    }

    [Fact]
    public void A_colleague_s_same_result_is_no_conflict_and_is_not_told_again()
    {
        Held.When(Marks(new SuspenseMark(Trees, SuspenseResult.Held, 0)), Staff).ThenNothing();
        Held.When(Marks(new(Trees, SuspenseResult.Held, 0), new(Taxes, SuspenseResult.Held, 0)), Staff)
            .ThenRecorded(Results(new ReportedResult(2, Taxes, SuspenseResult.Held.ToMoment())));
    }

    [Fact]
    public void That_a_bill_went_on_suspense_that_morning_stays_true() =>
        Listed.Given(new HearingEvent.Reported(1, Trees, new(MomentKind.OnSuspense, null, null, ""), true, Line))
            .When(Marks(new SuspenseMark(Trees, SuspenseResult.Held, 0)), Staff)
            .ThenRecorded(Results(new ReportedResult(2, Trees, SuspenseResult.Held.ToMoment())));

    [Fact]
    public void What_can_t_be_so_is_refused()
    {
        var mark = new SuspenseMark(Trees, SuspenseResult.Held, 0);

        Listed.When(Marks(mark), By.Person("mayor")).ThenRefused(HearingRefusals.OnlyStaff);
        Listed.When(Marks(), Staff).ThenRefused(HearingRefusals.NothingMarked);
        Listed.When(Marks(mark, mark), Staff).ThenRefused(HearingRefusals.BadMarks);
        Listed.When(Marks(mark with { Result = (SuspenseResult)9 }), Staff).ThenRefused(HearingRefusals.BadMarks);
        Listed.When(Marks(mark with { Bill = new("202520260AB1") }), Staff).ThenRefused(HearingRefusals.NotListed);
        Listed.At(California.At(Id.Day.AddDays(-1), new(23, 0))).When(Marks(mark), Staff).ThenRefused(HearingRefusals.NotYet);
        Sitting("1:30 p.m.").When(Marks(mark), Staff).ThenRefused(HearingRefusals.NotUnderWay);
        Listed.Given(new HearingEvent.Arranged(new("", "", "", null, true), Line))
            .When(Marks(mark), Staff).ThenRefused(HearingRefusals.CalledOff);
    }

    [Fact]
    public void A_malformed_bill_id_is_not_listed() =>
        Listed.When(new HearingCommand.ListFromHistory(new(new("nonsense"), null, HearingStatus.Set, null)), By.Rule)
            .ThenRefused(HearingRefusals.NoSuchBill);

    [Fact]
    public void Results_count_toward_the_limit_on_entries()
    {
        var mark = Marks(new SuspenseMark(Taxes, SuspenseResult.DoPass, 0));

        UpTo(HearingDecider.MaxEntries - 1).When(mark, Staff)
            .ThenRecorded(Results(new ReportedResult(HearingDecider.MaxEntries, Taxes, SuspenseResult.DoPass.ToMoment())));
        UpTo(HearingDecider.MaxEntries).When(mark, Staff).ThenRefused(HearingRefusals.TooMuch);

        static FakeHearing UpTo(int entry) => Listed.Given(Results(new ReportedResult(entry, Trees, SuspenseResult.Held.ToMoment())));
    }

    private static FakeHearing Sitting(string time) => new FakeHearing(Id.Stream).At(California.At(Id.Day, new(11, 0))).When(
        new HearingCommand.Observe("Appropriations", [new(time, "", "")],
            [new(Trees, 1, HearingStatus.Set, null), new(Taxes, 2, HearingStatus.Set, null)]), By.TheHub).After;

    private static HearingCommand.ReportResults Marks(params SuspenseMark[] marks) => new([.. marks]);

    private static HearingEvent.ResultsReported Results(params ReportedResult[] results) => new([.. results], [], Line);

    private static IEnumerable<string> Told(FakeHearing hearing) =>
        ResultNotices.When(hearing.Log[^1], hearing.State).OfType<Notices.NoticeAction.Notify>()
            .Where(tell => tell.Notice.Type == ResultNotices.Result).Select(tell => tell.Notice.Sentence);
}
