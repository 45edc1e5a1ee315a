using System.Diagnostics;
using System.IO.Compression;
using System.Net;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Letters;

/// <summary>Letters as files from the whole program: who gets which.</summary>
public sealed partial class LetterFilesTests(LetterFilesTests.League shared) : IClassFixture<LetterFilesTests.League>, IAsyncLifetime
{
    private readonly League league = OwnHubAttribute.IsOnThisTest ? new() : shared;
    private readonly BillObservation seen = OwnBills.Next();
    private readonly MemberId davis = new("davis"), ojai = new("ojai"), staff = new("staff");
    private WholeHost host = null!;
    private int sent;

    private BillId Bill => seen.Number.Id;

    public async ValueTask InitializeAsync()
    {
        if (OwnHubAttribute.IsOnThisTest)
            await league.InitializeAsync();
        host = league.Host;
        await host.Do(Bill, new BillCommand.Observe(seen));
        await Do(staff, PositionId.Of(Bill), new PositionCommand.TakeUnderPolicy(new(Voting.Position.Oppose, "", ""), "Summary, p. 12"));
        await Write(new LetterCommand.Begin(new(AddresseeKind.Floor, "AFLOOR", "Assembly"), "City of Davis"));
    }

    public ValueTask DisposeAsync() => OwnHubAttribute.IsOnThisTest ? league.DisposeAsync() : ValueTask.CompletedTask;

    [Fact]
    public async Task A_draft_is_a_file_for_its_own_city_and_a_sent_letter_for_every_member()
    {
        foreach (var file in new[] { "letter.pdf", "letter.docx" })
        {
            Assert.Equal(HttpStatusCode.NotFound, (await Get(ojai, file)).StatusCode);
            Assert.Equal(HttpStatusCode.NotFound, (await Get(staff, file)).StatusCode);
        }

        Assert.Contains("Draft, not to be sent", ReadPdf.Words(await (await Get(davis, "letter.pdf")).Content.ReadAsByteArrayAsync(Cancel)), StringComparison.Ordinal);

        await Finish();
        var read = ReadPdf.Words(await (await Get(ojai, "letter.pdf")).Content.ReadAsByteArrayAsync(Cancel));
        Assert.Contains("Keep it local.", read, StringComparison.Ordinal);
        Assert.DoesNotContain("Draft", read, StringComparison.Ordinal);
        var tags = await PdfTags.Of(await (await Get(ojai, "letter.pdf")).Content.ReadAsByteArrayAsync(Cancel));
        Assert.Matches("^Document H1 City of Davis P .* P Members of.* P Dear Assemblymembers: P Keep it local.* P Respectfully,",
            string.Join(' ', tags));
    }

    [Fact]
    public async Task A_finished_letter_says_on_top_that_it_is_not_to_be_sent_once_its_position_has_changed_and_a_sent_one_never()
    {
        await Finish();
        await Write(new LetterCommand.MarkUnsent(1));
        Assert.DoesNotContain("Not to be sent", await Read(), StringComparison.Ordinal);

        await host.CaughtUp(await Do(staff, PositionId.Of(Bill), new PositionCommand.TakeUnderPolicy(new(Voting.Position.Support, "", ""), "Summary, p. 12")));
        Assert.Contains("Not to be sent: The position has changed", await Read(), StringComparison.Ordinal);

        await host.CaughtUp(await Write(new LetterCommand.MarkSent(1, California.Day(TestClock.Now))));
        Assert.DoesNotContain("Not to be sent", await Read(), StringComparison.Ordinal);

        async Task<string> Read() => ReadPdf.Words(await (await Get(davis, "letter.pdf")).Content.ReadAsByteArrayAsync(Cancel));
    }

