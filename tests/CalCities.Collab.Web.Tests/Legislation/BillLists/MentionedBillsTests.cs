using CalCities.Collab.Bills;
using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.BillLists;

[Quick]
public sealed class MentionedBillsTests
{
    [Theory]
    [InlineData("", 1, 0)]
    [InlineData("20252026", 0, 150)]
    [InlineData("20272028", 1, 149)]   // asked: AB 150, which only the earlier session has
    [InlineData("each", 149, 1)]
    public void The_session_of_150_bills_is_asked_once(string session, int open, int found)
    {
        var findings = new RosterFindings(new Dictionary<string, string>(StringComparer.Ordinal) { ["session"] = session });
        var mentions = new BillMentions(findings).InText(string.Join('\n', Bills("20252026", 150).Select(bill => bill.Id.Number)));

        var bills = new MentionedBills(mentions, [.. Bills("20252026", 150), .. Bills("20272028", 149)], findings);

        Assert.Equal((open, found), (findings.Open, bills.Found.Count));
        Assert.All(bills.Found, one => Assert.Equal(session == "each" ? "20252026" : session, one.Bill.Id.Number!.Years));
    }

    private static IEnumerable<BillOutline> Bills(string years, int count) =>
        Enumerable.Range(1, count).Select(number => new BillOutline(new BillNumber(years, 0, "AB", number).Id, "Water.", "Lee"));
}
