using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Search;

namespace CalCities.Collab.Records;

/// <summary>What a records request asks for: days in California, both included, and a subject. What is left empty doesn't limit.</summary>
internal sealed partial record RecordLimits(DateOnly? From, DateOnly? To, string Subject)
{
    public const int MaxSubjectLength = 200;

    /// <summary>Each of the subjects that commas separate, as its words and bills.</summary>
    private readonly string[][] wanted = [.. Subject.Split(',').Select(Terms).Where(terms => terms.Length > 0)];

    /// <summary>Null if a date can't be read, the dates are in the wrong order, or the subject has no word or is too long.</summary>
    public static RecordLimits? Read(string? from, string? to, string? subject)
    {
        if (!TryDay(from, out var first) || !TryDay(to, out var last) || first > last || subject?.Length > MaxSubjectLength)
            return null;
        var limits = new RecordLimits(first, last, PlainText.Line(subject));
        return limits.Subject.Length > 0 && limits.wanted.Length == 0 ? null : limits;
    }

    public bool Includes(DateTimeOffset time) => !(California.Day(time) < From) && !(California.Day(time) > To);

    /// <summary>Whether a text has all words of one of the subjects, in any form. A bill's id counts as its number.</summary>
    public bool IsNamedIn(string text)
    {
        var found = Terms(BillIds().Replace(text, id => $" {new BillId(id.Value).Number} ")).ToHashSet(StringComparer.Ordinal);
        return wanted.Any(found.IsSupersetOf);
    }

    /// <summary>The same for the texts of a stored event, without the names of its fields.</summary>
    public bool IsNamedInEvent(string json)
    {
        using var document = JsonDocument.Parse(json);
        return IsNamedIn(string.Join(" ; ", TextsOf(document.RootElement)));
    }

    /// <summary>Null if nothing is limited.</summary>
    public string? InWords()
    {
        string?[] parts =
        [
            From is { } from ? $"from {California.Date(from)}" : null, To is { } to ? $"through {California.Date(to)}" : null,
            Subject.Length > 0 ? $"in discussions, meetings, letters and lists that name “{Subject}”" : null,
        ];
        return parts.All(part => part is null) ? null : $"It is limited to actions {string.Join(' ', parts.OfType<string>())}.";
    }

    private static string[] Terms(string text) => [.. Analyzer.Words(text).Select(word => word.Bill?.ToString() ?? word.Stem)];

    private static IEnumerable<string> TextsOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => [value.GetString()!],
        JsonValueKind.Array => value.EnumerateArray().SelectMany(TextsOf),
        JsonValueKind.Object => value.EnumerateObject().SelectMany(field => TextsOf(field.Value)),
        _ => [],
    };

    private static bool TryDay(string? typed, out DateOnly? day)
    {
        day = DateOnly.TryParse(typed, CultureInfo.InvariantCulture, out var read) ? read : null;
        return day is not null || string.IsNullOrWhiteSpace(typed);
    }

    [GeneratedRegex(@"\b\d{9}[A-Z]{2,6}\d{1,6}\b", RegexOptions.NonBacktracking)]
    private static partial Regex BillIds();
}
