using CalCities.Collab.Contributions;

namespace CalCities.Collab.Cities;

/// <summary>What later areas add to a city's page.</summary>
public static class CitySlots
{
    /// <summary>Below the officials.</summary>
    public sealed record Cards(CityId City, CityView View, Profile? Profile, ImmutableArray<MemberRow> Officials) : ISlot;

    /// <summary>At the top of the side column.</summary>
    public sealed record SideCards(CityId City, Profile? Profile) : ISlot;

    /// <summary>At the end of the card "About".</summary>
    public sealed record AboutLinks(CityId City, Profile? Profile) : ISlot;
}
