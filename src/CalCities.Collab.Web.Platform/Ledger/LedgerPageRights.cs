using CalCities.Collab.Security;

namespace CalCities.Collab.Ledger;

/// <summary>Heads, keys and consistency proofs are public. Entries are for members.</summary>
internal sealed class LedgerPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "GET /ledger/checkpoint", "GET /ledger/key", "GET /ledger/keys", "GET /ledger/consistency"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /ledger", "page /ledger/entries/{Id}", "GET /ledger/entries/{id}/receipt.tlog-proof"),
    ];
}
