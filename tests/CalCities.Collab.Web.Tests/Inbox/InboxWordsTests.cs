using CalCities.Collab.Following;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Inbox;

/// <summary>What the inbox and its mails say of a bill.</summary>
[Quick]
public sealed class InboxWordsTests
{
    [Fact]
    public void A_bill_that_became_another_one_is_called_so_also_among_other_changes()
    {
        var replaced = Row(InboxNews.Bill, 2, "Replaced", "It is now about: Sweepstakes.");
        Assert.Equal("AB 831: amended into a different bill (a “gut and amend”)", InboxWords.Title(new InboxEntry([replaced], true)));
        Assert.Equal("AB 831: amended into a different bill (a “gut and amend”); 3 changes in all", InboxWords.Title(new InboxEntry([Row(InboxNews.Bill, 3, "HearingSet", ""), replaced, Row(InboxNews.Bill, 1, "Amended", "")], true)));
        Assert.Equal("2 changes of AB 831", InboxWords.Title(new InboxEntry([Row(InboxNews.Bill, 3, "HearingSet", ""), Row(InboxNews.Bill, 1, "Amended", "")], true)));
    }

    [Theory]
    [InlineData("Vetoed:Support", "Board of Directors", null, "The league’s position was Support (Board of Directors). Vetoed by Governor.")]
    [InlineData("Vetoed:Support", "", Position.Oppose, "The league’s position was Support (under existing policy). Your city’s was Oppose. Vetoed by Governor.")]
    [InlineData("Vetoed:", "", Position.Oppose, "The league had taken no position on its final text. Your city’s was Oppose. Vetoed by Governor.")]
    public void An_outcome_says_what_the_league_and_ones_own_city_asked(string part, string body, Position? city, string line) =>
        Assert.Equal(line, InboxWords.Line(Row(InboxNews.Outcome, 1, part, "Vetoed by Governor.") with { By = body, CityAsked = city }));

    private static InboxRow Row(InboxNews news, long position, string part, string words) =>
        new(position, 0, news, new SubjectId("bill/202520260AB831"), "AB 831", "", "", words, null, 0, By.Start, null, null, "", null) { Part = part };
}
