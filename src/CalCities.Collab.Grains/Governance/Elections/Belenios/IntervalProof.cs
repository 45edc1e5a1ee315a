using System.Collections.Immutable;
using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>The proof that a ciphertext holds a number from 0 to a limit, with one case for each number (section 4.12).</summary>
internal static class IntervalProof
{
    public static bool Holds(ImmutableArray<BeleniosProof> cases, BigInteger publicKey, string context, Ciphertext ciphertext)
    {
        var commitments = cases.SelectMany((proof, votes) => Commitments(proof, publicKey, ciphertext, votes));
        return SumOfChallenges(cases).Equals(BeleniosProof.ChallengeOf(Statement(context, ciphertext), commitments));
    }

    public static string Statement(string context, Ciphertext ciphertext) => $"prove|{context}|{ciphertext}";

    /// <summary>A and B of the case that the ciphertext holds this many votes.</summary>
    public static BigInteger[] Commitments(BeleniosProof proof, BigInteger publicKey, Ciphertext ciphertext, int votes) =>
    [
        proof.Commitment(BeleniosGroup.G, ciphertext.Alpha),
        proof.Commitment(publicKey, ciphertext.Beta.Times(BeleniosGroup.InverseOfG.Power(BigInteger.ValueOf(votes)))),
    ];

    public static BigInteger SumOfChallenges(IEnumerable<BeleniosProof> cases) =>
        cases.Aggregate(BigInteger.Zero, (sum, proof) => sum.Add(proof.Challenge)).Mod(BeleniosGroup.Q);
}
