using CalCities.Collab.SignIn;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>What a column can hold: its name in an export and on pages, what it means, and other headings for it.</summary>
public sealed record RosterColumn(string Kind, string Label, string Meaning, string Example, params string[] Headings)
{
    /// <summary>A heading with one of these words means it too, where no other column does.</summary>
    public string[] Hints { get; init; } = [];

    /// <summary>
    /// Tells its cells. Where no heading names it, it is the first column that has mostly such cells; with hints, the first hint's.
    /// </summary>
    public Func<string, bool>? Holds { get; init; }

    /// <summary>Its cells go before its heading: a column that has the heading but no such cell gives way to one that has them.</summary>
    public bool CellsDecide { get; init; }
}

/// <summary>The columns of a roster.</summary>
internal static class RosterColumns
{
    public static readonly ImmutableArray<RosterColumn> All =
    [
        new("email", "Email", "The address with which the person signs in. Needed for someone new.", "mayor@city.example",
            "email address", "mail", "work email", "contact email", "primary email", "city email")
        {
            Holds = cell => EmailAddress.Pasted(cell) is not null,
        },
        new("name", "Name", "The whole name, as “First Last” or “Last, First”.", "",
            "full name", "member name", "contact", "contact name", "official", "person", "appointee", "last, first"),
        new("first", "First name", "With Last name, in place of Name.", "", "given name"),
        new("last", "Last name", "With First name, in place of Name.", "", "surname", "family name"),
        new("office", "Office", "What the person is in their city. Needed for someone new.", "Council Member", "title", "job title"),
        new("city", "City", "The person’s city or town. Leave it empty for league staff.", "City of Davis",
            "town", "city/town", "city name", "member city", "municipality", "jurisdiction", "agency"),
        new("duty", "Duty", "Rights in the hub: staff, clerk, admin, follower or city clerk. Empty for other officials.", "city clerk"),
        new("body", "Council or commission",
            "The body that the person sits on at home: council, or a commission’s name. Not needed for a mayor or council member.",
            "council"),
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

    public static readonly ListColumns Known = new("", All);

    public static RosterColumn Named(string kind) => All.Single(column => column.Kind == kind);
}
