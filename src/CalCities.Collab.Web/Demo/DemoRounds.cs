using System.Collections.Immutable;
using CalCities.Collab.Applications;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Demo;

/// <summary>
/// Rounds that are open for two months from the first start, and three applications that wait for the league's president.
/// </summary>
internal static class DemoRounds
{
    public static readonly RoundId Committees = new("policy-committees");

    public static IEnumerable<(RoundId Id, RoundPlan Plan)> From(DateOnly today)
    {
        var committees = League.Groups.Where(one => one.Kind == GroupKind.PolicyCommittee).Select(one => one.Group).ToImmutableArray();
        yield return (Committees, new("Policy committee seats", Purpose.PolicyCommittees, committees, today, today.AddDays(60), false));
        yield return (new("coastal-leadership"),
            new("Coastal Leadership Committee", Purpose.CoastalLeadership, [new("coastal-cities-group")], today, today.AddDays(67), false));
    }

    /// <summary>Each with who does it, in the round for committees.</summary>
    public static IEnumerable<(string By, RoundCommand Command)> Acts =>
    [
        .. PassedOn("cs-member-02", "rt", "hced", "I chair our budget committee and can say what a mandate costs a small city."),
        .. PassedOn("cs-member-05", "ps", "tcpw", "I have run our emergency operations center through two fire seasons."),
        .. PassedOn("cs-member-11", "hced", "rt", "We just finished our housing element. I would bring what we learned."),
    ];

    private static (string, RoundCommand)[] PassedOn(string slug, string first, string second, string brings)
    {
        var city = CityList.All.Single(listed => listed.Name == Personas.Find(slug)!.City);
        return
        [
            (slug, new RoundCommand.Apply(city.City, [new(first), new(second)], [city.Division], brings, HasServed: true)),
            ("staff", new RoundCommand.Pass(new(slug), new(city.Division.Value))),
        ];
    }
}
