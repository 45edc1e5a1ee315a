using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Briefings;

/// <summary>The people in a partner's spreadsheet, and the lines that name nobody who can be registered.</summary>
internal sealed record PartnerList(List<(string Email, Particulars Particulars)> People, List<string> Problems)
{
    /// <summary>
    /// Titles above the headings and other columns are passed over. Without an organization, someone is of the partner's.
    /// </summary>
    public static PartnerList Read(string text, string partner)
    {
        var rows = Sheets.Rows(text).Where(row => row.Cells.Any(cell => cell != "")).SkipWhile(row => !AreHeadings(row.Cells)).ToList();
        if (rows is not [var (_, headings), ..])
            return new([], ["Add a first line with the columns’ names, such as: Name, Organization, Email."]);

        var list = new PartnerList([], []);
        var kinds = Array.ConvertAll(headings, KindOf);
        foreach (var (line, cells) in rows.Skip(1).Where(row => !AreHeadings(row.Cells)))
        {
            var name = TypedName.OfPerson(TypedName.Joined(Cell("name"), Cell("first"), Cell("last")));
            var organization = new[] { Cell("organization"), Cell("city"), partner }.FirstOrDefault(known => known != "", "Not given");
            if (EmailAddress.Pasted(Cell("email"))?.Address is not { } email)
                list.Problems.Add($"Line {line}: “{Cell("email")}” isn’t one whole email address.");
            else if (name.Length is 0 or > Planning.MaxLine || organization.Length > Planning.MaxLine)
                list.Problems.Add($"Line {line}: the name is missing, or it or the organization is too long.");
            else
                list.People.Add((email, Particulars.Of(name, organization, partner)));

            string Cell(string kind) => cells.ElementAtOrDefault(Array.IndexOf(kinds, kind)) ?? "";
        }
        return list;
    }

    private static bool AreHeadings(string[] cells) => !cells.Any(cell => cell.Contains('@', StringComparison.Ordinal))
        && cells.Any(cell => KindOf(cell) == "email") && cells.Any(cell => KindOf(cell) is "name" or "first" or "last");

    private static string KindOf(string heading) => string.Concat(SearchText.Words(heading)) switch
    {
        "email" or "emailaddress" or "mail" or "workemail" or "contactemail" or "primaryemail" => "email",
        "name" or "fullname" or "attendee" or "attendeename" or "contact" or "contactname" or "participant" => "name",
        "first" or "firstname" or "givenname" => "first",
        "last" or "lastname" or "surname" or "familyname" => "last",
        "organization" or "organizationname" or "agency" or "company" or "employer" or "jurisdiction" or "affiliation" => "organization",
        "city" or "county" or "district" => "city",
        _ => "",
    };
}
