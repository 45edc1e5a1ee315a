namespace CalCities.Collab;

/// <summary>Ids for a test that shares its host: own["chair"] is the same within the test, and no other test has it.</summary>
public sealed class OwnIds
{
    private static int made;

    private readonly int number = Interlocked.Increment(ref made);

    public string this[string name] => FormattableString.Invariant($"{name}-t{number}");
}
