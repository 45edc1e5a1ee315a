using System.Text.Json;
using CalCities.Collab.Desks;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters.Planning;
using Microsoft.AspNetCore.WebUtilities;

namespace CalCities.Collab.Rosters;

/// <summary>A file on its way in, as the preview's address carries it. File and Answers are hashes of stored files.</summary>
/// <param name="IsForm">It was typed into the form for one person.</param>
public sealed record RosterDraft(string File, bool Whole = false, string? Answers = null, bool IsForm = false)
{
    /// <summary>Where at the desk it was begun, which its forms carry beside its fields.</summary>
    public DeskPlace Place { get; init; } = DeskPlace.Start;

    /// <summary>The briefing for which its people are registered; null for a roster.</summary>
    public string? Briefing { get; init; }

    /// <summary>The briefing's partner who sent the list; empty for none.</summary>
    public string Partner { get; init; } = "";

    /// <summary>The sheet that a form answers for, where several can be read at once. It is no part of the address.</summary>
    public string Sheet { get; init; } = "";

    public string Address => QueryHelpers.AddQueryString(
        Briefing is null ? Kind.Page : $"/admin/briefings/{Uri.EscapeDataString(Briefing)}/list",
        new KeyValuePair<string, string?>[]
        {
            new("file", File), new("whole", Whole ? "true" : null), new("answers", Answers), new("form", IsForm ? "true" : null),
            new("partner", Partner),
        }.Where(part => !string.IsNullOrEmpty(part.Value)));

    /// <summary>The page that previews it and the columns that it can have, unless it is a briefing's.</summary>
    public (string Page, ListColumns Columns) Kind { get; init; } = ("/admin/rosters", RosterColumns.Known);

    /// <summary>The columns that its kind of list can have.</summary>
    internal ListColumns Known => Briefing is null ? Kind.Columns : PartnerListColumns.Known;

    /// <summary>An element's id, which differs between the sheets on one page.</summary>
    internal string IdOf(string part) => Sheet is "" ? part : $"{part}-{Uri.EscapeDataString(Sheet)}";

    /// <summary>From the query of its address; what is missing is empty.</summary>
    public static RosterDraft Of(Func<string, string> sent) =>
        new(sent("file"), sent("whole") is not "", sent("answers") is { Length: > 0 } answers ? answers : null, sent("form") is not "")
        {
            Partner = sent("partner"),
        };

    /// <summary>Those that were given with this <see cref="Sheet"/>.</summary>
    public static IReadOnlyDictionary<string, string> AnswersFor(string sheet, IReadOnlyDictionary<string, string> answers) => answers
        .Where(answer => answer.Key.StartsWith(PrefixOf(sheet), StringComparison.Ordinal))
        .ToDictionary(answer => answer.Key[PrefixOf(sheet).Length..], answer => answer.Value, StringComparer.Ordinal);

    public async Task<ImmutableSortedDictionary<string, string>> AnswersIn(FileStore files, CancellationToken cancel)
    {
        var none = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
        if (Answers is null || await files.Read(RosterFileKinds.Answers, Answers, cancel) is not { } content)
            return none;
        var stored = JsonSerializer.Deserialize<Dictionary<string, string?>>(content) ?? [];
        return none.AddRange(stored.Select(answer => KeyValuePair.Create(answer.Key, answer.Value ?? "")));
    }

    /// <summary>The draft with these answers too. Those given for one sheet don't hold for another.</summary>
    internal async Task<RosterDraft> With(IReadOnlyList<KeyValuePair<string, string>> given, FileStore files, CancellationToken cancel)
    {
        var answers = await AnswersIn(files, cancel);
        if (given.Any(answer => answer.Key == ListReader.SheetKey))
            answers = answers.Clear();
        answers = answers.SetItems(given.Select(answer => KeyValuePair.Create(PrefixOf(Sheet) + answer.Key, answer.Value)));
        return this with { Answers = await files.Save(RosterFileKinds.Answers, JsonSerializer.SerializeToUtf8Bytes(answers), cancel) };
    }

    private static string PrefixOf(string sheet) => sheet is "" ? "" : $"{sheet}/";
}
