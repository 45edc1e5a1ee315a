using CalCities.Collab.Cities;
using CalCities.Collab.Contributions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Accounts;

/// <summary>What later areas add to "Your account".</summary>
public static class AccountSlots
{
    /// <summary>Cards about the member's city.</summary>
    public sealed record HomeCity(CityId City) : ISlot;

    /// <summary>The list of the account's other pages.</summary>
    public sealed record Links(Profile? Profile, RenderFragment LastRows) : ISlot;
}
