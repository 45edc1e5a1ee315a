using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>The files of agenda items: where they are stored, and what they are called.</summary>
public static class ItemFiles
{
    public static string AddressOf(MeetingId meeting, ItemFile file) => $"/meetings/{meeting}/files/{file.Hash}";

    /// <summary>"Staff report, PDF, 240 KB".</summary>
    public static string Describe(ItemFile file) =>
        (file.IsReport ? "Staff report, " : "") + FileFormats.Describe(file.Format, file.Length);

    /// <summary>What the clerk should know of a PDF that a screen reader can't read well; null for any other file.</summary>
    public static (string Kind, string Advice)? Unreadable(ItemFile file) => file.Readability switch
    {
        PdfReadability.Scan => ("Scan", "A screen reader finds no text in it. Ask for the original, or run text recognition on it."),
        PdfReadability.Untagged => ("Not tagged", "A screen reader can’t tell its headings or tables. Export it again with tags."),
        _ => null,
    };

    /// <summary>What a posted agenda says in place of its withdrawn files. It names none, since a name alone can say too much.</summary>
    public static IEnumerable<string> WithdrawnFrom(AgendaItem item) =>
        from file in item.Text.AllFiles()
        where file.Withdrawn is not null
        select $"A file posted with this item was withdrawn from the public on {California.DateAndTime(file.Withdrawn!.Value)}";

    /// <summary>Stores a file whose content was recognized as this format. It is an attachment for members until said otherwise.</summary>
    public static async Task<ItemFile> SaveItemFile(
        this FileStore files, MeetingId meeting, string name, FileFormat format, byte[] content, CancellationToken cancel)
    {
        var stored = Photos.WithoutPlace(format, content);
        return new(meeting, await files.Save(KindOf(meeting, format), stored, cancel), name, format, stored.Length, false, false);
    }

    /// <summary>Null if it is not stored. The caller has checked that the reader may see an agenda that lists it.</summary>
    public static Task<StoredFile?> Open(this FileStore files, ItemFile file, CancellationToken cancel) =>
        files.Open(KindOf(file.StoredIn, file.Format), file.Hash, cancel);

    /// <inheritdoc cref="Open" />
    public static Task<byte[]?> Read(this FileStore files, ItemFile file) => files.Read(KindOf(file.StoredIn, file.Format), file.Hash);

    public static Task<Takedown?> TakedownOf(this FileStore files, ItemFile file, CancellationToken cancel) =>
        files.TakedownOf(KindOf(file.StoredIn, file.Format), file.Hash, cancel);

    /// <summary>Searching a PDF takes a process of its own, so what was found at its upload holds.</summary>
    public static async Task<HiddenParts> HiddenPartsOf(this FileStore files, ItemFile file, CancellationToken cancel)
    {
        if (file is { Format: FileFormat.Pdf, HasEnclosures: { } hasEnclosures })
            return hasEnclosures ? HiddenParts.PdfEnclosures : HiddenParts.None;
        return await HiddenContent.In(file.Format, file.Hash, () => files.Read(file), cancel);
    }

    /// <summary>The section that a packet has for a staff report in Word; null if the file is gone.</summary>
    public static async Task<PacketSection?> SectionFor(this FileStore files, ItemFile report, CancellationToken cancel)
    {
        if (await files.Read(report) is not { } content)
            return null;
        return new($"Staff report: {report.Name}", WordReport.ParagraphsOf(content, await files.HiddenPartsOf(report, cancel)));
    }

    /// <summary>A line stands in place of each file that is taken down. The packet then reads differently, so it is made again.</summary>
    public static async Task<PacketItem> WithoutTakenDown(this FileStore files, PacketItem item, CancellationToken cancel)
    {
        foreach (var listed in item.Files)
        {
            if (await files.TakedownOf(listed.File, cancel) is { } takedown)
                item = item with { Files = item.Files.Remove(listed), Lines = item.Lines.Add($"A file was {takedown.InWords()}.") };
        }

        return item;
    }

    /// <summary>A command can name any hash. With a kind for each meeting and format, it finds only what was uploaded there.</summary>
    private static FileKind KindOf(MeetingId meeting, FileFormat format) =>
        new(UploadKey.ItemFileKind(meeting.Value, format), ItemFile.MaxBytes);
}
