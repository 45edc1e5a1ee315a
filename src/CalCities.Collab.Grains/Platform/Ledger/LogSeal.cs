using System.Security.Cryptography;

namespace CalCities.Collab.Ledger;

/// <summary>
/// A chain of hashes over a run of the log. It starts as SHA-256(0, salt), and each event makes it SHA-256(1, chain, event's hash). The
/// first byte keeps anyone from passing a later link off as the salt, and so skipping events.
/// </summary>
internal sealed class LogSeal(long after, byte[] salt)
{
    /// <summary>How much of each event's hash is listed. It only points to a changed event; the chain is the proof.</summary>
    public const int MarkBytes = 4;

    private const int SaltBytes = 16;

    private readonly List<byte> marks = [];
    private byte[] chain = SHA256.HashData([0, .. salt]);

    public long UpTo { get; private set; } = after;

    public string Salt { get; } = Convert.ToBase64String(salt);

    public string Value => Convert.ToBase64String(chain);

    public static LogSeal After(long position) => new(position, RandomNumberGenerator.GetBytes(SaltBytes));

    public byte[] Marks() => [.. marks];

    /// <summary>Returns the event's mark.</summary>
    public byte[] Add(HashedEvent row)
    {
        var hash = row.Hash();
        (chain, UpTo) = (SHA256.HashData([1, .. chain, .. hash]), row.Position);
        marks.AddRange(hash.AsSpan(0, MarkBytes));
        return hash[..MarkBytes];
    }
}
