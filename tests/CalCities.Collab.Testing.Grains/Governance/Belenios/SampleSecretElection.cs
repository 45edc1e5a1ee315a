namespace CalCities.Collab.Elections;

/// <summary>A counted election for two seats among three candidates, made once because its proofs take seconds.</summary>
internal static class SampleSecretElection
{
    public static readonly TestInspector[] Inspectors = [new(1), new(2), new(3)];
    public static readonly string[] Keys = [.. Inspectors.Select(inspector => inspector.KeyJson)];
    public static readonly BeleniosElection Directors = Named("Officers of the \"Río\" Division \\ 2027 🗳\n");

    /// <summary>The index of a ballot is its voter's seed. The candidates get 4, 0 and 2 votes.</summary>
    public static readonly string[] Ballots =
        [.. new int[][] { [0], [0, 2], [], [0], [2, 0] }.Select((chosen, seed) => TestVoter.Ballot(Directors.Json, chosen, seed))];

    public static readonly string Sum = Directors.Sum(Ballots);
    public static readonly string[] Decryptions = [.. Inspectors.Select(inspector => inspector.Decrypt(Sum))];
    public static readonly DateTimeOffset Closed = new(2027, 9, 24, 18, 0, 0, TimeSpan.Zero);

    /// <summary>An election that differs only in its name.</summary>
    public static BeleniosElection Named(string name) => BeleniosElection.Read(BeleniosElection.Write(
        BeleniosElection.UuidOf("sixteen letters."u8), name, "Who serves?", ["Ana Nguyễn", "李明", "Pat O'Brien <Jr.>"], 2, Keys));

    public static byte[] Archive(IEnumerable<string> ballots) => BeleniosArchive.Write(Directors.Json, Keys, ballots, Decryptions, Closed);
}
