namespace CalCities.Collab.Bills;

/// <summary>Bills for tests that share a host.</summary>
internal static class OwnBills
{
    private static int lastNumber = 1000;

    /// <summary><see cref="SomeBills.Observed"/> with a number that no other test has.</summary>
    public static BillObservation Next() =>
        SomeBills.Observed with { Number = SomeBills.Number with { Number = Interlocked.Increment(ref lastNumber) } };
}
