using System.Globalization;

namespace CalCities.Collab.Legislators;

/// <summary>Legislators in plain words.</summary>
public static class LegislatorWords
{
    public static string AddressOf(Legislator person) => $"/legislators/{person.Id}";

    public static string AddressOfCommittee(Chamber chamber, string name) =>
        $"/admin/legislators/committees?committee={Uri.EscapeDataString(LegislativeCommittee.KeyOf(chamber, name))}";

    public static string Party(Term term) => term.Party switch { "DEM" => "Democrat", "REP" => "Republican", var other => other };

    /// <summary>" (D)"; empty where the party is unknown.</summary>
    public static string Letter(Term term) => term.Party is [var first, ..] ? $" ({first})" : "";

    /// <summary>"Democrat, Senate District 11".</summary>
    public static string Seat(Term term) => $"{Party(term)}, {term.District}".TrimStart(',', ' ');

    public static string Session(string years) => $"{years[..4]}–{years[6..]}";

    public static string Role(CommitteeRole role) => role switch
    {
        CommitteeRole.Chair => "Chair",
        CommitteeRole.ViceChair => "Vice chair",
        CommitteeRole.Member => "Member",
        _ => "Not a member",
    };

    /// <summary>"Local Government (Chair)", with the session if the list is an earlier one's.</summary>
    public static string SeatOn(CommitteeRoster committee, CommitteeRole role, Legislature legislature) =>
        committee.Name + (role == CommitteeRole.Member ? "" : $" ({Role(role)})")
        + (committee.Years is { } years && years != legislature.LatestSession ? $" in {Session(years)}" : "");

    /// <summary>"(916) 555-0104"; what isn't a plain number stays as it was written.</summary>
    public static string Phone(string phone) =>
        Contact.Digits(phone) is { } digits && !phone.Any(char.IsLetter) ? $"({digits[..3]}) {digits[3..6]}-{digits[6..]}" : phone;

    public static string? Dial(string phone) => Contact.Digits(phone) is { } digits ? $"tel:+1{digits}" : null;

    public static string Numbers(IEnumerable<int> districts) =>
        string.Join(", ", districts.Select(number => number.ToString(CultureInfo.InvariantCulture)));

    /// <summary>Choices of a list, by surname.</summary>
    public static IEnumerable<(string Value, string Words)> Choices(IEnumerable<Legislator> people) =>
        from person in people.OrderBy(person => person.Latest.First == "" ? "" : person.Latest.Last, Kernel.SearchText.Alphabetical)
        select (person.Id.Value, $"{person.Name}, {person.Latest.District}");
}
