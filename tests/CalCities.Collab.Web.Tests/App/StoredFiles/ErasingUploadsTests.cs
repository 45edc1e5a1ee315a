using System.Net;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Files;
using CalCities.Collab.Front;
using CalCities.Collab.Papers;
using CalCities.Collab.Rosters;
using CalCities.Collab.Shell;
using SkiaSharp;

namespace CalCities.Collab.StoredFiles;

/// <summary>Filings, pictures and measures' texts are erased on the same pages as an agenda's files.</summary>
public sealed class ErasingUploadsTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_erased_filing_stays_listed_without_its_file_and_can_t_be_posted_again()
    {
        using HttpClient staff = await league.Host.Browser(RosterLeague.Staff.Member), anyone = await league.Host.Browser(null);
        (string, object)[] filing =
        [
            ("form", "Form 460"), ("from", "2024-01-01"), ("to", "2024-06-30"), ("filed", "2024-07-31"),
            ("file", SomePdfs.Saying("12 Elm Street")),
        ];
        await staff.Press(await staff.Read("/admin/filings"), "Post the filing", filing);
        Assert.Equal(HttpStatusCode.OK, await anyone.StatusOf("/fppc/1.pdf"));

        await EraseNewest("filings");

        Assert.Equal(HttpStatusCode.NotFound, await anyone.StatusOf("/fppc/1.pdf"));
        var list = await anyone.Read("/fppc");
        Assert.StartsWith("Its file was erased on", Assert.Single(list.Says("main .chip")), StringComparison.Ordinal);
        var again = await staff.Press(await staff.Read("/admin/filings"), "Post the filing", filing);
        Assert.Contains("This very file was erased", Assert.Single(again.Errors()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_article_s_picture_and_a_letterhead_become_blank()
    {
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        using var bitmap = new SKBitmap(60, 20);
        bitmap.Erase(SKColors.Navy);
        using var encoded = bitmap.Encode(SKEncodedImageFormat.Png, quality: 100);
        var photo = encoded.ToArray();
        await staff.Press(await staff.Read("/admin/front/write?kind=News"), "Publish",
            ("title", "A day in Lodi"), ("summary", "Photos."), ("body", "We met."), ("picture", photo), ("shows", "A child"));
        var saved = await staff.Press(await staff.Read("/letterhead"), "Save the letterhead", ("picture", photo));
        var letterhead = saved.QuerySelector("main img")!.GetAttribute("src")!;
        var picture = Articles.ArticleText.AddressOfPicture(HiddenContent.HashOf(Pictures.ForTheWeb(photo)!));
        Assert.Equal(("image/webp", "image/jpeg"), (await TypeOf(picture), await TypeOf(letterhead)));

        await EraseNewest("article");
        await EraseNewest("stationery");

        Assert.Equal(("image/png", "image/png"), (await TypeOf(picture), await TypeOf(letterhead)));

        async Task<string?> TypeOf(string address)
        {
            using var answer = await staff.Open(address);
            return answer.Content.Headers.ContentType?.MediaType;
        }
    }

    [Fact]
    public async Task A_measure_s_redline_is_added_when_staff_say_so_and_can_be_erased()
    {
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var (rule, redline) = (new BillNumber("20252026", 0, "RULE", 1), SomeOfficeFiles.Redline());
        var enter = new BillCommand.Enter(rule, "Small engines", new("Air Resources Board", "2026-07", null, ""));
        await league.Host.Dispatcher.Execute(Caller.InProcess(RosterLeague.Staff.Member), rule.Id, new("enter"), enter, Cancel);
        var hash = HiddenContent.HashOf(redline);
        var address = $"/bills/{rule.Id}/files/{hash}";

        Assert.Contains("with its tracked changes", await AddVersion(keeps: ""), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, await staff.StatusOf(address));
        await AddVersion(keeps: hash);
        Assert.Equal(HttpStatusCode.OK, await staff.StatusOf(address));

        await EraseNewest("bill");

        Assert.Equal(HttpStatusCode.NotFound, await staff.StatusOf(address));

        // The file's name tells its format here, so the form is sent by hand.
        async Task<string> AddVersion(string keeps)
        {
            var page = await staff.Read($"/bills/{rule.Id}/versions");
            using var form = new MultipartFormDataContent
            {
                { new StringContent("Proposed text"), "name" },
                { new StringContent("2025-01-06"), "on" },
                { new StringContent(keeps), "keeps" },
                { new ByteArrayContent(redline), "file", "text.docx" },
            };
            foreach (var field in page.QuerySelectorAll("form[enctype] [type=hidden]"))
                form.Add(new StringContent(field.GetAttribute("value")!), field.GetAttribute("name")!);
            using var answer = await staff.PostAsync(new Uri($"/bills/{rule.Id}/versions", UriKind.Relative), form, Cancel);
            return await answer.Text();
        }
    }

    [Fact]
    public async Task A_member_finds_no_list_of_uploads()
    {
        using var member = await league.Host.Browser(await league.Host.Join("mayor", "Mayor", "Lodi"));

        Assert.Equal(HttpStatusCode.NotFound, await member.StatusOf("/files"));
    }

    private async Task EraseNewest(string list)
    {
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        using var clerk = await league.Host.Browser(await league.Host.Join($"clerk-of-{list}", "Clerk", null, Duty.Clerk));
        var address = (await staff.Read($"/files?list={list}")).QuerySelector("[aria-labelledby=files] a")!.GetAttribute("href")!;
        await staff.Press(await staff.Read(address), "Send the request", ("reason", "Private"));
        var waiting = (await clerk.Read("/files")).QuerySelector("[aria-labelledby=waiting] a")!.GetAttribute("href")!;
        Assert.Contains(waiting, (await clerk.Read("/inbox?show=needs-you")).QuerySelectorAll("main a").Select(a => a.GetAttribute("href")),
            StringComparer.Ordinal);
        await clerk.Press(await clerk.Read(waiting), "Confirm and erase for good");
    }
}
