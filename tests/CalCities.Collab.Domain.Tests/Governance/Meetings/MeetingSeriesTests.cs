using System.Globalization;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings;

public sealed class MeetingSeriesTests
{
    [Theory]
    [InlineData("2027-01-21", Repeat.Never, "1/21")]
    [InlineData("2027-01-21", Repeat.OnChosenDates, "1/21")]
    [InlineData("2027-01-21", Repeat.Monthly, "1/21 2/18 3/18 4/15 5/20 6/17 7/15 8/19 9/16 10/21 11/18 12/16")]
    [InlineData("2027-01-28", Repeat.Monthly, "1/28 2/25 3/25 4/22 5/27 6/24 7/22 8/26 9/23 10/28 11/25 12/23")]
    [InlineData("2027-01-28", Repeat.MonthlyOnTheLast, "1/28 2/25 3/25 4/29 5/27 6/24 7/29 8/26 9/30 10/28 11/25 12/30")]
    [InlineData("2027-01-29", Repeat.Quarterly, "1/29 4/30 7/30 10/29")]
    [InlineData("2027-01-29", Repeat.EveryOtherMonth, "1/29 3/26 5/28 7/30 9/24 11/26")]
    [InlineData("2027-11-01", Repeat.Quarterly, "11/1 2/7 5/1 8/7")]
    public void A_year_of_dates_follows_from_the_first(string first, Repeat repeat, string dates) =>
        Assert.Equal(dates, string.Join(' ', MeetingSeries.Dates(Day(first), repeat).Select(day => Text(day, "M/d"))));

    [Fact]
    public void From_any_day_the_dates_begin_with_it_keep_its_weekday_and_stay_within_a_year_and_the_limit()
    {
        foreach (var first in Enumerable.Range(0, 4 * 366).Select(Day("2027-01-01").AddDays))
        {
            foreach (var dates in Enum.GetValues<Repeat>().Select(repeat => MeetingSeries.Dates(first, repeat)))
            {
                Assert.Equal(first, dates[0]);
                Assert.Equal(dates.Distinct().Order(), dates);
                Assert.InRange(dates.Length, 1, MeetingSeries.MaxDates);
                Assert.DoesNotContain(dates, day => day.DayOfWeek != first.DayOfWeek || day >= first.AddYears(1));
            }
        }
    }

    [Fact]
    public void Ten_in_the_morning_stays_ten_across_daylight_saving() =>
        Assert.Equal([18, 17, 17, 17, 17, 18], MeetingSeries.Dates(Day("2027-01-21"), Repeat.EveryOtherMonth)
            .Select(day => California.At(day, new(10, 0)).UtcDateTime.Hour));

    [Theory]
    [InlineData("2027-01-21", "Every month on the third Thursday", false)]
    [InlineData("2027-01-22", "Every month on the fourth Friday", false)]
    [InlineData("2027-01-28", "Every month on the fourth Thursday", true)]
    [InlineData("2027-01-29", "Every month on the last Friday", false)]
    public void The_rule_is_named_after_the_first_date(string first, string words, bool offersTheLastToo) =>
        Assert.Equal((words, offersTheLastToo),
            (MeetingSeries.InWords(Day(first), Repeat.Monthly), MeetingSeries.Fits(Day(first), Repeat.MonthlyOnTheLast)));

    [Theory]
    [InlineData("May meeting", "February meeting")]
    [InlineData("Meeting of May 20, 2027", "Meeting of February 17, 2028")]
    [InlineData("Mayors’ meeting (May 2027)", "Mayors’ meeting (February 2028)")]
    [InlineData("Mayors’ work plan for 2027", "Mayors’ work plan for 2027")]
    public void A_title_that_names_the_first_date_names_each_meetings_own(string title, string inFebruary) =>
        Assert.Equal(inFebruary, MeetingSeries.TitleOn(Day("2028-02-17"), Day("2027-05-20"), title));

    [Theory]
    [InlineData("2027-01-21", "2027-02-18", "Regular meeting of January 21st, 2027", "Regular meeting of February 18th, 2027")]
    [InlineData("2027-01-21", "2027-02-18", "Jan. 2027 meeting", "Feb. 2027 meeting")]
    [InlineData("2027-01-21", "2027-04-22", "JANUARY 21ST MEETING", "APRIL 22ND MEETING")]
    [InlineData("2027-01-21", "2027-03-12", "Thursday, the 21st of January", "Friday, the 12th of March")]
    [InlineData("2027-01-21", "2027-02-18", "January’s 21st Century Cities forum", "February’s 21st Century Cities forum")]
    [InlineData("2027-09-02", "2028-01-06", "Sept. 02 meeting, budget 2026–2027", "Jan. 06 meeting, budget 2026–2027")]
    [InlineData("2027-01-21", "2027-02-18", "Meeting 1/21/27 (2027-01-21)", "Meeting 2/18/27 (2027-02-18)")]
    [InlineData("2027-01-21", "2027-02-04", "Meeting of 01/21/2027", "Meeting of 02/04/2027")]
    [InlineData("2027-05-20", "2027-06-17", "What cities may do in 2027", "What cities may do in 2027")]
    public void A_date_is_found_however_the_title_writes_it(string first, string other, string title, string then) =>
        Assert.Equal(then, MeetingSeries.TitleOn(Day(other), Day(first), title));

    private static DateOnly Day(string text) => DateOnly.Parse(text, CultureInfo.InvariantCulture);

    private static string Text(DateOnly day, string format) => day.ToString(format, CultureInfo.InvariantCulture);
}
