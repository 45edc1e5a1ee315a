using System.Globalization;
using CalCities.Collab.Papers;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>
/// The pages that the hub writes for a packet: contents, agenda, and each item's text. An item's PDFs are bound in after its text.
/// </summary>
internal sealed class PacketPaper
{
    private readonly List<PaperPart> parts = [];
    private readonly List<Entry> entries = [];
    private readonly Packet packet;
    private readonly IReadOnlyDictionary<string, PdfCopy> copiesByHash;
    private readonly IReadOnlySet<string> refused;
    private readonly int contents;

    /// <param name="copiesByHash">The PDFs that the binder took.</param>
    /// <param name="refused">The hashes of those that failed their check.</param>
    public PacketPaper(Packet packet, IReadOnlyDictionary<string, PdfCopy> copiesByHash, IReadOnlySet<string> refused)
    {
        (this.packet, this.copiesByHash, this.refused) = (packet, copiesByHash, refused);
        parts.AddRange(packet.Opening.Select(PaperPart.Plain));
        Add(new PaperPart.Heading(1, "Contents"));
        contents = Add(new PaperPart.NewPage());   // Stands in for the table, which needs the entries.
        Add(new PaperPart.NewPage());
        entries.Add(new("Agenda", Item: null, Add(new PaperPart.Heading(1, packet.Agenda.Title))));
        parts.AddRange(packet.Agenda.Parts.Select(part => Below(part, levels: 1)));
        foreach (var item in packet.Items)
            AddItem(item);
    }

    /// <summary>The same text for a web page, where each file is a link to its original.</summary>
    public static Paper ForTheWeb(Packet packet) => new(packet.Title,
    [
        .. packet.Opening.Select(PaperPart.Plain),
        new PaperPart.Heading(1, packet.Agenda.Title),
        .. packet.Agenda.Parts.Select(part => Below(part, levels: 1)),
        .. packet.Items.SelectMany(item => PartsOf(item, file => PaperPart.Labeled(file.Label, NameOf(file.File), file.Address))),
    ]);

    /// <summary>Lays the pages out twice: the contents take the same room whatever their page numbers are.</summary>
    public void Bind(PdfBinder binder, PaperFonts fonts)
    {
        var type = new Typesetter(fonts);
        var places = new PaperPdf(WithContents(_ => 0), type).Places;
        var own = new PaperPdf(
            WithContents(entry => Start(entry).Page + 1), type, place => place.Part == contents ? Start(entries[place.Row]) : null);

        List<(PdfPage Page, string Foot)> pages = [];
        var filesAfter = entries.Where(entry => entry.IsFile).ToLookup(entry => places[(entry.Part, 0)].Page);
        foreach (var (number, page) in own.Pages.Index())
        {
            pages.Add((page, packet.Foot));
            foreach (var file in filesAfter[number])
                pages.AddRange(PagesOf(file).Select(one => (one, FormattableString.Invariant($"{packet.Foot} · Item {file.Item}"))));
        }

        var ofFiles = entries.Where(entry => entry.IsFile).ToLookup(file => file.Item, file =>
            new PdfBookmark(file.Name, Start(file), [.. file.Copy!.Bookmarks.Select(below => below.MovedBy(Start(file).Page))]));
        var bookmarks = from entry in entries
                        where !entry.IsFile
                        select new PdfBookmark(entry.Title, Start(entry), [.. ofFiles[entry.Item]]);
        binder.Finish(packet.Title, [.. pages.Select((one, index) => one.Page.WithFoot(one.Foot, index + 1, pages.Count, type))],
            [new("Contents", new(0), []), .. bookmarks], type);

        // A file begins after the page of its part. Any place moves back by the files that are bound in before it.
        PaperPlace Start(Entry entry)
        {
            var place = places[(entry.Part, 0)];
            var before = entries.TakeWhile(other => !ReferenceEquals(other, entry)).Sum(other => other.Sheets.Length);
            return entry.IsFile ? new(place.Page + 1 + before) : place with { Page = place.Page + before };
        }
    }

    /// <summary>Only a hub's file keeps its tags. Other pages are read in the order of their drawing, and a scan says so.</summary>
    private static IEnumerable<PdfPage> PagesOf(Entry file)
    {
        var whole = new PdfTag("Part");
        return file.Sheets.Select((sheet, index) => PdfPage.Of(new(sheet, file.Copy!.Readability == PdfReadability.Scan
            ? new("Figure", whole) { Alt = FormattableString.Invariant($"Scanned page {index + 1} of {file.Name}") }
            : sheet.Tagged is null ? new("Div", whole) : whole)));
    }

