using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Rosters;
using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.Positions.Import;

/// <summary>What importing a file of positions would change, or what must be fixed or answered first.</summary>
internal sealed record PositionPreview(ListPreview Findings)
{
    /// <summary>Empty while a problem or a question is open.</summary>
    public ImmutableArray<ImportedRow> Rows { get; init; } = [];

    public IReadOnlyList<string> Changes { get; init; } = [];
    public IReadOnlyList<string> Refused { get; init; } = [];
    public IReadOnlyList<string> Unknown { get; init; } = [];

    /// <summary>Where several sheets are read together, each with its own questions.</summary>
    public IReadOnlyList<(string Name, PositionPreview Preview)> Sheets { get; init; } = [];

    /// <summary>Nothing is left to fix or answer.</summary>
    public bool IsReady => Sheets.Count == 0 ? Findings.Summary is not null : Sheets.All(sheet => sheet.Preview.IsReady);

    public string Fingerprint() => Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(Rows, Kinds.Json)));
}

/// <summary>Reads a file of positions and holds it against what the hub knows now.</summary>
internal sealed class PositionPreviews(
    IGrainFactory grains, ListedBillQueries numbers, LeagueBills bills, GroupQueries groups, MemberQueries members, TimeProvider clock)
{
    public async Task<PositionPreview> Of(byte[] file, IReadOnlyDictionary<string, string> answers, Viewer by, CancellationToken cancel)
    {
        var ofFile = new RosterFindings(answers);
        var sheets = ListReader.SheetsOf(file, PositionFile.Columns, ofFile, new(cancel), offersAll: true);
        if (sheets.Length <= 1)
            return await Of(sheets.FirstOrDefault(), ofFile, [], by, cancel);
        List<(string Name, PositionPreview Preview)> previews = [];
        Dictionary<BillId, string> taken = [];
        foreach (var sheet in sheets)
        {
            var findings = new RosterFindings(RosterDraft.AnswersFor(sheet.Name, answers));
            if (sheet.IsRoster)
                previews.Add((sheet.Name, await Of(sheet, findings, taken, by, cancel)));
            else
                ofFile.Note($"The sheet “{sheet.Name}” is skipped, since it has no headings such as Bill and Position.");
        }

        var all = new PositionPreview(ListPreview.Of(ofFile)) { Sheets = previews };
        return all.IsReady ? all with { Rows = [.. previews.SelectMany(one => one.Preview.Rows)] } : all;
    }

    /// <param name="taken">The sheet that first had each bill. This sheet's bills are added.</param>
    private async Task<PositionPreview> Of(
        RosterSheet? sheet, RosterFindings findings, Dictionary<BillId, string> taken, Viewer by, CancellationToken cancel)
    {
        var kept = sheet?.HeadingsKey is { } key ? await grains.GetGrain<IRosterColumnsGrain>(key).Recall() : null;
        var reader = new BillMentions(findings, kept) { Columns = PositionFile.Columns };
        var (mentions, table) = (sheet is null ? [] : reader.In(sheet), reader.Table);
        if (PositionFile.Validate(table) is { } problem)
        {
            if (findings.Open == 0)
                findings.ProblemOfFile(table?.Sheet.HeadingLine ?? 1, problem);
            return new(Shown(findings, table) with { Notes = [] });
        }

        var known = await numbers.WithNumbers(mentions.Select(mention => mention.Number), cancel);
        var mentioned = new MentionedBills(PositionFile.Wanted(mentions, findings), known, findings);
        var lines = PositionFile.Lines(table!, mentioned, findings).ToList();
        var held = (await bills.Read(lines.Select(one => one.Bill.Id), by, cancel)).ToDictionary(bill => bill.Id);
        var cells = new PositionCells(await groups.All(), await members.Staff(cancel), findings);
        var changes = new PositionChanges(cells, findings, California.Day(clock.GetUtcNow()));
        foreach (var (bill, line) in lines)
        {
            if (taken.TryAdd(bill.Id, sheet!.Name))
                changes.Add(line, held[bill.Id]);
            else
                findings.Problem(line.Line, null, $"{bill.Id.Number} is also on the sheet “{taken[bill.Id]}”. Leave one of the rows out.");
        }

        if (findings.Open > 0)
            return new(Shown(findings, table)) { Unknown = mentioned.Unknown };
        return new(Shown(findings, table) with { Summary = table!.Summary(lines.DistinctBy(one => one.Line.Line).Count()) })
        {
            Rows = [.. changes.Rows],
            Changes = [.. changes.InWords],
            Refused = changes.Refused,
            Unknown = mentioned.Unknown,
        };
    }

    private static ListPreview Shown(RosterFindings findings, ListTable? table) => ListPreview.Of(findings) with
    {
        Problems = [.. findings.Problems.Select(problem => table?.Named(problem) ?? problem)],
        Columns = table?.Columns ?? [],
        HeadingsKey = table?.Sheet.HeadingsKey,
    };
}
