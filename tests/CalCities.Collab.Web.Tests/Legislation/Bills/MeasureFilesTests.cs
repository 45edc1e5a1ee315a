using System.Net;
using AngleSharp.Html.Parser;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Bills;

/// <summary>Texts of a measure that staff entered, sent and read by browsers through the whole program.</summary>
public sealed class MeasureFilesTests : IAsyncLifetime
{
    private static readonly BillNumber Rule = new("20252026", 0, "RULE", 1);
    private readonly LogLines log = new();
    private WholeHost host = null!;
    private HttpClient staff = null!, davis = null!;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        host = await WholeHost.StartWith(services => services.AddSingleton<ILoggerProvider>(log));
        var member = await host.Join("staff", "Staff", null, Duty.Staff);
        staff = await host.Browser(member);
        davis = await host.Browser(await host.Join("davis", "Mayor", "Davis"));
        var entered = Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(member), Rule.Id, new("enter"), new BillCommand.Enter(Rule, "Small engines", new("Air Resources Board", "2026-07", null, "")), Cancel));
        await host.CaughtUp(entered.Position);
    }

    public async ValueTask DisposeAsync()
    {
        staff.Dispose();
        davis.Dispose();
        await host.DisposeAsync();
        log.Dispose();
    }

    [Fact]
    public async Task What_staff_send_is_a_version_that_everyone_opens_as_it_was()
    {
        byte[] text = [.. "%PDF-1.7 "u8, .. System.Security.Cryptography.RandomNumberGenerator.GetBytes(600_000)];
        await IsAccepted(await Send(staff, "proposed.pdf", text, "act-1"));
        await IsAccepted(await Send(staff, "proposed.pdf", text, "act-1"));

        var hash = Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(text));
        using var opened = await davis.Open($"/bills/{Rule.Id}/files/{hash}");
        Assert.Equal((HttpStatusCode.OK, "application/pdf", "attachment"), (opened.StatusCode, opened.Content.Headers.ContentType?.MediaType, opened.Content.Headers.ContentDisposition?.DispositionType));
        Assert.Equal(text, await opened.Content.ReadAsByteArrayAsync(Cancel));
        Assert.Equal(2, (await host.Grains.GetGrain<IBillGrain>(Rule.Id.Value).ReadAfter(5)).Events.Length);
    }

    [Fact]
    public async Task A_PDF_with_text_under_a_box_is_not_added()
    {
        using var answer = await Send(staff, "proposed.pdf", Papers.SomePdfs.Boxed(), "boxed");

        Assert.Equal([$"file: The file was not added. {PdfRefusals.Covered(1).Sentence}"], await answer.Errors());
    }

    [Fact]
    public async Task What_is_no_text_or_comes_from_no_staff_is_not_taken_and_what_the_measure_does_not_name_is_not_handed_out()
    {
        (string, byte[], Refusal)[] refused =
        [
            ("proposed.pdf", "<script>"u8.ToArray(), MeasureFileRefusals.NotAText),
            ("proposed.html", "<script>"u8.ToArray(), MeasureFileRefusals.NotAText),
            ("proposed.txt", [], MeasureFileRefusals.NoFile), ("long.pdf", new byte[25 * 1024 * 1024], MeasureFileRefusals.NoFile),
        ];
        foreach (var (name, content, refusal) in refused)
        {
            using var answer = await Send(staff, name, content, refusal.Code);
            var page = await new HtmlParser().ParseDocumentAsync(await answer.Text());
            Assert.Equal([$"file: {refusal.Sentence}"], page.Errors());
            Assert.Equal(["Proposed text", "2026-01-05"],
                page.QuerySelectorAll("#version-name, #version-on").Select(field => field.GetAttribute("value")), StringComparer.Ordinal);
        }
        Assert.NotEqual($"/bills/{Rule.Id}", (await Send(davis, "proposed.txt", "Text"u8.ToArray(), "d")).LeadsTo());
        Assert.Equal(5, (await host.Grains.GetGrain<IBillGrain>(Rule.Id.Value).ReadAfter(0)).Events.Length);

        // Rosters are kept in the same place.
        var files = host.Services.GetRequiredService<FileStore>();
        var roster = await files.Save(RosterFileKinds.Roster, "email\nmayor@davis.example"u8.ToArray(), Cancel);
        var unnamed = await files.Save(MeasureEndpoints.TextKind, "The text of another measure"u8.ToArray(), Cancel);
        Assert.Equal(HttpStatusCode.NotFound, (await davis.Open($"/bills/{Rule.Id}/files/{roster}")).StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, (await davis.Open($"/bills/{Rule.Id}/files/{unnamed}")).StatusCode);

        // A program of staff's can put any hash into a command.
        var forged = new BillCommand.AddVersion("Roster", new(2026, 1, 5), new("roster.txt", roster));
        Assert.IsType<Outcome.Recorded>(
            await host.Dispatcher.Execute(Caller.InProcess(new("staff")), Rule.Id, new("forged"), forged, Cancel));
        Assert.Equal(HttpStatusCode.NotFound, (await staff.Open($"/bills/{Rule.Id}/files/{roster}")).StatusCode);
    }

    private async Task IsAccepted(HttpResponseMessage answer)
    {
        var page = await new HtmlParser().ParseDocumentAsync(await answer.Text());
        var said = page.QuerySelector("main")?.TextContent ?? page.Body?.TextContent;
        Assert.True(answer.LeadsTo() == $"/bills/{Rule.Id}",
            $"{answer.StatusCode}, {log.Failures.LastOrDefault()?.Message}: {PlainText.Line(said)}\n{string.Join('\n', log.Failures)}");
    }

    private static async Task<HttpResponseMessage> Send(HttpClient browser, string name, byte[] content, string formId)
    {
        var page = await browser.GetStringAsync(new Uri("/me/notices", UriKind.Relative), Cancel);
        const string Before = "name=\"__RequestVerificationToken\" value=\"";
        var start = page.IndexOf(Before, StringComparison.Ordinal) + Before.Length;
        using var form = new MultipartFormDataContent
        {
            { new StringContent(page[start..page.IndexOf('"', start)]), "__RequestVerificationToken" },
            { new StringContent("Proposed text"), "name" },
            { new StringContent("2026-01-05"), "on" },
            { new StringContent(nameof(VersionForm.VersionInput)), "_handler" },
            { new StringContent(formId), "form-id" },
            { new ByteArrayContent(content), "file", name },
        };
        return await browser.PostAsync(new Uri($"/bills/{Rule.Id}/versions", UriKind.Relative), form, Cancel);
    }
}
