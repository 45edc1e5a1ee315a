using CalCities.Collab.Security;

namespace CalCities.Collab.Bills;

/// <summary>Who may open the pages and files of bills.</summary>
internal sealed class BillPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /bills", "page /deadlines", "page /bills/new", "page /bills/{Id}", "page /bills/{Id}/text/{Print}",
            "page /bills/{Id}/analyses/{Analysis}", "GET /bills/{bill}/analyses/{analysis}/original",
            "page /bills/{Id}/compare/{From}/{To}", "page /bills/{Id}/changes", "GET /bills/{bill}/files/{hash}"),
        new("any", ActorKinds.Staff, BillRefusals.OnlyStaff, "page /bills/{Id}/versions"),
    ];
}
