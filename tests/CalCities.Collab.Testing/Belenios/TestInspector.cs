using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>An inspector of a secret election, whose key follows from the seed.</summary>
public sealed class TestInspector
{
    private readonly int seed;
    private readonly BigInteger secret;
    private readonly BigInteger publicKey;

    public TestInspector(int seed)
    {
        var prover = new TestProver("inspector", seed);
        this.seed = seed;
        secret = prover.Draw();
        publicKey = BeleniosGroup.G.Power(secret);
        KeyJson = TrusteeKeys.Write(prover.Prove(TrusteeKeys.Statement(publicKey), secret, BeleniosGroup.G), publicKey);
    }

    public string KeyJson { get; }

    /// <summary>This inspector's partial decryption of what <see cref="BeleniosElection.Sum"/> returned.</summary>
    public string Decrypt(string sumJson)
    {
        var prover = new TestProver("decryption", seed);
        var sum = BeleniosSum.ReadChecked(sumJson);
        var statement = BeleniosDecryption.Statement(sum, publicKey);
        return new BeleniosDecryption(
            [.. sum.Totals.Select(total => total.Alpha.Power(secret))],
            [.. sum.Totals.Select(total => prover.Prove(statement, secret, BeleniosGroup.G, total.Alpha))]).Write();
    }
}
