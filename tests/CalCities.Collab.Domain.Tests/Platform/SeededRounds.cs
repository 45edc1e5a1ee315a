using CsCheck;

namespace CalCities.Collab;

internal static class SeededRounds
{
    /// <summary>For samples that are costly to make: the same few in every run of the gate, and many new ones in a long run.</summary>
    public static void SampleRounds<T>(this Gen<T> samples, Action<T> assert)
    {
        if (Effort.IsLong)
        {
            samples.Sample(assert, iter: 1_000);
            return;
        }

        for (var seed = 1UL; seed <= 30; seed++)
            samples.Sample(assert, seed: new PCG(1, seed).ToString(), iter: 1, threads: 1);
    }
}
