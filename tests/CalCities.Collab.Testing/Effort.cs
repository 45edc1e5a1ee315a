namespace CalCities.Collab;

/// <summary>How much a test does of what it repeats: enough for its claim in the gate, all of it in ./test.sh --long.</summary>
public static class Effort
{
    public static bool IsLong { get; } = Environment.GetEnvironmentVariable("COLLAB_TEST_LONG") is "1";

    /// <summary>How long a test waits for what must come. Only what hangs takes this long, however busy the machine is.</summary>
    public static TimeSpan Patience { get; } = TimeSpan.FromSeconds(90);

    public static T Of<T>(T gate, T full) => IsLong ? full : gate;
}