    /// <summary>The programs that a committee's consultant may open it with; ./test.sh installs them.</summary>
    [Fact]
    public async Task A_letter_opens_in_other_programs_with_its_words()
    {
        Needs.Program("pdftotext (poppler-utils)", "pdftotext");
        Needs.Program("LibreOffice (libreoffice-writer-nogui)", "soffice");
        await Finish();
        var folder = Directory.CreateTempSubdirectory("collab-letter-").FullName;
        try
        {
            foreach (var file in new[] { "letter.pdf", "letter.docx" })
                await File.WriteAllBytesAsync(Path.Combine(folder, file), await (await Get(davis, file)).Content.ReadAsByteArrayAsync(Cancel), Cancel);
            await Run("pdftotext", "-layout", "letter.pdf", "pdf.txt");
            await Run("soffice", $"-env:UserInstallation=file://{folder}/profile", "--headless", "--convert-to", "txt:Text (encoded):UTF8", "letter.docx");

            foreach (var read in new[] { "pdf.txt", "letter.txt" })
            {
                var words = string.Join(' ', (await File.ReadAllTextAsync(Path.Combine(folder, read), Cancel)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
                foreach (var wanted in new[] { "City of Davis", $"{seen.Number}", "Oppose", "Keep it local.", "Mayor" })
                    Assert.Contains(wanted, words, StringComparison.OrdinalIgnoreCase);
            }
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        async Task Run(string program, params string[] arguments)
        {
            using var process = Process.Start(new ProcessStartInfo(program, arguments) { UseShellExecute = false, WorkingDirectory = folder, RedirectStandardError = true, RedirectStandardOutput = true })!;
            var said = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(Cancel), process.StandardError.ReadToEndAsync(Cancel));
            await process.WaitForExitAsync(Cancel);
            Assert.True(process.ExitCode == 0, string.Concat(said));
        }
    }

    [Fact]
    public async Task Staff_alone_download_all_that_was_sent_with_a_table()
    {
        using var refused = await Record(davis);
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        await Finish();

        using var answer = await Record(staff);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        await using var zip = new ZipArchive(await answer.Content.ReadAsStreamAsync(Cancel));
        Assert.Equal(["letters.csv", "davis-1.pdf"], zip.Entries.Select(entry => entry.FullName));
        using var table = new StreamReader(await zip.Entries[0].OpenAsync(Cancel));
        var today = California.Day(TestClock.Now).ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
        Assert.Equal("city,county,division,bill,position,own_position,to,sent_on,marked_by,file\n"
            + $"Davis,Yolo,sacramento-valley,{seen.Number},Oppose,no,Assembly,{today},\"Mayor, Davis\",davis-1.pdf\n",
            (await table.ReadToEndAsync(Cancel)).ReplaceLineEndings("\n"));
    }

    private async Task Finish()
    {
        foreach (var command in new LetterCommand[]
                 {
                     new LetterCommand.Fill(1, "What your city asks, and why", "Keep it local."), new LetterCommand.Fill(1, LetterText.Signer, "Mayor"), new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 3, 4))),
                     new LetterCommand.Finish(1), new LetterCommand.MarkSent(1, California.Day(TestClock.Now)),
                 })
            await host.CaughtUp(await Write(command));
    }

    private Task<long> Write(LetterCommand command) => Do(davis, CityLettersId.Of(new("davis"), Bill), command);

    private async Task<long> Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(by), to, new($"letter-{++sent}"), command, Cancel)).Position;

    private async Task<HttpResponseMessage> Get(MemberId who, string file)
    {
        using var browser = await host.Browser(who);
        return await browser.GetAsync(new Uri($"/letters/{Bill}/davis/1/{file}", UriKind.Relative), Cancel);
    }

    private async Task<HttpResponseMessage> Record(MemberId who)
    {
        var browser = await host.Browser(who);
        return await browser.Submit("/me/record", $"/letters/{Bill}/record");
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public sealed class League : IAsyncLifetime
    {
        public WholeHost Host { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Host = await WholeHost.Start();
            await Host.Join("davis", "Mayor", "Davis");
            await Host.Join("ojai", "Mayor", "Ojai");
            await Host.Join("staff", "=cmd|staff", null, Duty.Staff);
            await Host.Do(new CityId("davis"), new CityCommand.Register("Davis", "Yolo", new GroupId("sacramento-valley")));
        }

        public ValueTask DisposeAsync() => Host.DisposeAsync();
    }
}
