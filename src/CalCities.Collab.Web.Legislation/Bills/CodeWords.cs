using System.Globalization;

namespace CalCities.Collab.Bills;

/// <summary>The code sections that an amendment added or dropped, in the same words on every page and paper.</summary>
internal static class CodeWords
{
    /// <summary>A budget bill changes hundreds. The page that compares two versions names them all.</summary>
    private const int MaxInBrief = 6;

    public static string Brief(CodeChanges changes) => string.Join(' ', Sentences(changes, MaxInBrief));

    /// <summary>"Now also adds Penal Code Section 337o." Each sentence names so many sections at most, and counts the others.</summary>
    public static IEnumerable<string> Sentences(CodeChanges changes, int most)
    {
        if (!changes.Added.IsEmpty)
            yield return $"Now {(changes.Kept > 0 ? "also " : "")}{Named(changes.Added, most)}.";
        if (!changes.Dropped.IsEmpty)
            yield return $"No longer {Named(changes.Dropped, most)}.";
        if (changes is { Added: [], Dropped: [], Kept: > 0 })
            yield return "It changes the same parts of the codes as before.";
        if (changes is { UncodifiedNow: var now, UncodifiedBefore: var before } && now != before)
            yield return string.Create(CultureInfo.InvariantCulture, $"Uncodified sections went from {before} to {now}.");
    }

    private static string Named(ImmutableArray<CodeSection> sections, int most)
    {
        var acts =
            from section in sections.Take(most)
            group section by (section.Act, section.Code) into alike
            select $"{Verb(alike.Key.Act)} {Parts(alike.Key.Code, [.. alike.Select(section => section.Part)])}";
        var named = string.Join("; ", acts);
        return sections.Length <= most ? named : string.Create(CultureInfo.InvariantCulture, $"{named}; and {sections.Length - most} more");
    }

    private static string Parts(string code, string[] parts)
    {
        const string section = "Section ";
        if (code.Length == 0)
            return Listed(parts);
        if (!parts.All(part => part.StartsWith(section, StringComparison.Ordinal)))
            return $"{Listed(parts)} of the {code}";
        return $"{code} Section{(parts.Length > 1 ? "s" : "")} {Listed([.. parts.Select(part => part[section.Length..])])}";
    }

    private static string Listed(string[] parts) => parts.Length == 1 ? parts[0] : $"{string.Join(", ", parts[..^1])} and {parts[^1]}";

    private static string Verb(CodeAct act) => act switch
    {
        CodeAct.Adds => "adds",
        CodeAct.Amends => "amends",
        CodeAct.Repeals => "repeals",
        _ => "affects",
    };
}
