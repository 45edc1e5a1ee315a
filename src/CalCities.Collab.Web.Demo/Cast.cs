using System.Globalization;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Demo;

/// <summary>Which personas a group has, and how the content files name them.</summary>
internal static class Cast
{
    public static readonly MemberId Staff = new("staff");

    private static readonly ILookup<GroupId, (MemberId Member, Role Role)> ByGroup = (
        from persona in Personas.All
        from seat in persona.Seats
        select (seat.Group, Seat: (new MemberId(persona.Slug), seat.Role))).ToLookup(held => held.Group, held => held.Seat);

    public static ImmutableArray<MemberId> Of(GroupId group) => [.. ByGroup[group].Select(seat => seat.Member)];

    public static ImmutableArray<MemberId> Of(GroupId group, Role role) =>
        [.. ByGroup[group].Where(seat => seat.Role == role).Select(seat => seat.Member)];

    public static Persona PersonaOf(MemberId member) => Personas.Find(member.Value)!;

    /// <summary>A persona's slug, "latino/chair" or "latino/3".</summary>
    /// <exception cref="FormatException">Nobody is called so.</exception>
    public static MemberId Named(string name)
    {
        var found = name.Split('/') switch
        {
            [var group, "chair"] => Of(new(group), Role.Chair),
            [var group, var place] => Of(new(group), Role.Member).Reverse().Skip(int.Parse(place, CultureInfo.InvariantCulture) - 1),
            _ => Personas.Find(name) is null ? [] : [new MemberId(name)],
        };
        return found.Cast<MemberId?>().FirstOrDefault() ?? throw new FormatException($"There is no persona “{name}”.");
    }
}
