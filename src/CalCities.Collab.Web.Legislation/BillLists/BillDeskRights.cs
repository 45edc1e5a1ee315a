using CalCities.Collab.Security;

namespace CalCities.Collab.BillLists;

/// <summary>Every member has the desk. Which lists it shows is the lists' own matter.</summary>
internal sealed class BillDeskRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.Everyone, WebRefusals.SignInFirst, "page /bills/desk")];
}
