using System.Globalization;
using DocumentFormat.OpenXml.Wordprocessing;

namespace CalCities.Collab.Bills.Analyses;

/// <summary>
/// Counts the lists of a Word file as Word does (ECMA-376, part 1, section 17.9). The numbers are not in the text, and analyses refer
/// to them: "as described in 3) b) above".
/// </summary>
internal sealed class WordLists(Numbering? numbering, WordStyles styles)
{
    private const int Levels = 9;

    /// <summary>A sign's pattern is some "%1.%2)". Every point repeats it, so a long one would multiply the text.</summary>
    private const int MaxPatternLength = 40;

    private static readonly (int Value, string Letters)[] Roman =
        [(50, "l"), (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i")];

    private readonly ILookup<int?, NumberingInstance> lists =
        (numbering?.Elements<NumberingInstance>() ?? []).ToLookup(list => list.NumberID?.Value);

    private readonly ILookup<int?, AbstractNum> definitions =
        (numbering?.Elements<AbstractNum>() ?? []).ToLookup(definition => definition.AbstractNumberId?.Value);

    /// <summary>Lists of one definition count on from each other, unless one says where it starts.</summary>
    private readonly Dictionary<AbstractNum, int?[]> counts = [];
    private readonly HashSet<(NumberingInstance List, int Level)> started = [];

    /// <summary>Counts a paragraph, and gives its sign and level. The sign is empty outside a list.</summary>
    public (string Sign, int Level) Next(Paragraph paragraph)
    {
        NumberingProperties[] properties =
        [
            .. styles.Of(paragraph).Select(style => style.StyleParagraphProperties?.NumberingProperties)
                .Prepend(paragraph.ParagraphProperties?.NumberingProperties).OfType<NumberingProperties>(),
        ];
        if (properties.Select(one => one.NumberingId?.Val?.Value).FirstOrDefault(id => id is not null) is not { } listId
            || lists[listId].FirstOrDefault() is not { } list || DefinitionOf(list) is not { } definition)
            return ("", 0);
        var level = properties.Select(one => one.NumberingLevelReference?.Val?.Value).FirstOrDefault(at => at is not null) ?? 0;
        if (level is < 0 or >= Levels)
            return ("", 0);

        if (!counts.TryGetValue(definition, out var count))
            counts[definition] = count = new int?[Levels];
        if (started.Add((list, level)) && OverrideOf(level)?.StartOverrideNumberingValue is not null)
            count[level] = null;
        count[level] = count[level] + 1 ?? StartOf(level);
        Array.Fill(count, null, level + 1, Levels - level - 1);

        if (FormatOf(level) == "bullet")
            return ("•", level);
        var sign = LevelOf(level)?.LevelText?.Val?.Value is { Length: <= MaxPatternLength } pattern ? pattern : "•";
        for (var at = 0; at <= level; at++)
        {
            var number = Written(count[at] ?? StartOf(at), FormatOf(at));
            sign = sign.Replace(FormattableString.Invariant($"%{at + 1}"), number, StringComparison.Ordinal);
        }

        return (sign, level);

        LevelOverride? OverrideOf(int at) => list.Elements<LevelOverride>().Take(Levels).FirstOrDefault(one => one.LevelIndex?.Value == at);
        Level? LevelOf(int at) =>
            OverrideOf(at)?.Level ?? definition.Elements<Level>().Take(Levels).FirstOrDefault(one => one.LevelIndex?.Value == at);
        string? FormatOf(int at) => LevelOf(at)?.NumberingFormat?.Val?.InnerText;
        int StartOf(int at) => OverrideOf(at)?.StartOverrideNumberingValue?.Val?.Value ?? LevelOf(at)?.StartNumberingValue?.Val?.Value ?? 0;
    }

    /// <summary>A definition may only point to the one that a list style has.</summary>
    private AbstractNum? DefinitionOf(NumberingInstance list)
    {
        var definition = definitions[list.AbstractNumId?.Val?.Value].FirstOrDefault();
        return definition?.NumberingStyleLink?.Val?.Value is { } style
            ? definitions.SelectMany(same => same).FirstOrDefault(other => other.StyleLink?.Val?.Value == style)
            : definition;
    }

    private static string Written(int number, string? format) => (format, number) switch
    {
        ("none", _) => "",
        ("lowerLetter", > 0 and < 90) => new((char)('a' + ((number - 1) % 26)), ((number - 1) / 26) + 1),
        ("lowerRoman", > 0 and < 90) => RomanOf(number),
        ("upperLetter", _) => Written(number, "lowerLetter").ToUpperInvariant(),
        ("upperRoman", _) => Written(number, "lowerRoman").ToUpperInvariant(),
        _ => number.ToString(CultureInfo.InvariantCulture),
    };

    private static string RomanOf(int number) =>
        Array.Find(Roman, numeral => numeral.Value <= number) is { Value: > 0 } first ? first.Letters + RomanOf(number - first.Value) : "";
}
