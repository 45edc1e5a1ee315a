using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Cities;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Legislators.Importing;

/// <summary>
/// What a table of districts would change. It reads a row for each city ("City, Assembly, Senate"), a row for each district ("City, House,
/// District"), and the Census Bureau's relationship file of one house. A house that it says nothing of stays as it is.
/// </summary>
internal sealed partial class DistrictPlan
{
    public static readonly FileKind Kind = FileKind.ForPreview("districts", 40 * 1024 * 1024);

    /// <summary>Titles and notes may stand above the headings.</summary>
    private const int MaxRowsAbove = 20;

    private readonly CityMatcher cities;
    private readonly Dictionary<(CityRow City, Chamber Chamber), SortedSet<int>> found = [];
    private readonly HashSet<CityRow> damaged = [];

    public DistrictPlan(byte[] file, CityMatcher cities, Legislature legislature, SheetBudget? budget = null)
    {
        this.cities = cities;
        if (cities.IsEmpty)
            Notes.Add(CityMatcher.NotSetUp);
        else
            Read(file, budget ?? NewBudget(CancellationToken.None));
        List<CityDistricts> changed = [];
        foreach (var city in found.Keys.Select(key => key.City).Except(damaged).OrderBy(city => city.Name, SearchText.Alphabetical))
        {
            var was = legislature.DistrictsOf(city.City);
            var now = new CityDistricts(city.City, Of(city, Chamber.Assembly) ?? was.Assembly, Of(city, Chamber.Senate) ?? was.Senate);
            if (now.Assembly.IsEmpty || now.Senate.IsEmpty)
            {
                Notes.Add($"{city.Name} needs districts in both houses.");
            }
            else if (!now.HasSame(was))
            {
                changed.Add(now);
                Changes.Add($"{city.Name}: {InWords(now)}. Before: {InWords(was)}.");
            }
        }

        Command = new([.. changed]);
    }

    public LegislatureCommand.SetDistricts Command { get; }

    public List<string> Changes { get; } = [];

    public List<string> Notes { get; } = [];

    /// <summary>The Census Bureau's file has the places of every state.</summary>
    public static SheetBudget NewBudget(CancellationToken cancel) => new(cancel, scale: 2);

    /// <summary>The numbers in "4", "AD 08, AD 27" or "8 and 31"; null if it has none, or something else such as a range.</summary>
    public static ImmutableArray<int>? NumbersIn(string text) => DistrictList().Match(text) is { Success: true } list
        ? [.. list.Groups["number"].Captures.Select(number => int.Parse(number.ValueSpan, CultureInfo.InvariantCulture))]
        : null;

    private static string InWords(CityDistricts city) =>
        $"Assembly {LegislatorWords.Numbers(city.Assembly)}; Senate {LegislatorWords.Numbers(city.Senate)}";

    private ImmutableArray<int>? Of(CityRow city, Chamber chamber) => found.GetValueOrDefault((city, chamber))?.ToImmutableArray();

    private void Read(byte[] file, SheetBudget budget)
    {
        var hasTable = false;
        foreach (var sheet in Sheets.Of(file, budget))
        {
            if (sheet.IsHidden)
                Notes.Add($"The hidden sheet “{sheet.Name}” is skipped.");
            else
                hasTable |= Read(sheet, budget);
        }

        if (budget.Refusal is { } refusal)
            Notes.Add(refusal.Sentence);
        else if (!hasTable)
            Notes.Add("No table of districts was found. It needs the headings City, Assembly and Senate, or City, House and District.");
    }

    private bool Read(SheetContent sheet, SheetBudget budget)
    {
        if (sheet.OpenQuoteLine is { } line)
        {
            Notes.Add($"Line {line} has a quote that is not closed, so nothing is read. Close it or remove it.");
            return true;
        }

        foreach (var (above, headings) in sheet.Rows.Take(MaxRowsAbove).Index())
        {
            if (ReaderFor(Array.ConvertAll(headings.Cells, SearchText.Of)) is not { } take)
                continue;
            // Without its hidden rows, a city could lose some of its districts.
            if (!sheet.HiddenLines.IsEmpty)
                Notes.Add($"The workbook hides {Plural.Of(sheet.HiddenLines.Count, "row")}. Hidden rows are read too.");
            foreach (var row in sheet.Rows.Skip(above + 1))
            {
                budget.ThrowIfCanceled();
                take(row);
            }

            return true;
        }

        return false;
    }

