using CalCities.Collab.Security;

namespace CalCities.Collab.PolicyAreas;

/// <summary>Live pages link to the review, so it opens for every member. It shows anyone but staff only a refusal.</summary>
internal sealed class PolicyAreaPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /admin/review"),
        new("any", ActorKinds.Staff, PolicyAreaRefusals.StaffReview, "page /admin/areas/{Area}"),
    ];
}
