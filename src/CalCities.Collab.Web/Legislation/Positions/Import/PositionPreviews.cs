using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text.Json;
using CalCities.Collab.BillLists;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Rosters;
using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.Positions;

/// <summary>What importing a file of positions would change, or what must be fixed or answered first.</summary>
internal sealed record PositionPreview(ListPreview Findings)
{
    /// <summary>Empty while a problem or a question is open.</summary>
    public ImmutableArray<ImportedRow> Rows { get; init; } = [];

    public IReadOnlyList<string> Changes { get; init; } = [];
    public IReadOnlyList<string> Refused { get; init; } = [];
    public IReadOnlyList<string> Unknown { get; init; } = [];

    public string Fingerprint() => Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(Rows, Kinds.Json)));
}

/// <summary>Reads a file of positions and holds it against what the hub knows now.</summary>
internal sealed class PositionPreviews(
    IGrainFactory grains, ListedBillQueries numbers, LeagueBills bills, GroupQueries groups, MemberQueries members, TimeProvider clock)
{
    public async Task<PositionPreview> Of(byte[] file, IReadOnlyDictionary<string, string> answers, Viewer by, CancellationToken cancel)
    {
        var (findings, mentions, table) = Read(file, answers, null);
        if (table?.Sheet.HeadingsKey is { } key && await grains.GetGrain<IRosterColumnsGrain>(key).Recall() is { } kept)
            (findings, mentions, table) = Read(file, answers, kept);
        if (PositionFile.Against(table) is { } problem)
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
            changes.Add(line, held[bill.Id]);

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

    private static (RosterFindings, ImmutableArray<BillMention>, ListTable?) Read(
        byte[] file, IReadOnlyDictionary<string, string> answers, string? keptColumns)
    {
        var findings = new RosterFindings(answers);
        var reader = new BillMentions(findings, keptColumns) { Columns = PositionFile.Columns };
        return (findings, reader.InFile(file), reader.Table);
    }

    private static ListPreview Shown(RosterFindings findings, ListTable? table) => ListPreview.Of(findings) with
    {
        Problems = [.. findings.Problems.Select(problem => table?.Named(problem) ?? problem)],
        Columns = table?.Columns ?? [],
        HeadingsKey = table?.Sheet.HeadingsKey,
    };
}
