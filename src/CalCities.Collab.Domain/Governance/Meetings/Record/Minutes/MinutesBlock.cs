using System.Globalization;
using System.Text.Json.Serialization;

namespace CalCities.Collab.Meetings.Record;

/// <summary>A heading or paragraph of the action minutes, as it reads now.</summary>
public sealed record MinutesBlock(ParagraphKey Key, MinutesBlockKind Kind, ImmutableArray<MinutesRun> Runs)
{
    /// <summary>About a page of print.</summary>
    public const int MaxLength = 4_000;

    /// <summary>What the clerk did to it, oldest first.</summary>
    public ImmutableList<ParagraphChange> Changes { get; init; } = [];

    /// <summary>It states a fact of the record, which only a correction changes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFact { get; init; }

    /// <summary>It belongs to a list of corrections.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCorrection { get; init; }

    public string Text => string.Concat(Runs.Select(run => run.Text));

    public bool IsRemoved => Runs.IsEmpty;

    /// <summary>Whether it gives the corrected words of this line of the log.</summary>
    public bool Repeats(RecordLine line) => Key == new ParagraphKey(line.Version, ParagraphKey.CorrectionPart) && !line.Corrections.IsEmpty;
}

public enum MinutesBlockKind
{
    Heading = 0,
    Paragraph = 1,

    /// <summary>How a vote came out. Nobody edits it.</summary>
    Result = 2,

    /// <summary>One line in a list of results. Nobody edits it.</summary>
    Point = 3,
}

public sealed record MinutesRun(string Text, bool IsBold = false);

/// <summary>Before is empty where the paragraph was added or brought back, After where it was removed.</summary>
public sealed record ParagraphChange(string Before, string After, string Reason, Byline By, DateTimeOffset At);

/// <summary>Names a block by the version of the event that began it, and by a number where one event begins several.</summary>
[System.Runtime.InteropServices.StructLayout(System.Runtime.InteropServices.LayoutKind.Auto)]
public readonly record struct ParagraphKey(long Line, int Part = 0)
{
    /// <summary>Above the items of the longest consent calendar.</summary>
    internal const int SpeakersPart = 990;

    internal const int QuorumPart = 998;

    internal const int CorrectionPart = 999;

    /// <summary>This part and those above it are headings and lists of results.</summary>
    internal const int HeadingPart = 1_000;

    /// <summary>Null for anything that <see cref="ToString"/> would not write.</summary>
    public static ParagraphKey? Parse(string text)
    {
        if (text.Split('-') is not [var first, var second] || !long.TryParse(first, CultureInfo.InvariantCulture, out var line))
            return null;
        return int.TryParse(second, CultureInfo.InvariantCulture, out var part) ? new ParagraphKey(line, part) : null;
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Line}-{Part}");
}
