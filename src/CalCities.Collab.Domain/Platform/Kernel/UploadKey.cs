namespace CalCities.Collab.Kernel;

/// <summary>Names an upload that stays in the file store. A post's files have no such key, since their thread erases them.</summary>
/// <param name="Kind">The name of the kind that it is stored under.</param>
public sealed record UploadKey(string Kind, string Hash)
{
    public const string FilingKind = "filing", PictureKind = "picture", MeasureTextKind = "measure-text";

    private const string LetterheadPrefix = "letterhead-of-", ItemFileFolder = "item-file";
    private const int HashLength = 64, MaxKindLength = 200;

    public static string LetterheadKind(string owner) => LetterheadPrefix + owner;

    public static string ItemFileKind(string meeting, FileFormat format) =>
        $"{ItemFileFolder}/{meeting}/{FileNames.ExtensionsOf(format)[0][1..]}";

    /// <summary>False for what the hub stores by itself, such as ballots, the ledger and the Legislature's texts.</summary>
    public static bool IsErasable(string kind) => kind is FilingKind or PictureKind or MeasureTextKind
        || kind.StartsWith(LetterheadPrefix, StringComparison.Ordinal)
        || MeetingOf(kind) is not null;

    /// <summary>Check this for a key that comes from an address.</summary>
    public bool IsWellFormed() => Kind is { Length: <= MaxKindLength } && IsErasable(Kind)
        && Hash is { Length: HashLength } && Hash.All(char.IsAsciiHexDigitLower);

    /// <summary>The meeting that an agenda item's file was uploaded to; null for any other file.</summary>
    public Meetings.MeetingId? Meeting() => MeetingOf(Kind);

    /// <summary>The page on which two people erase it.</summary>
    public string Address() => $"/files/{Hash}?kind={Uri.EscapeDataString(Kind)}";

    private static Meetings.MeetingId? MeetingOf(string kind)
    {
        if (kind.Split('/') is not [ItemFileFolder, var key, _])
            return null;
        var meeting = new Meetings.MeetingId(key);
        return meeting.Stream.IsWellFormed() ? meeting : null;
    }
}
