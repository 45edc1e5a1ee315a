using System.IO.Compression;
using System.Net;
using System.Xml.Linq;
using CalCities.Collab.BillLists;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Positions;
using CalCities.Collab.Front;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Verdict = CalCities.Collab.PolicyAreas.Verdict;

namespace CalCities.Collab.Hearings;

/// <summary>The week of January 4, 2027, as page, Word file and email.</summary>
public sealed class WeekOfHearingsTests : HearingMailSteps
{
    private const string Details = "Upon adjournment of Session · Room 447 · Letters";

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_page_and_the_Word_file_hold_the_chosen_bills_and_no_bill_of_a_closed_discussion()
    {
        using var browser = await Host.Browser(await Prepare());

        foreach (var (scope, numbers) in new[] { ("mine", "1 2 1"), ("league", "2 3"), ("area:eq", "4") })
        {
            var page = await browser.Read($"/hearings?week=2027-01-06&bills={scope}");
            Assert.Equal(numbers.Split(' ').Select(number => $"AB {number}: Street trees: grants"), page.Says(".minded > li > a"));
        }

        using var file = await browser.GetAsync(new Uri("/hearings/week.docx?week=2027-01-04&bills=mine", UriKind.Relative), Cancel);
        await using var zip = new ZipArchive(await file.Content.ReadAsStreamAsync(Cancel));
        await using var xml = await zip.GetEntry("word/document.xml")!.OpenAsync(Cancel);
        var lines = XDocument.Load(xml).Descendants().Where(part => part.Name.LocalName == "p" && part.Value != "").Select(p => p.Value);
        Assert.Equal(
            [
                "Hearings for the week of January 4, 2027: My bills", "Wednesday, January 6", "Assembly Local Government",
                $"{Details} due Thu, Dec 31, 5:00 p.m. (estimated)", "Bill", "Subject", "Author", "Position",
                "AB 1", "Street trees: grants.", "Primero", "None", "AB 2", "Street trees: grants.", "Primero", "Support",
                "Letters due this week for later hearings", "Wed, Jan 13: Assembly Local Government",
                "1:30 p.m. · Room 447 · Letters due Thu, Jan 7, 5:00 p.m. (estimated)", "Bill", "Subject", "Author", "Position",
                "AB 1", "Street trees: grants.", "Primero", "None",
            ],
            lines.Where(line => !line.StartsWith("As of", StringComparison.Ordinal)));
        Assert.Equal(HttpStatusCode.NotFound, await browser.StatusOf("/hearings/week.docx?bills=area:none"));
    }

    [Fact]
    public async Task The_weekly_email_lists_the_hearings_that_a_member_asked_for_beside_the_league_s()
    {
        using var browser = await Host.Browser(await Prepare());
        await Mayor("Biggs", MailChoices.Usual);
        await browser.Press(await browser.Read("/me/notices"), "Save", ("hearings", "mine"), ("way-Bills", "Never"));
        Assert.Empty(await Sent());

        Clock.Later = TimeSpan.FromDays(7);
        var mails = await Sent();

        Assert.Equal(["biggs@city.example", "davis@city.example"], mails.Select(mail => mail.To));
        Assert.Contains(
            $"""
            Wed, Jan 6: Assembly Local Government
            {Details} were due Thu, Dec 31, 5:00 p.m. (estimated)
            AB 1 (Primero): Street trees: grants
            AB 2 (Primero): Street trees: grants. League’s position: Support
            AB 3 (Primero): Street trees: grants. League’s position: Support
            https://hub.example/hearings/CX15-2027-01-06

            Wed, Jan 13: Assembly Local Government
            1:30 p.m. · Room 447 · Letters due Thu, Jan 7, 5:00 p.m. (estimated)
            AB 1 (Primero): Street trees: grants
            """, mails[1].Text.ReplaceLineEndings("\n"), StringComparison.Ordinal);
        Assert.DoesNotContain("AB 1 (Primero)", mails[0].Text, StringComparison.Ordinal);
    }

    /// <summary>Davis follows AB 1 and lists AB 2. The league supports AB 2 and AB 3. A committee discusses AB 4, and AB 5 alone.</summary>
    private async Task<MemberId> Prepare()
    {
        var bills = await Task.WhenAll(Enumerable.Range(1, 5).Select(Bill));
        await List(HearingId.Of("CX15", Monday.AddDays(9)), "Local Government", "Upon adjournment of Session", bills);
        await List(HearingId.Of("CX15", Monday.AddDays(16)), "Local Government", "1:30 p.m.", bills[0]);
        var (davis, list, eq) = (await Mayor("Davis", MailChoices.Usual), new BillListId("ours"), new GroupId("eq"));
        await Host.Do(eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        await CaughtUp();
        await Follow(davis, bills[0]);
        await Do(davis, list, new BillListCommand.Create("Ours", new Sharing(null, null)));
        await Do(davis, list, new BillListCommand.Add([new NewBill(bills[1])]));
        foreach (var bill in bills[1..3])
            await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "Policy, p. 12"));
        var chair = await Host.Join("chair", "Mayor", "Colma", Duty.None, (eq, Role.Chair));
        await CaughtUp();
        await Unfollow(davis, bills[1]);
        await Do(Staff, new BillReviewId(bills[3].Number!.Years), new BillReviewCommand.Mark(eq,
            [new(new(bills[3], Verdict.Tracked, ""), Verdict.Open), new(new(bills[4], Verdict.SetAside, ""), Verdict.Open)]));
        await Do(chair, new ThreadId("closed"), new ThreadCommand.Open(eq, bills[4], "Trees again", Readers.GroupOnly));
        await CaughtUp();
        return davis;
    }
}
