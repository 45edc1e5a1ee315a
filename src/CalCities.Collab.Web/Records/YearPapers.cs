using CalCities.Collab.Bills;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.LeagueYears;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Settings;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Records;

/// <summary>The pages of a year's archive that the hub has no paper for.</summary>
internal static class YearPapers
{
    /// <summary>To a file of the archive, by its path from the page.</summary>
    public static PaperRun Link(string text, string path) =>
        new(text) { Address = string.Join('/', path.Split('/').Select(Uri.EscapeDataString)) };

    public static Paper Index(
        YearFigures figures, DateTimeOffset made, IEnumerable<(string Title, List<ImmutableArray<PaperRun>> Lines)> sections) =>
        new(Invariant($"The league in {figures.Year}"),
        [
            PaperPart.Plain($"Made on {California.Appointment(made)}, with every correction until then."),
            PaperPart.Plain("It leaves out caucuses, posts that were withdrawn, hidden or withheld, unsent letters and staff’s advice. "
                + "It has discussions that only their group can read, so don’t publish it whole."),
            new PaperPart.Heading(1, "Figures"),
            new PaperPart.Points(false, [[Link(figures.Record, "results.html")], [Link("Every city’s figures as CSV", "cities.csv")]]),
            .. sections.SelectMany(section => new PaperPart[]
            {
                new PaperPart.Heading(1, section.Title),
                section.Lines.Count == 0 ? PaperPart.Plain("None.") : new PaperPart.Points(false, [.. section.Lines]),
            }),
        ]);

    public static Paper Results(YearFigures figures) => new(Invariant($"Wins and losses in {figures.Year}"),
    [
        PaperPart.Plain($"{figures.Record}. A win is a supported bill that became law, or an opposed bill that was vetoed or died."),
        new PaperPart.Table("Bills", ["Result", "Bill", "Subject", "Position", "Status"], [1, 1, 4, 2, 2],
        [
            .. from bill in figures.Bills
               select ImmutableArray.Create(
                   YearFigures.ResultOf(bill), $"{bill.Id.Number}", bill.Subject, MotionText.Of(bill.Position!.Value), bill.Status),
        ]),
    ]);

    public static byte[] Cities(YearFigures figures, Demonstration demo) => Spreadsheet.Csv(
    [
        ["City", "County", .. CityYear.Figures.Select(figure => figure.Name), "Activity"],
        .. figures.Cities.Select(row => (string[])
            [row.City.Name, row.City.County, .. CityYear.Figures.Select(figure => Invariant($"{figure.Of(row)}")), row.Activity]),
    ], demo);

    public static Paper Positions(int year, IEnumerable<(BillView Bill, PositionEntry[] Entries)> decided) =>
        new(Invariant($"Positions in {year}"),
        [
            .. decided.SelectMany(one => new PaperPart[]
            {
                new PaperPart.Heading(1, $"{one.Bill.Number}: {one.Bill.Subject}"),
                new PaperPart.Points(false, [.. one.Entries.Select(entry => LineOf(entry, one.Bill))]),
            }),
        ]);

    /// <summary>The certified result of an election that has ended. It never says who voted how.</summary>
    public static Paper Of(Election election) => new($"{election.GroupName}: {election.Plan!.Title}",
    [
        .. new[] { election.Plan.Question?.Text }.OfType<string>().Select(PaperPart.Bold),
        .. election.Report!.Split('\n').Concat(election.Corrections).Select(PaperPart.Plain),
    ]);

    private static ImmutableArray<PaperRun> LineOf(PositionEntry entry, BillView bill)
    {
        var day = entry.KnownDay() is { } known ? $"{California.Date(known)}, " : "";
        var outcome = entry switch
        {
            { Standing: not ResolutionStatus.Adopted } => PositionWords.Became(entry),
            { By.Power: GroupPower.Recommends } => "Recommended",
            _ => "Adopted",
        };
        return
        [
            new($"{day}{PositionWords.Who(entry)}: "), new(entry.Words.InWords().TrimEnd('.'), PaperLook.Bold),
            new($". {outcome}. Version: {PositionWords.Of(entry.Print, bill.Prints)}."),
        ];
    }
}
