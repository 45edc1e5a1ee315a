using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Inbox;
using CalCities.Collab.Front;

namespace CalCities.Collab.Hearings;

/// <summary>Suspense day, from staff's sheet to followers' mailboxes.</summary>
public sealed class SuspenseSheetTests : HearingMailSteps
{
    private static readonly string[] Results = ["Do pass", "Do pass as amended", "Held under submission", "Two-year bill"];
    private static readonly string[] Told =
        ["Passed: Do pass", "Passed: Do pass as amended", "Held in committee: Under submission", "Made a two-year bill"];

    private static readonly HearingId Hearing = HearingId.Of("CX25", Monday);
    private static readonly string Sheet = $"/hearings/{Hearing}/suspense";

    [Fact]
    public async Task Sixty_results_take_sixty_presses_and_one_confirmation_and_a_follower_gets_one_email()
    {
        var bills = await Task.WhenAll(Enumerable.Range(1, 61).Select(Bill));
        await List(Hearing, "Appropriations", "Upon adjournment of Session", bills);
        var atOnce = MailChoices.Usual;
        Members.MemberId[] followers =
        [
            await Mayor("Arcata", atOnce),
            await Mayor("Biggs", atOnce with { Ways = atOnce.Ways.Add(InboxKind.HearingResults, MailWay.InDigest) }),
            await Mayor("Colma", atOnce with { QuietFrom = 8, QuietUntil = 12 }),
            await Mayor("Davis", MailChoices.Usual.Without(InboxKind.Bills)),
        ];
        await CaughtUp();
        await Task.WhenAll(from member in followers.Append(Staff) from bill in bills[..60] select Follow(member, bill));
        using var browser = await Host.Browser(Staff);
        var page = await browser.Read(Sheet);
        var rows = page.QuerySelectorAll("[role=radiogroup]");
        Assert.Equal(60, rows.Length);
        await browser.AssertRefused(HearingRefusals.BadMarks, Sheet, "SheetInput", ($"mark-{bills[0]}", "Vetoed"));

        foreach (var (place, row) in rows.Index())
            Mark(row, Results[place % 4]);
        page = await browser.Press(page, "Confirm results");

        Assert.Equal(Enumerable.Range(0, 60).Select(place => $"Reported: {Results[place % 4]}"), page.Says(".reported"));
        var mails = await Sent();
        Assert.Equal(["arcata@city.example"], mails.Select(mail => mail.To));
        Clock.Later = TimeSpan.FromHours(28);
        mails = [.. mails, .. await Sent()];
        Assert.Equal(["arcata@city.example", "biggs@city.example", "colma@city.example"], mails.Select(mail => mail.To));
        Assert.All(mails, mail =>
        {
            Assert.Equal("Results of the December 28 Assembly Appropriations hearing: 60 updates", mail.Subject);
            Assert.Equal(Enumerable.Range(0, 60).Select(place => $"- AB {place + 1}: {Told[place % 4]}."),
                mail.Text.ReplaceLineEndings("\n").Split('\n').Where(line => line.StartsWith("- ", StringComparison.Ordinal)));
        });
    }

    [Fact]
    public async Task A_sheet_that_missed_a_result_reports_nothing_and_keeps_its_other_marks_and_then_corrects_it()
    {
        BillId[] bills = [await Bill(1), await Bill(2), await Bill(3)];
        await List(Hearing, "Appropriations", "9 a.m.", bills);
        var list = new BillListId("mine");
        await Do(Staff, list, new BillListCommand.Create("Mine", new Sharing(null, null)));
        await Do(Staff, list, new BillListCommand.Add([.. bills.Select(bill => new NewBill(bill))]));
        await Do(Staff, list, new BillListCommand.Edit([.. bills[..2]]) { Owner = new(Staff) });
        await CaughtUp();
        await Task.WhenAll(bills.Select(bill => Unfollow(Staff, bill)));
        using var browser = await Host.Browser(Staff);
        var page = await browser.Read(Sheet);
        Assert.Equal(2, page.QuerySelectorAll("[role=radiogroup]").Length);
        foreach (var row in page.QuerySelectorAll("[role=radiogroup]"))
            Mark(row, "Do pass");
        await Do(Staff, Hearing, new HearingCommand.ReportResults([new(bills[0], SuspenseResult.Held, 0)]));

        page = await browser.Press(page, "Confirm results");

        Assert.Equal([HearingRefusals.ResultChanged.Sentence], page.Errors());
        Assert.Equal(["Reported: Held under submission"], page.Says(".reported"));
        Assert.Equal(["Held under submission", "Do pass"], page.Says("label:has(:checked)"));
        Mark(page.QuerySelector("[role=radiogroup]")!, "Two-year bill");
        page = await browser.Press(page, "Confirm results");
        Assert.Equal(["Reported: Two-year bill", "Reported: Do pass"], page.Says(".reported"));

        using var mayor = await Host.Browser(await Mayor("Davis", MailChoices.Usual));
        Assert.NotEqual(HttpStatusCode.OK, await mayor.StatusOf(Sheet));
    }

    private static void Mark(IElement row, string result)
    {
        foreach (var choice in row.QuerySelectorAll<IHtmlInputElement>("input"))
            choice.IsChecked = choice.ParentElement!.TextContent.Trim() == result;
    }
}