    private Action<SheetRow>? ReaderFor(string[] headings)
    {
        var (place, upper, lower) = (Column(" namelsad place "), Column(" geoid sldu"), Column(" geoid sldl"));
        if (place >= 0 && Math.Max(upper, lower) >= 0)
        {
            var (kind, land) = (Column(" mtfcc place "), Column(" arealand part "));
            var (chamber, code) = upper >= 0 ? (Chamber.Senate, upper) : (Chamber.Assembly, lower);
            return row => TakeCensus(row, Cell(row, code), chamber, Cell(row, place), Cell(row, kind), Cell(row, land));
        }

        var (city, house, district) = (Column(" city ", " town ", " place "), Column(" house ", " chamber "), Column(" district"));
        var (assembly, senate) = (Column(" assembly ", " ad "), Column(" senate ", " sd "));
        if (city >= 0 && Math.Max(assembly, senate) >= 0)
            return row => Take(row, Cell(row, city), [(Chamber.Assembly, Cell(row, assembly)), (Chamber.Senate, Cell(row, senate))]);
        if (city >= 0 && house >= 0 && district >= 0)
            return row => Take(row, Cell(row, city), [(ChamberOf(Cell(row, house)), Cell(row, district))]);
        return null;

        int Column(params string[] words) =>
            Array.FindIndex(headings, heading => words.Any(word => heading.Contains(word, StringComparison.Ordinal)));
    }

    /// <summary>The file holds every state, and places that aren't cities (any other code than G4110). Water has no voters.</summary>
    private void TakeCensus(SheetRow row, string district, Chamber chamber, string place, string kind, string land)
    {
        if (district.PadLeft(5, '0') is not ['0', '6', .. var number] || kind != "G4110" || land == "0")
            return;
        var name = place[..Math.Max(0, place.LastIndexOf(' '))];
        Take(row, name.Split('(', ')') is [_, var usual, _] ? usual : name, [(chamber, number)]);
    }

    private void Take(SheetRow row, string name, (Chamber? Chamber, string Text)[] cells)
    {
        if (cities.Sure(name) is not { } city)
        {
            var hint = cities.Near(name) is [var near, ..] ? $" If it is {near.Name}, spell it so." : " Spell it as in the directory.";
            Notes.Add($"Line {row.Line}: there is no city “{name}”.{hint}");
            return;
        }

        if (cells.All(cell => cell.Text.Length == 0))
            Notes.Add($"Line {row.Line}: {city.Name} has no district there.");
        foreach (var (chamber, text) in cells.Where(cell => cell.Text.Length > 0))
        {
            if (chamber is { } house && NumbersIn(text) is { } numbers && numbers.All(number => new District(house, number).Exists))
            {
                found.TryAdd((city, house), []);
                found[(city, house)].UnionWith(numbers);
                continue;
            }

            damaged.Add(city);
            Notes.Add($"Line {row.Line}: “{text}” is no district of the Assembly (1 to 80) or Senate (1 to 40), so {city.Name} stays.");
        }
    }

    private static string Cell(SheetRow row, int column) => row.Cells.ElementAtOrDefault(column) ?? "";

    private static Chamber? ChamberOf(string cell) => SearchText.Words(cell).LastOrDefault() switch
    {
        "assembly" or "lower" or "ad" or "a" => Chamber.Assembly,
        "senate" or "upper" or "sd" or "s" => Chamber.Senate,
        _ => null,
    };

    [GeneratedRegex(
        @"\A(?>((AD|SD)-?|and|assembly|senate|districts?|[\s,;/&#])*(?<number>[0-9]{1,3})(?![0-9])(st|nd|rd|th|\.0\b)?)+[\s,;]*\z",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex DistrictList();
}
