using CalCities.Collab.Security;

namespace CalCities.Collab.Accounts;

/// <summary>Who may invite is asked what the hub isn't sure of.</summary>
internal sealed class InviteRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
        [new("any", ActorKinds.Admin | ActorKinds.Staff, WebRefusals.NotFound, "page /admin/accounts/question")];
}
