using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using CalCities.Collab.Bills;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Extracts;

/// <summary>Extracts come in through the folder and the page, on the whole program.</summary>
public sealed class ImportsPageTests(WholeHost shared) : IClassFixture<WholeHost>, IAsyncLifetime
{
    private readonly ExtractFolder extract = new();
    private WholeHost host = null!;
    private HttpClient admin = null!;

    private string Inbox => host.Services.GetRequiredService<IOptions<ExtractOptions>>().Value.Folder!;

    public async ValueTask InitializeAsync()
    {
        host = OwnHubAttribute.IsOnThisTest ? await WholeHost.Start() : shared;
        admin = await host.Browser(await host.Join(new OwnIds()["admin"], "Administrator", null, Duty.Admin));
    }

    public async ValueTask DisposeAsync()
    {
        admin.Dispose();
        extract.Dispose();
        if (host != shared)
            await host.DisposeAsync();
    }

    [Fact, OwnHub]
    public async Task An_admin_uploads_an_extract_and_the_page_says_what_came_of_it()
    {
        using var sent = await Upload(admin, await File.ReadAllBytesAsync(extract.WithTexts().Zip(), Xunit.TestContext.Current.CancellationToken));
        Assert.Equal(HttpStatusCode.Redirect, sent.StatusCode);

        var page = await Until(page => page.Contains("4 bills: 4 new, 0 changed, 0 unchanged", StringComparison.Ordinal));

        Assert.DoesNotContain("An import is in progress", page, StringComparison.Ordinal);
        await Until(_ => Directory.GetFiles(Inbox).Length == 0);   // it is put away after its result is told
        Assert.Single(Directory.GetFiles(Path.Combine(Inbox, "imported"), "upload-*.zip"));
    }

    [Fact]
    public async Task Staff_see_each_unknown_value_with_its_table_column_count_and_effect()
    {
        using var staff = await host.Browser(await host.Join("staff", "Staff", null, Duty.Staff));
        extract.With("BILL_SUMMARY_VOTE_TBL", text => text.Replace("(PASS)", "(CALL)", StringComparison.Ordinal));

        await BillImport.Of(host.Services).Run(extract.Path, cancel: Xunit.TestContext.Current.CancellationToken);

        Assert.Contains("BILL_SUMMARY_VOTE_TBL, vote_result: “(CALL)” in 3 rows. The roll call was stored without a result.",
            await Page(staff), StringComparison.Ordinal);
    }

    [Fact, OwnHub]
    public async Task After_a_session_has_ended_the_admin_is_told_to_import_a_later_extract()
    {
        extract.InSession("20232024").With("BILL_TBL", text => text.Replace("\t2025-", "\t2023-", StringComparison.Ordinal));

        await BillImport.Of(host.Services).Run(extract.Path, cancel: Xunit.TestContext.Current.CancellationToken);

        foreach (var address in new[] { "/admin", "/admin/imports" })
            Assert.Contains("Import a pubinfo_2023.zip from after November 30, 2024", await Page(admin, address), StringComparison.Ordinal);
    }

    [Fact, OwnHub]
    public async Task A_file_that_is_no_extract_is_refused_with_the_reason_and_put_aside()
    {
        Directory.CreateDirectory(Inbox);
        extract.With("BILL_HISTORY_TBL", text => text[..^10]);
        File.Copy(extract.Zip(), Path.Combine(Inbox, "torn.zip"));

        await Until(page => page.Contains("Nothing was changed. BILL_HISTORY_TBL.dat breaks off in line 21.", StringComparison.Ordinal));

        await Until(_ => File.Exists(Path.Combine(Inbox, "refused", "torn.zip")));   // it is put away after its result is told
        using var sent = await Upload(admin, Encoding.UTF8.GetBytes("Dear member, the board meets on Friday."));
        Assert.Contains("That isn’t a zip file.", await Page(admin, sent.Headers.Location!.ToString()), StringComparison.Ordinal);
        Assert.DoesNotContain("Call this number", await Page(admin, "/admin/imports?problem=Call%20this%20number&done=Call%20this%20number&said=Call%20this%20number"), StringComparison.Ordinal);
        Assert.Empty(Directory.GetFiles(Inbox));
    }

    [Fact, OwnHub]
    public async Task Uploads_at_the_same_time_don_t_disturb_each_other()
    {
        await Page(admin);   // the browser has the cookie that the forms' tokens belong to
        foreach (var sent in await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Upload(admin, "PK\u0003\u0004"u8.ToArray()))))
        {
            using (sent)
                Assert.Equal("/admin/imports?done=here", sent.Headers.Location?.ToString());
        }
    }

    [Fact]
    public async Task An_upload_with_no_file_or_an_empty_one_is_refused()
    {
        using var onlyToken = new MultipartFormDataContent { { new StringContent("token"), "__RequestVerificationToken" } };

        using var plain = await admin.Submit("/admin/imports", "/admin/imports/upload");
        using var missing = await admin.PostAsync(new Uri("/admin/imports/upload", UriKind.Relative), onlyToken);
        using var empty = await Upload(admin, []);

        Assert.All([plain, missing, empty], sent => Assert.Equal("/admin/imports?problem=NoFile", sent.LeadsTo()));
    }

    [Fact, OwnHub]
    public async Task An_upload_that_cannot_be_written_is_refused()
    {
        host.Services.GetRequiredService<IOptions<ExtractOptions>>().Value.Folder = Path.Combine(extract.Zip(), "inbox");

        using var sent = await Upload(admin, "PK\u0003\u0004"u8.ToArray());

        Assert.Equal((HttpStatusCode.Redirect, "/admin/imports?problem=NotWritten"), (sent.StatusCode, sent.LeadsTo()));
    }

    [Fact]
    public async Task An_upload_without_the_forms_token_is_refused_before_it_is_written()
    {
        using var sent = await Upload(admin, await File.ReadAllBytesAsync(extract.Zip(), Xunit.TestContext.Current.CancellationToken), token: "forged");

        Assert.Equal("/admin/imports?problem=TooLate", sent.Headers.Location?.ToString());
        Assert.Contains("This page expired", await Page(admin, "/admin/imports?problem=TooLate"), StringComparison.Ordinal);
        Assert.Empty(Directory.CreateDirectory(Inbox).GetFileSystemInfos());   // the hub makes the folder at its first check
    }

    private async Task<HttpResponseMessage> Upload(HttpClient browser, byte[] file, string? token = null)
    {
        token ??= Regex.Match(await Page(browser), "name=\"__RequestVerificationToken\" value=\"([^\"]+)\"").Groups[1].Value;
        using var form = new MultipartFormDataContent { { new StringContent(token), "__RequestVerificationToken" }, { new ByteArrayContent(file), "file", "../../pubinfo_daily_Mon.zip" } };
        using var request = new HttpRequestMessage(HttpMethod.Post, "/admin/imports/upload") { Content = form };
        request.Headers.Add("Origin", host.Address.GetLeftPart(UriPartial.Authority));
        return await browser.SendAsync(request, Xunit.TestContext.Current.CancellationToken);
    }

    private async Task<string> Until(Func<string, bool> shown)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var look = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        string page;
        while (!shown(page = await Page(admin)))
            Assert.True(await look.WaitForNextTickAsync(patience.Token));
        return page;
    }

    private static async Task<string> Page(HttpClient browser, string address = "/admin/imports") => WebUtility.HtmlDecode(await browser.GetStringAsync(new Uri(address, UriKind.Relative), Xunit.TestContext.Current.CancellationToken));
}
