using System.Net;
using System.Text.RegularExpressions;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bills;

/// <summary>The pages of a bill's texts, on the whole program.</summary>
public sealed class PrintPagesTests : IAsyncLifetime
{
    private readonly ExtractFolder folder = new();
    private WholeHost host = null!;
    private HttpClient browser = null!;

    public async ValueTask InitializeAsync()
    {
        host = await WholeHost.Start();
        browser = await host.Browser(await host.Join("reader", "Council member", "Fresno"));
    }

    public async ValueTask DisposeAsync()
    {
        browser.Dispose();
        folder.Dispose();
        await host.DisposeAsync();
    }

    [Fact]
    public async Task A_print_is_read_and_compared_with_the_one_before_and_hostile_words_stay_words()
    {
        folder.WithTexts().WithText(2, "Housing is for people, who need roofs, walls and windows.").WithText(3, "Housing is for all people, who need roofs, walls and windows.\n&lt;script&gt;alert(1)&lt;/script&gt;", "housing and coast");
        await Import(folder.Path);

        Assert.Contains(">Housing is for people, who need roofs, walls and windows.</p>", await Page("/bills/202520260SB9002/text/99"), StringComparison.Ordinal);
        var compared = await Page("/bills/202520260SB9002/compare/98/99"); // asked backwards
        Assert.Contains("Housing is for [added: all] people, who need roofs", Words(compared), StringComparison.Ordinal);
        Assert.Contains("&lt;script&gt;alert(1)&lt;/script&gt;", compared, StringComparison.Ordinal);
        Assert.DoesNotContain("<script>alert(1)", compared, StringComparison.Ordinal);
        Assert.DoesNotContain("gut and amend", compared, StringComparison.Ordinal);
        Assert.Contains("is for [added: all] people", Words(await Page("/bills/202520260SB9002/changes")), StringComparison.Ordinal);

        var staff = await host.Join("staff", "Lobbyist", null, Members.Duty.Staff);
        var ruling = new BillCommand.RuleOnRewrite("20250SB900298AMD", IsRewrite: true, "It is about the coast now.");
        await host.Dispatcher.Execute(staff, new BillId("202520260SB9002"), new("ruling"), ruling,
            Xunit.TestContext.Current.CancellationToken);
        compared = await Page("/bills/202520260SB9002/compare/99/98");
        var versions = await Page("/bills/202520260SB9002?tab=text");
        Assert.Contains("a gut-and-amend: It is about the coast now.", versions, StringComparison.Ordinal);
        Assert.Contains("Its subject was “Housing element.” and is now “Housing element: coastal resources.”", compared, StringComparison.Ordinal);
        Assert.Contains("It related to street trees and now relates to housing and coast.", compared, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_text_that_is_not_there_says_what_would_work()
    {
        await Import(folder.Path);

        (string Address, string Said)[] missing =
        [
            ("/bills/202520260SB9002/text/99", "The hub does not have the text of this version."),
            ("/bills/202520260SB9002/text/message", "The hub does not have the text of this version."),
            ("/bills/202520260SB9002/text/-1", "The hub does not have the text of this version."),
            ("/bills/202520260AB1/text/99", "the hub does not have this bill yet"),
            ("/bills/hello/text/99", "the hub does not have this bill yet"),
            ("/bills/202520260SB9002/compare/99/98", "The hub does not have the text of both versions."),
            ("/bills/202520260SB9002/compare/a/b", "The hub does not have the text of both versions."),
        ];
        await Assert.AllAsync(missing, async page => Assert.Contains(page.Said, await Page(page.Address), StringComparison.Ordinal));
    }

    /// <summary>The real case (../shared/data): a bill on gaming compacts became one on sweepstakes.</summary>
    [Fact]
    public async Task AB_831_is_shown_as_another_bill_with_its_sections_replaced()
    {
        if (Repository.Shared("data", "pubinfo_later_two_bills") is not { } later)
        {
            Assert.Skip("../shared/data is absent.");
            return;
        }

        await Import(later);

        var page = await Page("/bills/202520260AB831/compare/99/98");
        Assert.Contains("This is a different bill now (a “gut and amend”).", page, StringComparison.Ordinal);
        Assert.Contains("Its subject was “Gaming: Tribal-state gaming compacts.” and is now “Gambling: operation of a contest or sweepstakes.”", page, StringComparison.Ordinal);
        Assert.Contains("It related to gaming and now relates to gambling.", page, StringComparison.Ordinal);
        Assert.Contains("− Removed</span> SECTION 1. Section 12012.25 of the Government Code is amended to read:", page, StringComparison.Ordinal);
        Assert.Contains("+ Added</span> SECTION 1. Section 17539.1 of the Business and Professions Code is amended to read:", page, StringComparison.Ordinal);
        Assert.Contains(">Gaming: Tribal-state gaming compacts.</h1>", await Page("/bills/202520260AB831/text/99"), StringComparison.Ordinal);
    }

    private async Task Import(string path) => Assert.Null((await BillImport.Of(host.Services).Run(path)).NotAnExtract);

    private async Task<string> Page(string address)
    {
        using var answer = await browser.GetAsync(new Uri(address, UriKind.Relative), Xunit.TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return WebUtility.HtmlDecode((await answer.Content.ReadAsStringAsync(Xunit.TestContext.Current.CancellationToken)).Replace("&lt;", "&amp;lt;", StringComparison.Ordinal).Replace("&gt;", "&amp;gt;", StringComparison.Ordinal));
    }

    /// <summary>What is read aloud, without what stands between its pieces.</summary>
    private static string Words(string html) =>
        string.Join(' ', Regex.Replace(html, "<[^>]+>", "").Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)).Replace(" ]", "]", StringComparison.Ordinal);
}
