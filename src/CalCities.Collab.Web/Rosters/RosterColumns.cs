using System.Collections.Frozen;
using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Rosters;

/// <summary>What a column can hold: its name in an export and on pages, what it means, and other headings for it.</summary>
internal sealed record RosterColumn(string Kind, string Label, string Meaning, string Example, params string[] Headings);

/// <summary>Tells what a file's columns hold.</summary>
internal static class RosterColumns
{
    /// <summary>Rows enough to tell a column by its cells.</summary>
    private const int Sample = 50;

    public static readonly ImmutableArray<RosterColumn> All =
    [
        new("email", "Email", "The address with which the person signs in. Needed for someone new.", "mayor@city.example",
            "email address", "mail", "work email", "contact email", "primary email", "city email"),
        new("name", "Name", "The whole name, as “First Last” or “Last, First”.", "",
            "full name", "member name", "contact", "contact name", "official", "person", "appointee", "last, first"),
        new("first", "First name", "With Last name, in place of Name.", "", "given name"),
        new("last", "Last name", "With First name, in place of Name.", "", "surname", "family name"),
        new("office", "Office", "What the person is in their city. Needed for someone new.", "Council Member", "title", "job title"),
        new("city", "City", "The person’s city or town. Leave it empty for league staff.", "City of Davis",
            "town", "city/town", "city name", "member city", "municipality", "jurisdiction", "agency"),
        new("duty", "Duty", "Rights in the hub: staff, clerk, admin, follower or city clerk. Empty for other officials.", "city clerk"),
        new("body", "Council or commission", "The body that the person sits on at home: council, or a commission’s name.", "council"),
        new("group", "Group", "The committee, division, department or caucus of this seat. One row for each seat.", "Public Safety",
            "committee", "policy committee", "committee name", "group name"),
        new("role", "Role", $"One of {RosterWords.AllRoles}. Empty: member. To vacate the seat: none.", "vice chair",
            "position", "committee role", "committee position"),
        new("appointer", "Appointed by", "The group whose seat it is, or president, officers, at large or ten largest.", "East Bay",
            "appointing authority", "appointing body"),
        new("term", "Term", "Empty for the present term, or the name of the group’s next term.", "2026–27", "term begins", "term start"),
        new("alternate_for", "Alternate for", "For an alternate: the email address or name of the seat’s holder.", "mayor@city.example"),
        new("member", "Account", "The account’s id, as an export has it. With it, a row can change the email address.", "", "account id"),
    ];

    private static readonly FrozenDictionary<string, string> ByHeading = (
        from column in All
        from key in column.Headings.Concat([column.Kind, column.Label]).Select(TypedName.Key).Distinct(StringComparer.Ordinal)
        select KeyValuePair.Create(key, column.Kind)).ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>Empty for a heading that names none of them. What follows in brackets doesn't count: "Email (work)".</summary>
    public static string KindOf(string heading) => ByHeading.GetValueOrDefault(TypedName.Key(heading.Split('(')[0]), "");

    public static bool IsKind(string kind) => kind.Length == 0 || All.Any(column => column.Kind == kind);

    /// <summary>What each column holds, by its heading and, where a heading can mean two things or is unknown, by its cells.</summary>
    public static ImmutableArray<string> Guess(RosterSheet sheet)
    {
        string[] kinds = [.. sheet.Headings.Select(KindOf)];
        for (var column = 0; column < kinds.Length; column++)
            kinds[column] = ByCells(kinds, column, [.. sheet.CellsOf(column).Take(Sample)]);
        return [.. kinds];

        string ByCells(string[] known, int column, string[] cells)
        {
            bool Lacks(string kind) => Array.IndexOf(known, kind) < 0;
            bool Most(Func<string, bool> are) => cells.Count(are) > cells.Length / 2;
            var isPosition = TypedName.Key(sheet.Headings[column]) == "position";
            return known[column] switch
            {
                "" when Lacks("email") && Most(cell => EmailAddress.Pasted(cell) is not null) => "email",
                "member" when Lacks("name") && Most(cell => cell.Contains(' ', StringComparison.Ordinal)) => "name",
                "role" when isPosition && Lacks("office") && Most(cell => RosterWords.RoleOf(cell) is null) => "office",
                var kind => kind,
            };
        }
    }
}
