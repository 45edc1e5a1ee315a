using CalCities.Collab.Letters;

namespace CalCities.Collab.Front;

/// <summary>What became of the bills on one side. "Support if amended", concerns and watched bills are on neither.</summary>
public sealed record Score(int Law, int Vetoed, int WithGovernor, int Died)
{
    public int Reached => Law + Vetoed + WithGovernor;

    public static Score OfSupported(IEnumerable<PublicBill> bills) => Of(bills.Where(bill => IsSupported(bill) is true));

    public static Score OfOpposed(IEnumerable<PublicBill> bills) => Of(bills.Where(bill => IsSupported(bill) is false));

    /// <summary>False where the league opposed it, and null where it took neither side.</summary>
    public static bool? IsSupported(PublicBill bill) => bill.Position is { } position ? LetterDecider.AsksToSign(position) : null;

    private static Score Of(IEnumerable<PublicBill> side)
    {
        var fates = side.ToLookup(bill => bill.Fate);
        return new(fates[Fate.Law].Count(), fates[Fate.Vetoed].Count(), fates[Fate.WithGovernor].Count(), fates[Fate.Died].Count());
    }
}
