using CalCities.Collab.Bills;
using CalCities.Collab.Desks;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Positions.Import;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions.StaffDesk;

/// <summary>A row of the Positions desk. It stays the same object when its bill is read again, so its controls keep the focus.</summary>
internal sealed class PositionRow(LeagueBill bill)
{
    public LeagueBill Now { get; set; } = bill;

    public PositionEntry? InForce => Now.Said.InForce;

    public string Position => InForce?.Words.Position is { } position ? MotionText.Of(position) : "";

    public string Priority => Now.Said.Tier is { } tier ? PositionWords.Of(tier) : "";

    public string Note => Now.Review.NoteOn(Now.Id);

    public string StatusAndAuthor =>
        string.Join(" · ", new[] { Now.Outlook.Status.Words, Now.Bill.AuthorNames }.Where(part => part != ""));

    /// <summary>"Staff, Mar 3, 2026, imported".</summary>
    public string Origin => InForce is { } word
        ? (word.By?.Name ?? "Staff") + (word.KnownDay() is { } day ? $", {California.Date(day)}" : "")
            + (word.Import is null ? "" : ", imported")
        : "";

    public StaffNoteDraft? Draft { get; set; }

    public IEnumerable<string> Areas => Now.Areas.Select(area => AreaNames.Short(area.Name));

    /// <summary>Why staff should look at the position again; null if there is no reason.</summary>
    public string? Review
    {
        get
        {
            if (Now.Said.IsDeclined)
                return "The Board voted No since";
            var lacksCondition = InForce is { } word && PositionWords.LacksCondition(word.Words.Position, word.Words.Condition);
            return PositionWords.Since(Now.Said.FreshnessOn(Now.Bill.Prints)) ?? (lacksCondition ? "Condition missing" : null);
        }
    }
}

/// <summary>The columns of the Positions desk and its export, which <see cref="PositionFile"/> reads back.</summary>
internal static class PositionColumns
{
    public const string Bill = "Bill", Position = "Position", Priority = "Priority", Lead = "Lead", Areas = "Areas", Note = "Staff note";

    public static readonly ImmutableArray<DeskColumn<PositionRow>> All =
    [
        new(Bill, row => row.Now.Number.ToString())
        {
            Bill = row => row.Now.Number,
            Width = 286,
            SortBy = row => (row.Now.Number.Measure, row.Now.Number.Session, row.Now.Number.Number),
        },
        new("Session", row => row.Now.Number.SessionName()) { IsHidden = true },
        new("Subject", row => row.Now.Bill.Subject) { IsHidden = true },
        new("Author", row => row.Now.Bill.AuthorNames) { IsHidden = true, CanGroup = true },
        new(Position, row => row.Position)
        {
            CanGroup = true,
            FilterBy = row => [row.Position, row.Review is null ? "" : "Needs review"],
            Width = 202,
        },
        new("Condition", row => row.InForce?.Words.Condition) { IsHidden = true },
        new("Taken by", row => row.InForce is { } word ? word.By?.Name ?? "Staff" : "") { IsHidden = true, CanGroup = true },
        new("Date taken", row => row.InForce?.KnownDay() is { } day ? California.Date(day) : "")
        {
            IsHidden = true,
            Export = row => SheetCell.OfDay(row.InForce?.KnownDay()),
        },
        new("Policy or source", row => row.InForce?.Note) { IsHidden = true },
        new("Origin", row => row.InForce is { } word ? PositionWords.Who(word) : "") { IsHidden = true },
        new("Review", row => row.Review) { IsHidden = true, CanGroup = true },
        new(Priority, row => row.Priority)
        {
            CanGroup = true,
            Width = 102,
            SortBy = row => (int?)row.Now.Said.Tier ?? int.MaxValue,
        },
        new(Lead, row => row.Now.Lead?.DisplayName) { CanGroup = true, Width = 86 },
        new(Areas, row => string.Join("; ", row.Areas)) { CanGroup = true, FilterBy = row => row.Areas, Width = 116 },
        new("Status", row => row.Now.Outlook.Status.Words) { IsHidden = true, CanGroup = true },
        OutlookColumns.Hearing<PositionRow>(row => row.Now.Outlook) with { Width = 108 },
        OutlookColumns.Letters<PositionRow>(row => row.Now.Outlook) with { IsHidden = true },
        new(Note, row => row.Note) { IsPrivate = true, Width = 88 },
    ];
}
