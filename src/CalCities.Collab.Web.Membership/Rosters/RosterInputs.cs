using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters;

/// <summary>Answers to a preview's questions, in pairs. An empty answer opens its question again.</summary>
public sealed record AnswersInput(string Sheet, string[] Question, string[] Answer)
{
    public Task<RosterDraft> AddTo(RosterDraft draft, FileStore files, CancellationToken cancel) =>
        (draft with { Sheet = Sheet }).With([.. Question.Zip(Answer, KeyValuePair.Create)], files, cancel);
}

/// <summary>What each column of a file holds.</summary>
/// <param name="Headings">The hash of the file's headings, by which the choice is remembered; empty if it isn't to be.</param>
public sealed record ColumnsInput(string Sheet, string Headings, string[] Column)
{
    public async Task<RosterDraft> AddTo(RosterDraft draft, FileStore files, IGrainFactory grains, CancellationToken cancel)
    {
        var kinds = string.Join(',', Column.Take(Sheets.MaxColumns).Select(kind => draft.Known.IsKind(kind) ? kind : ""));
        if (Headings.Length == 64 && Headings.All(char.IsAsciiHexDigitLower))
            await grains.GetGrain<IRosterColumnsGrain>(Headings).Remember(kinds);
        return await (draft with { Sheet = Sheet }).With([new(ListReader.ColumnsKey, kinds)], files, cancel);
    }
}

/// <param name="Plan">The fingerprint of the changes that the preview showed.</param>
internal sealed record ApplyRosterInput(string Plan);

/// <summary>One person, or one seat, by the columns of a roster's file.</summary>
internal sealed record RosterRowInput(
    string Email = "", string Name = "", string Office = "", string City = "", string Duty = "", string Body = "", string Group = "",
    string Role = "", string Appointer = "", string Term = "", string AlternateFor = "", string Member = "")
{
    public static RosterRowInput Of(IReadOnlyDictionary<string, string> row) => new(
        row["email"], row["name"], row["office"], row["city"], row["duty"], row["body"], row["group"], row["role"], row["appointer"],
        row["term"], row["alternate_for"], row["member"]);

    public Dictionary<string, string> ToRow() => RosterFile.Columns
        .Zip([Email, Name, Office, City, Duty, Body, Group, Role, Appointer, Term, AlternateFor, Member])
        .ToDictionary(cell => cell.First, cell => cell.Second.Trim(), StringComparer.Ordinal);
}
