using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Bills.Analyses;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Bills.SomeWordFiles;

namespace CalCities.Collab.Bills;

/// <summary>From the extract to the pages of a bill, on the whole program.</summary>
public sealed class AnalysisPagesTests
{
    private const string Bill = "/bills/202520260SB9002";

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Analyses_are_listed_read_and_downloaded_under_their_own_bill()
    {
        await using var host = await WholeHost.Start();
        var word = Word($"<w:p>{Run("&lt;script&gt; ")}{Run("shall", "<w:strike/>")}</w:p>");
        using var folder = new ExtractFolder().WithAnalysis(1, word, "202520260SB9002", "2025-04-01")
            .WithAnalysis(2, "%PDF-1.7"u8.ToArray(), "202520260SB9002", "2025-04-02")
            .WithAnalysis(3, null, "202520260SB9002", "2025-04-03")
            .With("BILL_VERSION_TBL", rows => rows.Replace("`Housing element.`", "`Bus fares.`", StringComparison.Ordinal));
        await BillImport.Of(host.Services).Run(folder.Path, cancel: Cancel);
        using var browser = await host.Browser(await host.Join("reader", "Council member", "Fresno"));

        var card = (await Page(browser, $"{Bill}?tab=text")).QuerySelector("[aria-labelledby=analyses]")!;
        Assert.Equal(
            ("Assembly Local Government", "Apr 3, 2025 · not in the hub", "On the version of Feb 19, 2025"),
            (Words(card, "b"), Words(card, "li .muted"), Words(card, "li .line")));
        Assert.Equal(
            [$"{Bill}/analyses/2", $"{Bill}/analyses/1",
                "https://leginfo.legislature.ca.gov/faces/billAnalysisClient.xhtml?bill_id=202520260SB9002"],
            card.QuerySelectorAll("a").Select(link => link.GetAttribute("href")));

        var page = await Page(browser, $"{Bill}/analyses/1");
        Assert.Equal("Assembly Local Government analysis of SB 9002", Words(page, "h1"));
        Assert.Equal("<script> [struck: shall]", Words(page, "article"));
        Assert.StartsWith("This analysis covers an earlier version. The bill was rewritten",
            Words(page, "main .stale"), StringComparison.Ordinal);
        Assert.StartsWith(AnalysisText.OtherFormat, Words(await Page(browser, $"{Bill}/analyses/2"), "article"), StringComparison.Ordinal);

        using var download = await browser.Open($"{Bill}/analyses/1/original");
        var sent = download.Content.Headers.ContentDisposition!;
        Assert.Equal(("attachment", "SB 9002 analysis, Assembly Local Government, 2025-04-01.docx"),
            (sent.DispositionType, sent.FileNameStar));
        Assert.Equal(word, await download.Content.ReadAsByteArrayAsync(Cancel));

        string[] others = [$"{Bill}/analyses/3", $"{Bill}/analyses/x", "/bills/202520260AB9001/analyses/1", "/bills/x/analyses/1"];
        foreach (var address in others)
        {
            Assert.Equal("Analysis not found", Words(await Page(browser, address), "h1"));
            using var missing = await browser.Open($"{address}/original");
            Assert.Equal(HttpStatusCode.NotFound, missing.StatusCode);
        }
    }

    [Fact]
    public async Task Every_real_digest_starts_with_a_sentence_that_stands_alone_and_unfolds()
    {
        var data = Repository.Shared("data");
        Assert.SkipWhen(data is null, "The Legislature's data is not beside the project (../shared/data).");
        await using var host = await WholeHost.Start();
        foreach (var extract in new[] { "pubinfo_1999", "pubinfo_later_sb275", "pubinfo_later_two_bills" })
            await BillImport.Of(host.Services).Run(Path.Combine(data, extract), cancel: Cancel);
        using var browser = await host.Browser(await host.Join("analyst", "Council member", "Davis"));

        var page = await Page(browser, "/bills/202520260AB831");
        Assert.StartsWith("This bill would make it unlawful for any person or entity", Words(page, ".does"), StringComparison.Ordinal);
        Assert.StartsWith("Existing law prohibits specified unfair acts", Words(page, ".digest p"), StringComparison.Ordinal);

        var excerpts = await RealExcerpts(host);
        Assert.InRange(excerpts.Count, 50, int.MaxValue);
        Assert.All(excerpts, excerpt => Assert.Matches(@"\A(?:This (?:bill|measure)|Existing|Under existing) ", excerpt));
        Assert.All(excerpts, excerpt => Assert.DoesNotMatch(@"\AThis [^.]*\b(?:above|instead|these|this eligibility)\b", excerpt));
    }

    private static async Task<List<string>> RealExcerpts(WholeHost host)
    {
        var files = host.Services.GetRequiredService<FileStore>();
        var bills = await host.Services.GetRequiredService<BillQueries>().Find(new BillSearch(), Cancel);
        List<string> excerpts = [];
        foreach (var stream in bills.Rows.Select(row => row.Id.Stream))
        {
            var events = await host.Grains.GetGrain<IStreamGrain<BillEvent>>(GrainId.Create(stream.Type, stream.Key)).ReadAfter(0);
            foreach (var words in events.Events.Aggregate(BillView.Unknown, BillView.Fold).Words.Values)
                excerpts.Add(ShortDigest.Of((await files.ReadBillText(words.Text, Cancel))!.Digest));
        }

        return excerpts;
    }

    private static async Task<IElement> Page(HttpClient browser, string address)
    {
        using var answer = await browser.Open(address);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return (await new HtmlParser().ParseDocumentAsync(await answer.Content.ReadAsStringAsync(Cancel), Cancel)).Body!;
    }

    private static string Words(IElement within, string selector) =>
        string.Join(' ', within.QuerySelector(selector)!.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
