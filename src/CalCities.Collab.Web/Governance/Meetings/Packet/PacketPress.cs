using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Meetings;

/// <summary>Makes a packet's PDF once a host, and again only when it would read differently.</summary>
internal sealed class PacketPress(FileStore files) : IDisposable
{
    /// <summary>Of uploaded pages: four reams. PDFs beyond either limit are listed with their links.</summary>
    public const int MaxPages = 2_000;

    /// <summary>What a tablet still opens.</summary>
    public const long MaxBytes = 100 * 1024 * 1024;

    /// <summary>Two of the largest packets, or a hundred common ones.</summary>
    private const long MaxCachedBytes = 256 * 1024 * 1024;

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

    private readonly BoundedCache cache = new(MaxCachedBytes);

    /// <summary>One packet at a time for the public and one for members, so that the public can't keep members waiting.</summary>
    private readonly SemaphoreSlim publicTurn = new(1, 1), membersTurn = new(1, 1);

    /// <summary>Null if other packets take too long. One that is begun is finished, even if its reader leaves.</summary>
    public async Task<byte[]?> Print(Packet packet, PaperFonts fonts, CancellationToken cancel)
    {
        var (key, fingerprint) = ((packet.Meeting, packet.IsPublic), packet.Fingerprint());
        var turn = packet.IsPublic ? publicTurn : membersTurn;
        if (Cached() is { } found)
            return found;
        if (!await turn.WaitAsync(MaxWait, cancel))
            return null;
        try
        {
            if (Cached() is { } meanwhile)
                return meanwhile;
            var pdf = await Make(packet, fonts);
            return cache.Set(key, new Made(fingerprint, pdf), pdf.Length).Pdf;
        }
        finally
        {
            turn.Release();
        }

        byte[]? Cached() => cache.Get<Made>(key) is { } made && made.Fingerprint == fingerprint ? made.Pdf : null;
    }

    public void Dispose()
    {
        publicTurn.Dispose();
        membersTurn.Dispose();
    }

    private async Task<byte[]> Make(Packet packet, PaperFonts fonts)
    {
        using var pdf = new MemoryStream();
        var (binder, room) = (new PdfBinder(pdf), MaxPages);
        var sheetsByHash = new Dictionary<string, ImmutableArray<PdfSheet>>(StringComparer.Ordinal);
        var listed = packet.Items.SelectMany(item => item.Files).Select(file => file.File).Where(file => file.Format == FileFormat.Pdf);

        // A file on several items is copied once, and its pages count for each.
        foreach (var copies in listed.GroupBy(file => file.Hash, StringComparer.Ordinal))
        {
            var (file, times) = (copies.First(), copies.Count());
            if (room < times || binder.Length + file.Length > MaxBytes || await files.Read(file) is not { } content)
                continue;
            if (binder.Take(content, room / times) is (var sheets, null))
                (sheetsByHash[file.Hash], room) = (sheets, room - sheets.Length * times);
        }

        new PacketPaper(packet, sheetsByHash).Bind(binder, fonts);
        return pdf.ToArray();
    }

    private sealed record Made(string Fingerprint, byte[] Pdf);
}
