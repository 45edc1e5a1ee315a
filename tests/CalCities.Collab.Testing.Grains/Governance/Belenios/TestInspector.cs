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

    /// <summary>The order of the group, below which every private key is.</summary>
    public static BigInteger Order => BeleniosGroup.Q;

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

    /// <summary>A partial decryption that opens nothing, though its proofs hold: each factor is worked out after its challenge.</summary>
    public string Spoil(string sumJson)
    {
        var sum = BeleniosSum.ReadChecked(sumJson);
        var proof = new TestProver("spoiled", seed)
            .Prove(BeleniosDecryption.Statement(sum, publicKey), secret, BeleniosGroup.G, BeleniosGroup.G);
        var commitment = proof.Commitment(BeleniosGroup.G, publicKey);
        var factors = sum.Totals.Select(total =>
            commitment.Times(total.Alpha.Power(Order.Subtract(proof.Response))).Power(proof.Challenge.ModInverse(Order)));
        return new BeleniosDecryption([.. factors], [.. sum.Totals.Select(_ => proof)]).Write();
    }
}
