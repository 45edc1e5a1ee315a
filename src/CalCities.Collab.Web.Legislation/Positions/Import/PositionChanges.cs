using CalCities.Collab.BillLists;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions.Import;

/// <summary>Holds a file's rows against the hub, one at a time. An empty cell changes nothing. Pure.</summary>
internal sealed class PositionChanges(PositionCells cells, RosterFindings findings, DateOnly today)
{
    private readonly List<(ImportedRow Row, string Words)> changes = [];
    private readonly List<string> refused = [];

    public IEnumerable<ImportedRow> Rows => changes.Select(change => change.Row);

    public IEnumerable<string> InWords => changes.Select(change => change.Words);

    /// <summary>The positions that differ from the hub's and don't replace them, each with the reason.</summary>
    public IReadOnlyList<string> Refused => refused;

    public void Add(RosterLine line, LeagueBill bill)
    {
        var position = PositionOf(line, bill);
        var tier = cells.PriorityIn(line) is { } priority && priority != bill.Said.Tier ? new TierChange(bill.Said.Tier, priority) : null;
        var areas = cells.NewAreasIn(line, bill.Areas);
        if (areas.RemoveAll(area => bill.Review.MarkOf(area, bill.Id).Verdict == PolicyAreas.Verdict.SetAside) > 0)
            findings.Note("Staff have set the bill aside for this area, so the area is skipped.", line.Line);
        var lead = LeadOf(line, bill, hasNewAreas: areas.Count > 0);
        if (position is null && tier is null && lead is null && areas.Count == 0)
            return;
        var row = new ImportedRow(bill.Id, position, tier, lead, [.. areas]) { Rewrite = Rewrites.Last(bill.Bill.Prints) };
        changes.Add((row, $"{bill.Number} ({bill.Number.SessionName()}), {BillColumns.Start(bill.Bill.Subject).TrimEnd('.')} · "
            + string.Join(" · ", Describe(row, bill))));
    }

    private static PastPosition AsPast(PositionEntry word) =>
        new(word.Words.Position!.Value, word.Words.Condition, word.By?.Group, word.KnownDay(), word.Note);

    private static string Was(string? before) => before is null ? "" : $" (was {before})";

    /// <summary>A lead that the bill has through its area needs no assigning, unless a new area could bring another.</summary>
    private LeadChange? LeadOf(RosterLine line, LeagueBill bill, bool hasNewAreas)
    {
        if (!hasNewAreas && line["lead"] == bill.Lead?.DisplayName)
            return null;
        return cells.LeadIn(line) is { } lead && lead != (hasNewAreas ? bill.OwnLead : bill.Lead?.Member) ? new(bill.OwnLead, lead) : null;
    }

    private PastPosition? PositionOf(RosterLine line, LeagueBill bill)
    {
        var held = bill.Said.InForce is { } word ? AsPast(word) : null;
        if (Read(line, bill, held) is not { } past || past == held)
            return null;
        if (ImportRules.Validate(past, bill.Id, bill.Said, bill.Bill.Prints, today) is not { } refusal)
        {
            NoteGaps(past, bill, line.Line);
            return past;
        }

        if (refusal == PositionImportRefusals.DecidedHere || refusal == PositionImportRefusals.Outranked)
        {
            var ours = held is null ? "a vote on it" : Describe(held);
            refused.Add($"Line {line.Line}, {bill.Number}: the file says {line["position"]}, and the hub has {ours}. {refusal.Sentence}");
        }
        else
        {
            findings.Problem(line.Line, null, $"{bill.Number} of {bill.Number.SessionName()}. {refusal.Sentence}");
        }

        return null;
    }

    /// <summary>Where the row names the position that the hub has, its empty cells keep what the hub knows about it.</summary>
    private PastPosition? Read(RosterLine line, LeagueBill bill, PastPosition? held)
    {
        if (cells.PositionIn(line) is not { } position)
            return null;
        var day = Sheets.DayOf(line["date"]);
        if (day is null && line.Gives("date"))
        {
            findings.Problem(line.Line, "date", $"“{BillColumns.Start(line["date"])}” is not a date. Write it like 3/15/2026.");
            return null;
        }

        var same = held?.Position == position ? held : null;
        var ownWord = PositionCells.Named(line["position"]) is null ? $"Listed as “{BillColumns.Start(line["position"])}”." : "";
        var past = new PastPosition(position, Or("condition", same?.Condition ?? ""), same?.Body, day ?? same?.Day,
            Or("basis", same?.Note ?? ownWord));
        var isSameDecider = same is not null && (line["decider"] == "" || line["decider"] == (bill.Said.InForce!.By?.Name ?? "Staff"));
        if (isSameDecider || ImportRules.IsDecidedHere(bill.Said))
            return past;
        return cells.DeciderIn(line, PositionDecider.NeedsBoard(bill.Id, bill.Said, position)) is { } decider
            ? past with { Body = decider == PositionCells.ByStaff ? null : new GroupId(decider) }
            : null;

        string Or(string column, string otherwise) => line.Gives(column) ? line[column] : otherwise;
    }

    private void NoteGaps(PastPosition past, LeagueBill bill, int line)
    {
        var (prints, day) = (bill.Bill.Prints, past.Day ?? today);
        if (PositionWords.LacksCondition(past.Position, past.Condition))
            findings.Note("The condition is missing, and the bill’s page will say so. You can import a Condition column later.", line);
        if (past.Day is null)
            findings.Note("There is no date, so the position counts from today and for the bill’s latest text.", line);
        if (BillStatus.Of(bill.Bill).State == BillState.SessionEnded)
            findings.Note("The bill’s session has ended.", line);
        else if (BillStatus.Of(bill.Bill).HasEnded)
            findings.Note("The bill has ended. Public pages leave out a position dated after its outcome.", line);
        else if (FreshnessOf.Print(ImportRules.PrintOn(day, prints), prints) != Freshness.Fresh)
            findings.Note("The bill’s text is newer than the position. Letters and alerts wait until the position is confirmed.", line);
    }

    private string Describe(PastPosition past) => MotionText.Of(new MotionWords(past.Position, past.Condition, ""))
        + $", {(past.Body is { } body ? cells.NameOf(body) : "staff")}{(past.Day is { } day ? $", {California.Date(day)}" : "")}";

    private IEnumerable<string> Describe(ImportedRow row, LeagueBill bill)
    {
        if (row.Position is { } past)
            yield return Describe(past) + Was(bill.Said.InForce is { } word ? Describe(AsPast(word)) : null);
        if (row.Position is { Note: not "" and var note })
            yield return BillColumns.Start(note);
        if (row.Tier?.To is { } tier)
            yield return PositionWords.Of(tier) + Was(bill.Said.Tier is { } before ? PositionWords.Of(before) : null);
        if (row.Lead?.To is { } lead)
            yield return $"Lead: {cells.NameOf(lead)}{Was(bill.Lead?.Member == lead ? null : bill.Lead?.DisplayName)}";
        foreach (var area in row.Areas)
            yield return AreaNames.Short(cells.NameOf(area));
    }
}
