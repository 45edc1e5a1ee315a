using CalCities.Collab.Cities;

namespace CalCities.Collab.LeagueYears;

/// <summary>What a city's officials did in a year. <see cref="Figures"/> says what each number counts.</summary>
public sealed record CityYear(CityRow City, int Seats, int Expected, int Attended, int Posts, int Letters, int Calls, int Visits)
{
    public const string Advocated = "Contacted legislators", TookPart = "Attended or posted", Nothing = "No activity";

    /// <summary>In the order of every table: the staff's, a city's own, and the archive's.</summary>
    public static ImmutableArray<(string Name, string Meaning, Func<CityYear, int> Of)> Figures { get; } =
    [
        ("Seats", "Voting seats in the league’s groups, today or on the year’s last day", row => row.Seats),
        ("Meetings", "One for each seat on the roll of a meeting that was held", row => row.Expected),
        ("Attended", "Those that the official or an alternate attended", row => row.Attended),
        ("Posts", "In discussions, unless withdrawn, hidden or withheld", row => row.Posts),
        ("Letters", "Sent on bills", row => row.Letters),
        ("Calls", "To legislators, as officials reported them", row => row.Calls),
        ("Visits", "Meetings with legislators, as officials reported them", row => row.Visits),
    ];

    /// <summary>Holding a seat is no activity.</summary>
    public string Activity => this switch
    {
        { Letters: > 0 } or { Calls: > 0 } or { Visits: > 0 } => Advocated,
        { Attended: > 0 } or { Posts: > 0 } => TookPart,
        _ => City.IsMember ? Nothing : "Not a member",
    };
}
