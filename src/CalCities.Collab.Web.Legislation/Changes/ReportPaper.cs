using System.Globalization;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Changes;

/// <summary>The report to the council: a table of all bills, then what each would do and what happened to it.</summary>
/// <param name="city">"City of Davis"; null if the report is no city's.</param>
internal sealed class ReportPaper(BillListHead list, string? city, ReportRequest asked, DateOnly today, ImmutableArray<ReportedBill> all)
{
    /// <summary>What a council's packet has room for. A longer list gets pages in proportion.</summary>
    public const int MaxPages = 6, ForBills = 80;

    private static readonly Room Whole = new(int.MaxValue, int.MaxValue, int.MaxValue);

    /// <summary>From the most to the least. The first that fits is printed.</summary>
    private static readonly Room[] Rooms =
    [
        Whole, new(300, 300, 4), new(140, 300, 2), new(110, 200, 1), new(90, 140, 1), new(70, 100, 1), new(50, 70, 1) { NamesKinds = true },
    ];

    private readonly ImmutableArray<ReportedBill> bills = [.. all.OrderBy(one => one.Bill.Number, BillNumber.Order)];

    /// <summary>Numbers begin again with each session, so a list of several sessions names them.</summary>
    private readonly bool isMixed = all.DistinctBy(one => one.Bill.Number!.Years, StringComparer.Ordinal).Count() > 1;

    /// <summary>The bills on which the list contradicts what the city has recorded or written.</summary>
    public IEnumerable<ReportedBill> WithTwoPositions => bills.Where(one => one.HasTwoPositions);

    /// <summary>Notes are never cut, so they are not measured.</summary>
    public Paper Fitted(PaperFonts fonts)
    {
        var (type, pages) = (new Typesetter(fonts), Math.Max(MaxPages, (bills.Length * MaxPages + ForBills - 1) / ForBills));
        var room = Rooms[..^1].FirstOrDefault(room => new PaperPdf(Write(room, hasNotes: false), type).Pages.Count() <= pages, Rooms[^1]);
        return Write(room, asked.HasNotes);
    }

    private Paper Write(Room room, bool hasNotes)
    {
        var changed = bills.Where(one => !one.Changes.IsEmpty).OrderBy(one => one.Changes.Min(told => BillChanges.Rank(told.News.Kind)));
        var others = bills.Where(one => one.Changes.IsEmpty && (one.Summary != "" || one.Hearing() is not null));
        var count = bills.IsEmpty ? "The list has no bills yet."
            : string.Create(CultureInfo.InvariantCulture, $"{changed.Count()} of {Plural.Of(bills.Length, "bill")} changed.");
        PaperPart[] parts =
        [
            new PaperPart.Paragraph(Labeled($"{list.Name}, {California.Date(asked.From)} to {California.Date(asked.To)}.", count)),
            .. bills.IsEmpty ? (PaperPart[])[] : [Table(room)],
            .. Chapter("Bills that changed, most important first", changed),
            .. Chapter("Bills without a change", others),
            PaperPart.Plain(Explanation(room)),
        ];
        return new(city is null ? "Report to the council" : $"{city}: Report to the council", [.. parts]) { IsDense = room != Whole };

        PaperPart[] Chapter(string title, IEnumerable<ReportedBill> those) => those.Any()
            ? [new PaperPart.Heading(1, title), .. those.SelectMany(one => Section(one, room).Concat(hasNotes ? NoteOn(one) : []))]
            : [];
    }

    private PaperPart.Table Table(Room room)
    {
        // Only a list that the city has can speak for the city.
        var ours = list.Sharing.City is null ? "Our position" : "City’s position";
        var rows = from one in bills
                   let authors = one.Bill.AuthorNames.Length > 0 ? $" ({one.Bill.AuthorNames})" : ""
                   let subject = $"{Cut(one.Bill.Subject.TrimEnd('.'), room.Subject)}{authors}".Trim()
                   select ImmutableArray.Create(NumberOf(one), subject, one.Ours, one.Leagues, one.Status);
        return new("All bills", ["Bill", "Subject and author", ours, "League’s position", "Status"],
            room == Whole ? [13, 29, 16, 16, 26] : [9, 38, 13, 12, 28], [.. rows]);
    }

