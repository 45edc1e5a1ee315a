using CalCities.Collab.Security;

namespace CalCities.Collab.Members;

/// <summary>Who may open the directory and a person's page.</summary>
internal sealed class MemberPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /directory", "page /people/{Id}"),
    ];
}
