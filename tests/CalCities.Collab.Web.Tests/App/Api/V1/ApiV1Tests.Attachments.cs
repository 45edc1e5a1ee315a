using System.IO.Compression;
using CalCities.Collab.Records;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Api.V1;

// The demonstration's posts with a file and with passages.
public sealed partial class ApiV1Tests
{
    private const string WithPassages = "ab1018-automated-decisions", EarlierPrint = "20250AB101895AMD";
    private const string Yearly = "A city shall review each sample system every year and publish its findings.";

    [Fact]
    public async Task A_post_names_its_files_and_its_passage_only_if_it_has_them()
    {
        using var program = await hub.ProgramOf("gtlr-chair");
        var (_, page) = await program.Ask($"/api/v1/threads/{WithPassages}/posts");
        var posts = page.GetProperty("items").EnumerateArray().ToDictionary(post => post.Text("id")!, StringComparer.Ordinal);
        var file = posts["attached"].GetProperty("attachments")[0];
        Assert.Equal(("Questions for a vendor.pdf", "application/pdf"), (file.Text("name"), file.Text("type")));
        Assert.Equal(EarlierPrint, posts["changed"].GetProperty("passage").Text("version"));
        Assert.False(posts["attached"].TryGetProperty("passage", out _) || posts["changed"].TryGetProperty("attachments", out _));
    }

    [Theory]
    [InlineData("staff", "- Attached Questions for a vendor.pdf (PDF, 1 KB), in the hub at /threads/ab1018-automated-decisions/posts/")]
    [InlineData("gtlr-member-25", $"It quotes version {EarlierPrint} of the bill:\n\n```text\n{Yearly}\n```")]
    public async Task The_record_names_a_post_s_files_and_has_the_words_of_its_passage(string author, string expected)
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        var reader = new Viewer(new(author), new Profile("Mayor", "Davis", Duty.None, []));
        var head = await hub.Services.GetRequiredService<RecordQueries>().Head(cancel);
        using var written = new MemoryStream();
        await RecordZip.Write(written, TestClock.Now, record => hub.Services.GetRequiredService<RecordExport>()
            .Write(record, RecordOf.Person(reader), reader.Profile, new RecordLimits(null, null, ""), head, cancel), cancel);

        await using var zip = new ZipArchive(new MemoryStream(written.ToArray()));
        var thread = zip.Entries.Single(entry => entry.Name.Contains(WithPassages, StringComparison.Ordinal));
        using var text = new StreamReader(await thread.OpenAsync(cancel));
        Assert.Contains(expected, await text.ReadToEndAsync(cancel), StringComparison.Ordinal);
    }
}
