using System.Security.Cryptography;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>Makes a packet's PDF once a host, and again only when it would read differently.</summary>
public sealed class PacketPress(FileStore files) : IDisposable
{
    /// <summary>Of uploaded pages: four reams. PDFs beyond either limit are listed with their links.</summary>
    public const int MaxPages = 2_000;

    /// <summary>What a tablet still opens.</summary>
    public const long MaxBytes = 100 * 1024 * 1024;

    /// <summary>Two of the largest packets, or a hundred common ones.</summary>
    private const long MaxCachedBytes = 256 * 1024 * 1024;

    /// <summary>The files of a hundred of the largest meetings.</summary>
    private const int MaxVerdicts = 100 * ItemFile.MaxPerMeeting;

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(30);

    private readonly BoundedCache cache = new(MaxCachedBytes), verdicts = new(MaxVerdicts);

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

    /// <summary>Why a packet can't take this upload; null if it can.</summary>
    public async Task<Refusal?> Validate(byte[] pdf, CancellationToken cancel)
    {
        using var check = new PdfCheck();
        return await Validate(Convert.ToHexStringLower(SHA256.HashData(pdf)), pdf, check, cancel);
    }

    /// <summary>Why packets leave out a PDF that an earlier release took. Null until this host has tried to bind it.</summary>
    public Refusal? KnownAgainst(ItemFile file) => verdicts.Get<Verdict>(file.Hash)?.Refusal;

    public void Dispose()
    {
        publicTurn.Dispose();
        membersTurn.Dispose();
    }

    /// <summary>A check that ran out of time may pass on a quieter host, so that verdict is not cached.</summary>
    private async Task<Refusal?> Validate(string hash, byte[] pdf, PdfCheck check, CancellationToken cancel)
    {
        if (verdicts.Get<Verdict>(hash) is { } known)
            return known.Refusal;
        var refusal = await check.Validate(pdf, cancel);
        return refusal == PdfRefusals.TooDetailed ? refusal : verdicts.Set(hash, new Verdict(refusal)).Refusal;
    }

    /// <summary>Every PDF passes today's check first, whenever it was uploaded. Nothing of one that fails is written.</summary>
    private async Task<byte[]> Make(Packet packet, PaperFonts fonts)
    {
        using var pdf = new MemoryStream();
        using var check = new PdfCheck();
        var (binder, room) = (new PdfBinder(pdf), MaxPages);
        var copiesByHash = new Dictionary<string, PdfCopy>(StringComparer.Ordinal);
        var refused = new HashSet<string>(StringComparer.Ordinal);
        var listed = packet.Items.SelectMany(item => item.Files).Select(file => file.File).Where(file => file.Format == FileFormat.Pdf);

        // A file on several items is copied once, and its pages count for each.
        foreach (var copies in listed.GroupBy(file => file.Hash, StringComparer.Ordinal))
        {
            var (file, times) = (copies.First(), copies.Count());
            if (room < times || binder.Length + file.Length > MaxBytes || await files.Read(file) is not { } content)
                continue;
            if (await Validate(file.Hash, content, check, CancellationToken.None) is not null)
                refused.Add(file.Hash);
            else if (binder.Take(Photos.WithoutPlace(FileFormat.Pdf, content), room / times).Copy is { } copy)
                (copiesByHash[file.Hash], room) = (copy, room - copy.Sheets.Length * times);
        }

        new PacketPaper(packet, copiesByHash, refused).Bind(binder, fonts);
        return pdf.ToArray();
    }

    private sealed record Made(string Fingerprint, byte[] Pdf);

    private sealed record Verdict(Refusal? Refusal);
}
