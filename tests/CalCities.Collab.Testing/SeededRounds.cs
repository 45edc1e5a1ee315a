using CsCheck;

namespace CalCities.Collab;

/// <summary>Property tests get the same samples in every run, and many new ones in a long run.</summary>
public static class SeededRounds
{
    /// <param name="rounds">How many the gate takes. ./test.sh takes a fifth of them.</param>
    public static void SampleRounds<T>(this Gen<T> samples, Action<T> assert, int rounds = 30)
    {
        if (Effort.IsLong)
        {
            samples.Sample(assert, iter: Math.Max(1_000, 7 * rounds));
            return;
        }

        foreach (var seed in Seeds(rounds))
            samples.Sample(assert, seed: seed, iter: 1, threads: 1);
    }

    public static void SampleRounds<T1, T2>(this Gen<(T1, T2)> samples, Action<T1, T2> assert, int rounds = 30) =>
        samples.SampleRounds(sample => assert(sample.Item1, sample.Item2), rounds);

    /// <summary>CsCheck applies a seed to its first sample only, so each round needs its own.</summary>
    public static IEnumerable<string> Seeds(int rounds) =>
        Enumerable.Range(1, Effort.Of(everyday: rounds / 5, gate: rounds, full: 7 * rounds))
            .Select(seed => new PCG(1, (ulong)seed).ToString());
}
