using System.Globalization;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Hearings;

/// <summary>
/// What a committee of the Legislature hears on a day, by the Legislature's code of the committee and the day: "CX15-2026-01-14".
/// A house's session on its floor is called by its voting place: "AFLOOR-2026-01-14".
/// </summary>
[GenerateSerializer, Immutable, Alias("hearings.id")]
public readonly partial record struct HearingId(string Value)
    : IAggregateId<HearingCommand, HearingEvent>, IViewedId<HearingVisibility, HearingView, HearingEvent>
{
    public StreamId Stream => new("hearing", Value);

    public static HearingId Of(string committee, DateOnly day) => new(string.Create(CultureInfo.InvariantCulture, $"{committee}-{day:yyyy-MM-dd}"));

    /// <summary>True if the id is well formed. Check this before reading its parts.</summary>
    public bool IsWellFormed => Pattern().IsMatch(Value ?? "") && DateOnly.TryParseExact(Value.AsSpan(Value!.Length - 10), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out _);

    /// <summary>"CX15": an Assembly committee; "CS82": one of the Senate's; "AFLOOR", "SFLOOR".</summary>
    public string Committee => Value[..^11];

    public DateOnly Day => DateOnly.ParseExact(Value[^10..], "yyyy-MM-dd", CultureInfo.InvariantCulture);

    public string House => Value[0] == 'S' || Value[1] == 'S' ? "Senate" : "Assembly";

    /// <summary>A floor session: there is no committee to send letters to.</summary>
    public bool IsFloor => Committee.EndsWith("FLOOR", StringComparison.Ordinal);

    /// <summary>The two Appropriations committees, and Assembly Revenue and Taxation.</summary>
    public bool HasSuspenseFile => Committee is "CX25" or "CS61" or "CX19";

    public override string ToString() => Value;

    [GeneratedRegex(@"\A(?:C[XS][0-9]{2}|[AS]FLOOR)-[0-9]{4}-[0-9]{2}-[0-9]{2}\z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Pattern();
}
