namespace CalCities.Collab;

/// <summary>How much a test does of what it repeats: enough for its claim in the gate, all of it in ./test.sh --long.</summary>
public static class Effort
{
    private static readonly string? Chosen = Environment.GetEnvironmentVariable("COLLAB_TEST_EFFORT");

    public static bool IsLong => Chosen is "long";

    /// <summary>How long a test waits for what must come. Only what hangs takes this long, however busy the machine is.</summary>
    public static TimeSpan Patience { get; } = TimeSpan.FromSeconds(90);

    public static T Of<T>(T gate, T full) => IsLong ? full : gate;

    /// <summary>For the rules' random rounds, of which ./test.sh plays only the first few.</summary>
    public static T Of<T>(T everyday, T gate, T full) => Chosen is "gate" or "long" ? Of(gate, full) : everyday;
}