    private IEnumerable<PaperPart> Section(ReportedBill one, Room room)
    {
        var shown = BillChanges.MostImportantFirst(one.Changes, told => told.News).Take(room.Changes).ToList();
        var changes = one.Changes.Where(shown.Contains).Select(told => Labeled($"{DayOf(told.News.Day!.Value)}:",
            room.NamesKinds ? $"{ChangeWords.Of(told.News.Kind)}." : $"{told.Words} {(room.Changes > 1 ? told.Codes : "")}".TrimEnd()));
        var more = one.Changes.Length - shown.Count;
        var next = one.Hearing() ?? (room == Whole ? one.WayAhead() : null);
        ImmutableArray<PaperRun> ahead = next is null ? [] : Labeled("Next:", next);
        if (room != Whole)
        {
            ImmutableArray<PaperRun>[] pieces =
            [
                Labeled($"{NumberOf(one)}.", Cut(one.Summary, room.Summary)), .. changes,
                more > 0 ? [new($"({Plural.Of(more, "more change")})")] : [], ahead,
            ];
            yield return new PaperPart.Paragraph([.. pieces.SelectMany(runs => runs.IsEmpty ? runs : runs.Add(new(" ")))]);
            yield break;
        }

        yield return new PaperPart.Heading(2, $"{NumberOf(one)}: {one.Bill.Subject}".TrimEnd(' ', ':', '.'));
        if (one.Summary != "")
            yield return PaperPart.Plain(one.Summary);
        if (shown.Count > 0)
            yield return new PaperPart.Points(IsNumbered: false, [.. changes]);
        if (next is not null)
            yield return new PaperPart.Paragraph(ahead);
    }

    private static PaperPart[] NoteOn(ReportedBill one) =>
        !one.Changes.IsEmpty && one.Entry.Note.Split('\n', StringSplitOptions.RemoveEmptyEntries) is [var first, .. var more]
            ? [new PaperPart.Paragraph(Labeled("Note:", first)), .. more.Select(PaperPart.Plain)]
            : [];

    private string Explanation(Room room)
    {
        var bare = bills.Count(one => one.Summary == "");
        return $"Status, positions and next steps are as of {California.Date(today)}. Actions have the Legislature’s dates, and a change "
            + "of a hearing’s schedule the day we learned of it. Routine steps are left out, except the latest. Summaries are by league "
            + "staff or from the Legislative Counsel’s digest."
            + (bare == 0 ? "" : $" No summary is available for {Plural.Of(bare, "bill")}.")
            + (room == Whole ? "" : " To save pages, long texts are cut (…) and less important changes are only counted.");
    }

    private string NumberOf(ReportedBill one) => $"{one.Bill.Number}{(isMixed ? $" of {one.Bill.Number!.SessionName()}" : "")}";

    /// <summary>The first line has the year, unless the period has several.</summary>
    private string DayOf(DateOnly day) =>
        asked.From.Year == asked.To.Year ? day.ToString("MMM d", CultureInfo.InvariantCulture) : California.Date(day);

    private static string Cut(string text, int most) =>
        text.Length <= most ? text : $"{text[..Math.Max(text.LastIndexOf(' ', most), 0)].TrimEnd(',', ';', ':')}…";

    private static ImmutableArray<PaperRun> Labeled(string label, string text) =>
        text == "" ? [new(label, PaperLook.Bold)] : [new(label, PaperLook.Bold), new($" {text}")];

    /// <summary>How much is said of each bill: characters of its subject and its summary, and a number of changes.</summary>
    private sealed record Room(int Subject, int Summary, int Changes)
    {
        /// <summary>A change is called by its kind alone.</summary>
        public bool NamesKinds { get; init; }
    }
}
