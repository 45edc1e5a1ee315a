using System.Collections.Frozen;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>The columns that one kind of list of people or bills can have, and how a file's columns are matched to them.</summary>
/// <param name="key">Keeps remembered matchings of different kinds of list apart; empty for rosters.</param>
public sealed class ListColumns(string key, ImmutableArray<RosterColumn> all)
{
    /// <summary>Rows enough to tell a column by its cells.</summary>
    private const int Sample = 50;

    private readonly FrozenDictionary<string, string> byHeading = (
        from column in all
        from heading in column.Headings.Concat([column.Kind, column.Label]).Select(TypedName.Key).Distinct(StringComparer.Ordinal)
        select KeyValuePair.Create(heading, column.Kind)).ToFrozenDictionary(StringComparer.Ordinal);

    public string Key => key;

    public ImmutableArray<RosterColumn> All => all;

    /// <summary>What a person can say that a column holds.</summary>
    public ImmutableArray<RosterOption> Choices => [.. all.Select(column => new RosterOption(column.Kind, column.Label))];

    /// <summary>Empty for a heading that names none of them. "Email (work)" and a form's "What is your email?" are "Email".</summary>
    public string KindOf(string heading)
    {
        var words = TypedName.Words(heading.Split('(')[0]);
        return byHeading.GetValueOrDefault(string.Concat(words.SkipWhile(word => word is "what" or "is" or "your")), "");
    }

    public bool IsKind(string kind) => kind.Length == 0 || all.Any(column => column.Kind == kind);

    /// <summary>What each column holds, by its heading and, where a heading can mean two things or is unknown, by its cells.</summary>
    public ImmutableArray<string> Guess(RosterSheet sheet)
    {
        string[] kinds = [.. sheet.Headings.Select((heading, column) => HoldsSalutations(sheet, column) ? "" : KindOf(heading))];
        foreach (var known in all.Where(known => known.Holds is not null))
            FindByCells(known, sheet, kinds);
        for (var column = 0; column < kinds.Length; column++)
            kinds[column] = ByCells(column, [.. sheet.CellsOf(column).Take(Sample)]);
        return [.. kinds];

        string ByCells(int column, string[] cells)
        {
            bool Lacks(string kind) => IsKind(kind) && Array.IndexOf(kinds, kind) < 0;
            bool Most(Func<string, bool> are) => cells.Count(are) > cells.Length / 2;
            var words = TypedName.Words(sheet.Headings[column]);
            return kinds[column] switch
            {
                "" => all.FirstOrDefault(one => one.Holds is null && Lacks(one.Kind)
                    && one.Hints.Any(hint => words.Contains(hint, StringComparer.Ordinal)))?.Kind ?? "",
                "member" when Lacks("name") && Most(cell => cell.Contains(' ', StringComparison.Ordinal)) => "name",
                "role" when words is ["position"] && Lacks("office") && Most(cell => RosterWords.RoleOf(cell) is null) => "office",
                var kind => kind,
            };
        }
    }

    private static void FindByCells(RosterColumn known, RosterSheet sheet, string[] kinds)
    {
        var headed = Array.IndexOf(kinds, known.Kind);
        if (headed >= 0 && (!known.CellsDecide || sheet.CellsOf(headed).Any(known.Holds!)))
            return;
        var fitting = Enumerable.Range(0, kinds.Length).Where(column => kinds[column] == "" || kinds[column] == known.Kind)
            .Where(column => sheet.CellsOf(column).Take(Sample).ToList() is var cells && cells.Count(known.Holds!) > cells.Count / 2)
            .OrderBy(column => kinds[column] == "").ToList();
        var hinted = known.Hints.SelectMany(hint =>
            fitting.Where(column => TypedName.Words(sheet.Headings[column]).Contains(hint, StringComparer.Ordinal)));
        if ((known.Hints.Length == 0 ? fitting : hinted).FirstOrDefault(-1) is not (>= 0 and var found))
            return;
        if (headed >= 0)
            kinds[headed] = "";
        kinds[found] = known.Kind;
    }

    /// <summary>"Title" is the office in most files, and "Ms." in those made for mailings.</summary>
    private static bool HoldsSalutations(RosterSheet sheet, int column)
    {
        if (TypedName.Key(sheet.Headings[column]) != "title")
            return false;
        var cells = sheet.CellsOf(column).Take(Sample).ToList();
        return cells.Count == 0 || cells.Count(RosterWords.IsSalutation) > cells.Count / 2;
    }
}
