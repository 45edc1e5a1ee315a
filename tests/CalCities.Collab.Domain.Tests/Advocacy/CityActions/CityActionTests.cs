using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Voting;

namespace CalCities.Collab.CityActions;

public sealed class CityActionTests
{
    private static readonly BillId Bill = new("202520260AB9");
    private static readonly DateOnly Today = California.Day(By.Start);
    private static readonly MotionWords Support = new(Position.Support, "", ""), Oppose = new(Position.Oppose, "", "");
    private static readonly CityAction Outside = new(new("davis"), Bill, CityActionKind.Letter, Today, Support) { Body = "CX10" };
    private static readonly CityAction Written = Outside with { Letter = 1 };
    private static readonly CityRequest Request = new(Bill, RequestKind.Letter, Support, "CX10", By.Start);

    [Theory]
    [InlineData("CX10", -30, "CX10", true)]
    [InlineData("CX10", 0, "AFLOOR", false)]
    [InlineData(null, 0, "CX10", true)]
    [InlineData(null, -1, "CX10", false)]
    public void A_letter_answers_a_request_for_its_recipient(string? to, int daysLater, string asked, bool answers) =>
        Assert.Equal(answers, (Outside with { Body = to, On = Today.AddDays(daysLater) }).Answers(Request with { Body = asked }, []));

    [Fact]
    public void A_letter_answers_no_request_for_something_else_or_for_another_position()
    {
        Assert.False(Written.Answers(Request with { Kind = RequestKind.Call }, []));
        Assert.False(Written.Answers(Request with { Kind = RequestKind.Any }, []));
        Assert.False(Written.Answers(Request with { Words = Oppose }, []));
        Assert.True(Written.Answers(Request with { Words = new(Position.Sponsor, "", "") }, []));
    }

    [Fact]
    public void A_city_that_wrote_for_its_own_position_is_asked_no_more_and_is_not_counted()
    {
        CityActionList record = new([Written with { Words = Oppose, IsOwn = true }]);

        Assert.NotNull(record.LetterFor(Request, Written.City, []));
        Assert.Empty(record.Wrote(new("AB 9", Support, null, ""), []));
    }

    [Fact]
    public void A_letter_counts_once_however_many_tell_of_it()
    {
        CityAction[] others = [Outside with { Body = "AFLOOR" }, Outside with { City = new("ojai") }, Written with { Letter = 2 }];

        Assert.Equal([Written], CityAction.WithoutRepeats([Outside, Written, Outside with { Body = null }]));
        Assert.Equal([Outside], CityAction.WithoutRepeats([Outside with { On = Today.AddDays(1) }, Outside]));
        Assert.Equal(4, CityAction.WithoutRepeats([Written, .. others]).Length);
    }

    [Fact]
    public void An_officials_call_about_one_vote_counts_once_however_often_she_reports_it()
    {
        var atHearing = Outside with { Kind = CityActionKind.Call, Caller = new("mayor"), Legislators = [new("1")] };
        var toAlert = atHearing with { On = Today.AddDays(1) };
        CityAction[] others =
        [
            atHearing with { Caller = new("vice-mayor") },
            atHearing with { Legislators = [new("2")] },
            atHearing with { Body = "AFLOOR" },
            atHearing with { Words = Oppose },
        ];

        Assert.Equal([toAlert], CityAction.WithoutRepeats([atHearing, toAlert, toAlert with { Body = null }]));
        Assert.Equal([atHearing, .. others], CityAction.WithoutRepeats([atHearing, .. others]));
    }

    [Fact]
    public void Members_see_letters_and_only_staff_see_calls()
    {
        CityActionList record = new([Written, Outside with { Kind = CityActionKind.Call }, Outside with { Kind = CityActionKind.Meeting }]);

        Assert.Equal([Written], CityActionList.For(By.Person("davis").Looking(), record).Rows);
        Assert.Same(record, CityActionList.For(By.Person("staff", Duty.Staff).Looking(), record));
    }
}
