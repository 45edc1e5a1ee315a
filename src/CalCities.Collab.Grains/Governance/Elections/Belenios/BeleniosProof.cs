using System.Text.Json;
using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>A zero-knowledge proof, or one case of an interval proof (section 4.3).</summary>
internal sealed record BeleniosProof(BigInteger Challenge, BigInteger Response)
{
    public static BeleniosProof Read(JsonElement json) =>
        new(BeleniosJson.Exponent(json.GetProperty("challenge")), BeleniosJson.Exponent(json.GetProperty("response")));

    public static string Write(BeleniosProof proof) => $$"""{"challenge":"{{proof.Challenge}}","response":"{{proof.Response}}"}""";

    /// <summary>What the prover must have committed to, if <paramref name="power"/> is the root raised to the secret.</summary>
    public BigInteger Commitment(BigInteger root, BigInteger power) => Commitment(new Powers(root), new Powers(power));

    public BigInteger Commitment(Powers root, Powers power) => root.To(Response).Times(power.To(Challenge));

    /// <summary>Whether the challenge is the hash of the statement and these commitments (sections 4.5, 4.14 and 4.18).</summary>
    public bool Proves(string statement, params IEnumerable<BigInteger> commitments) =>
        Challenge.Equals(ChallengeOf(statement, commitments));

    /// <summary>Every proof hashes its statement, a bar, and its commitments with commas between them.</summary>
    public static BigInteger ChallengeOf(string statement, IEnumerable<BigInteger> commitments) =>
        BeleniosGroup.Challenge($"{statement}|{string.Join(',', commitments)}");
}
