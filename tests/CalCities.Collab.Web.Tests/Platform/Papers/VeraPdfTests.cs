using System.Diagnostics;
using System.Xml.Linq;
using CalCities.Collab.Briefings;
using CalCities.Collab.Front;
using CalCities.Collab.Meetings;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using SkiaSharp;

namespace CalCities.Collab.Papers;

/// <summary>veraPDF checks the hub's PDFs against PDF/UA-1. The files stay in artifacts/pdf, to be looked at.</summary>
[Long]
public sealed class VeraPdfTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private readonly string validator = Needs.Program("veraPDF (verapdf on conda-forge), or micromamba for ./test.sh --long", "verapdf");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_kind_of_PDF_passes_and_so_does_a_packet_of_them_until_another_programs_file_joins_it()
    {
        const string Packet = "/meetings/eq-later/packet";
        var meeting = new MeetingId("eq-later");
        await EarnCertificate();
        using var chair = await hub.BrowserOf("eq-chair");
        var files = new Dictionary<string, byte[]>(StringComparer.Ordinal) { ["unusual.pdf"] = Unusual() };
        foreach (var address in DemoDownloads.Addresses(hub, ".pdf"))
            files[address[1..].Split('?')[0].Replace('/', '-')] = await DemoDownloads.Get(hub, address);

        // The first file is on two items, and another is itself a packet.
        var groups = files.Values.Chunk(5).Append([files["unusual.pdf"]]).ToList();
        foreach (var (index, group) in groups.Index())
        {
            await Do("eq-chair", meeting.Stream, new MeetingCommand.AddItem(new(ItemKind.Action, "Reports", null, null, [])));
            foreach (var file in group)
                await Attach(file, item: index + 2);
        }

        files["packet-of-all.pdf"] = await DemoDownloads.Get(hub, $"{Packet}.pdf");
        Assert.Equal(groups.Sum(group => group.Length), (await PdfTags.Of(files["packet-of-all.pdf"])).Count(tag => tag == "Part"));
        await Attach(SomePdfs.Saying("Typed elsewhere"), item: 1);
        files["mixed.pdf"] = await DemoDownloads.Get(hub, $"{Packet}.pdf");

        // It makes no claim (5), and the upload's font is not embedded (7.21.4.1).
        Assert.Equal("mixed.pdf 5, mixed.pdf 7.21.4.1", await BrokenClauses(files));

        async Task Attach(byte[] file, int item) => Assert.Empty(
            (await chair.Press(await chair.Read(Packet), "Upload", ("item", item), ("file", file), ("readers", "Members"))).Errors());
    }

    /// <summary>What the demonstration lacks: a letterhead, headings out of order, a long redline, and letters that no font has.</summary>
    private static byte[] Unusual()
    {
        using var bitmap = new SKBitmap(600, 100);
        bitmap.Erase(SKColors.Navy);
        using var jpeg = bitmap.Encode(SKEncodedImageFormat.Jpeg, 90);
        var struck = string.Concat(Enumerable.Repeat("Roads and parks. ", 300));
        var paper = new Paper("Fees & <rates>",
        [
            new PaperPart.Heading(3, "市長 시장 عمدة महापौर"),
            PaperPart.Plain("No font has \U0010FFF0,\ta tab or a \uFEFFjoiner."),
            new PaperPart.Heading(1, "Changes"),
            new PaperPart.Heading(3, "Terms"),
            new PaperPart.Paragraph([new(struck, PaperLook.Struck), new("See https://example.org ਮੇਅਰ", PaperLook.Added)]),
            new PaperPart.Table("Votes", ["", "Vote"], [1, 1], [["Davis", ""]]),
            new PaperPart.Points(IsNumbered: false, [[], [new("Parks")]]),
            new PaperPart.Roll("Present", ["Davis", "Ojai"]),
        ]);
        return PaperPdf.Of(paper with { Letterhead = new(jpeg.ToArray(), bitmap.Width, bitmap.Height) }, TestFonts.OfAllScripts());
    }

    private async Task EarnCertificate()
    {
        var (briefing, mayor) = (new BriefingId("rental-tax").Stream, Particulars.Of("Mayor", "Davis"));
        await Do("staff", briefing, new BriefingCommand.End());
        await Do("staff", briefing, new BriefingCommand.CorrectMinutes(new("eq-chair"), 10) { Particulars = mayor });
    }

    private async Task Do(string persona, StreamId to, ICommand command)
    {
        await using var client = await (await HubSession.SignIn(hub.Address, persona)).Connect(Cancel);
        var answer = await client.Execute(to, Guid.NewGuid().ToString("N"), command, Cancel);
        Assert.True(answer.Outcome is Api.ExecuteAnswer.Recorded, $"{command}: {answer}");
    }

    private async Task<string> BrokenClauses(Dictionary<string, byte[]> files)
    {
        var folder = Directory.CreateDirectory(Repository.Artifacts("pdf")).FullName;
        foreach (var (name, content) in files)
            await File.WriteAllBytesAsync(Path.Combine(folder, name), content, Cancel);
        var start = new ProcessStartInfo(validator, ["--flavour", "ua1", "--format", "xml", .. files.Keys]);
        (start.WorkingDirectory, start.RedirectStandardOutput) = (folder, true);
        using var process = Process.Start(start)!;
        var report = await XDocument.LoadAsync(process.StandardOutput, LoadOptions.None, Cancel);
        Assert.Equal(files.Count, report.Descendants("validationReport").Count());
        var broken = from job in report.Descendants("job")
                     from rule in job.Descendants("rule")
                     select $"{Path.GetFileName(job.Descendants("name").First().Value)} {rule.Attribute("clause")?.Value}";
        return string.Join(", ", broken.Order(StringComparer.Ordinal));
    }
}
