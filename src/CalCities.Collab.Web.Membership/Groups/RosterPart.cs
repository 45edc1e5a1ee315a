namespace CalCities.Collab.Groups;

/// <summary>The seats of one appointer as a roster shows them: holders, each followed by the alternates named for them, and how many seats are vacant.</summary>
public sealed record RosterPart(Appointer? By, string Title, string? Kind, ImmutableArray<RosterRow> Rows, int Vacancies)
{
    /// <summary>A roster in parts: officers, divisions, departments, caucuses, the lists, and last who no appointer counts. One part without a title where nobody appoints.</summary>
    public static ImmutableArray<RosterPart> Of(ImmutableArray<RosterRow> rows, IReadOnlyDictionary<string, int> allotments, IReadOnlyDictionary<string, GroupRow> groups)
    {
        var appointers = allotments.Keys.Select(key => new Appointer(key)).Concat(rows.Select(row => row.By).OfType<Appointer>()).Distinct().ToArray();
        var parts = appointers.Where(by => !by.IsCity)
            .OrderBy(by => Order(by, groups)).ThenBy(by => GroupWords.Of(by, groups), Kernel.SearchText.Alphabetical)
            .Select(by =>
            {
                var own = rows.Where(row => row.By == by).ToArray();
                if (by == Appointer.NotRecorded)
                {
                    var note = $"fills {own.Count(Counts)} of the seats shown as vacant below";
                    return new RosterPart(by, "Appointer not recorded", note, UnderTheirHolders(own), 0);
                }

                var kind = by.IsList ? null : GroupWords.Of(groups.GetValueOrDefault(by.Value)?.Kind ?? GroupKind.Board);
                return new RosterPart(by, GroupWords.Of(by, groups), kind,
                    UnderTheirHolders(own), Math.Max(0, allotments.GetValueOrDefault(by.Value) - own.Count(Counts)));
            })
            .ToImmutableArray();
        // Hundreds of cities, each with one seat: one part.
        if (appointers.Count(by => by.IsCity) is > 0 and var cities)
        {
            var delegations = rows.Where(row => row.By is { IsCity: true }).ToArray();
            parts = parts.Add(new RosterPart(null, "Member cities", null, UnderTheirHolders(delegations), Math.Max(0, cities - delegations.Count(Counts))));
        }

        var others = rows.Where(row => row.By is null).ToArray();
        return others.Length == 0 ? parts : parts.Add(new RosterPart(null, parts.IsEmpty ? "" : "Additional seats", null, UnderTheirHolders(others), 0));
    }

    /// <summary>Whether it is one of the seats that vote; alternates, partners, guests and clerks sit beside them.</summary>
    public static bool Counts(RosterRow row) => row.Role is Role.Member or Role.Chair or Role.ViceChair or Role.Delegate;

    public static bool IsAlternate(RosterRow row) => row.Role is Role.Alternate or Role.SeatedAlternate;

    private static ImmutableArray<RosterRow> UnderTheirHolders(RosterRow[] rows)
    {
        var holders = rows.Where(Counts).Select(row => row.Member).ToHashSet();
        var alternates = rows.Where(row => IsAlternate(row) && row.AlternateFor is { } holder && holders.Contains(holder)).ToLookup(row => row.AlternateFor!.Value);
        return [.. rows.Where(row => !IsAlternate(row) || row.AlternateFor is not { } holder || !alternates[holder].Contains(row)).SelectMany(row => alternates[row.Member].Prepend(row))];
    }

    private static int Order(Appointer by, IReadOnlyDictionary<string, GroupRow> groups) =>
        by == Appointer.NotRecorded ? -1
        : by == Appointer.Officers ? 0
        : by == Appointer.President ? 1
        : by == Appointer.ACaucus || by == Appointer.PresidentOrCaucus ? 5
        : by == Appointer.AtLarge ? 7
        : by == Appointer.TenLargest ? 8
        : groups.GetValueOrDefault(by.Value)?.Kind switch
        {
            GroupKind.Division => 2,
            GroupKind.Department => 3,
            GroupKind.Caucus => 4,
            GroupKind.Region => 5,
            _ => 6,
        };
}
