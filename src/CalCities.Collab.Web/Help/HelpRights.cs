using CalCities.Collab.Security;

namespace CalCities.Collab.Help;

/// <summary>The manual is open to anyone, since it also says how to sign in.</summary>
internal sealed class HelpRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /help", "page /help/{Name}", "GET /help/pictures/{name}.png"),
    ];
}