    private static PaperPart Below(PaperPart part, int levels) =>
        part is PaperPart.Heading heading ? heading with { Level = Math.Min(heading.Level + levels, 3) } : part;

    private static string NameOf(ItemFile file) => $"{file.Name} ({FileFormats.Describe(file.Format, file.Length)})";

    private static IEnumerable<PaperPart> PartsOf(PacketItem item, Func<PacketFile, PaperPart> lineOf) =>
    [
        new PaperPart.Heading(1, FormattableString.Invariant($"{item.Number}. {item.Title}")),
        .. item.Lines.Select(PaperPart.Plain),
        .. item.Sections.SelectMany(section => section.Paragraphs.SelectMany(MeetingWords.Paragraphs).Select(PaperPart.Plain)
            .Prepend<PaperPart>(new PaperPart.Heading(2, section.Heading))),
        .. item.Minutes?.Parts.Select(part => Below(part, levels: 2)).Prepend(new PaperPart.Heading(2, item.Minutes.Title)) ?? [],
        .. item.Files.IsEmpty && item.Links.IsEmpty ? Array.Empty<PaperPart>() : [new PaperPart.Heading(2, "Files")],
        .. item.Files.Select(lineOf),
        .. item.Links.Select(link => PaperPart.Labeled(link.Name, link.Address, link.Address)),
    ];

    private Paper WithContents(Func<Entry, int> pageOf)
    {
        var rows = entries.Select(entry => ImmutableArray.Create(
            entry.IsFile ? "" : entry.Item?.ToString(CultureInfo.InvariantCulture) ?? "", entry.IsFile ? $"– {entry.Name}" : entry.Name,
            pageOf(entry).ToString(CultureInfo.InvariantCulture)));
        parts[contents] = new PaperPart.Table("Contents", ["Item", "Subject", "Page"], [1, 8, 1], [.. rows]);
        return new(packet.Title, [.. parts]);
    }

    private void AddItem(PacketItem item)
    {
        if (entries[^1] is { IsFile: true } or { Item: null })
            Add(new PaperPart.NewPage());
        entries.Add(new(item.Title, item.Number, parts.Count));
        parts.AddRange(PartsOf(item, LineOf));

        // The last paragraph is a line long, so that the page which it begins on is the item's last.
        var bound = item.Files.Where(file => copiesByHash.ContainsKey(file.File.Hash)).ToArray();
        if (bound.Length == 0)
            return;
        var last = Add(PaperPart.Plain(bound.Length == 1 ? "The PDF follows this page." : "The PDFs follow this page."));
        entries.AddRange(bound.Select(file => new Entry(file.File.Name, item.Number, last, copiesByHash[file.File.Hash])));
    }

    private PaperPart.Paragraph LineOf(PacketFile listed)
    {
        var (file, address) = (listed.File, packet.Origin + listed.Address);
        var isTooLong = file.Format == FileFormat.Pdf && !refused.Contains(file.Hash);
        var more = copiesByHash.GetValueOrDefault(file.Hash) switch
        {
            null => $" {(isTooLong ? "could not be fitted into" : "is not in")} this packet. Download it: {address}",
            { LacksEnclosures: true } copy =>
                $", {Plural.Of(copy.Sheets.Length, "page")}. Its comments or attached files are only in the original: {address}",
            var copy => $", {Plural.Of(copy.Sheets.Length, "page")}",
        };
        return new([.. PaperPart.Labeled(listed.Label, NameOf(file), address).Runs, new(more)]);
    }

    private int Add(PaperPart part)
    {
        parts.Add(part);
        return parts.Count - 1;
    }

    /// <summary>A line of the contents. It begins at its part or, if it is a file, on the pages after that part's.</summary>
    private sealed record Entry(string Name, int? Item, int Part, PdfCopy? Copy = null)
    {
        public bool IsFile => Copy is not null;

        public ImmutableArray<PdfSheet> Sheets => Copy?.Sheets ?? [];

        public string Title => Item is null ? Name : FormattableString.Invariant($"{Item}. {Name}");
    }
}
