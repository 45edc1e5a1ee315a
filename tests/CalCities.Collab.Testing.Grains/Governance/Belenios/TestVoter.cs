using Org.BouncyCastle.Math;

namespace CalCities.Collab.Elections;

/// <summary>Makes encrypted ballots without a browser. The credential follows from the seed, so each voter needs another seed.</summary>
public static class TestVoter
{
    private static readonly BeleniosProof Unsigned = new(BigInteger.Zero, BigInteger.Zero);

    /// <summary>A ballot for the answers at these indexes, from 0; too many, or one twice, make a ballot with a false proof.</summary>
    public static string Ballot(string electionJson, IReadOnlyList<int> chosenIndexes, int seed)
    {
        var election = BeleniosElection.Read(electionJson);
        var key = election.PublicKey;
        var prover = new TestProver("ballot", seed);
        var votes = Enumerable.Range(0, election.Answers).Select(answer => chosenIndexes.Count(chosen => chosen == answer)).ToList();
        var secrets = votes.ConvertAll(_ => prover.Draw());
        var choices = votes.Zip(secrets, (vote, secret) =>
            new Ciphertext(BeleniosGroup.G.Power(secret), key.Power(secret).Times(BeleniosGroup.G.Pow(vote))));
        var ballot = new BeleniosBallot(election.Uuid, election.Fingerprint, Credential(seed), [.. choices], [], [], "", Unsigned);
        var choiceProofs = ballot.Choices.Select((choice, at) =>
            prover.ProveInterval(key, ballot.ChoiceContext, choice, secrets[at], votes[at], 1));
        var totalSecret = secrets.Aggregate((sum, secret) => sum.Add(secret));
        var overallProof = prover.ProveInterval(key, ballot.OverallContext, ballot.Total, totalSecret, votes.Sum(), election.Max);
        return Sign(ballot with { ChoiceProofs = [.. choiceProofs], OverallProof = overallProof }, seed);
    }

    internal static BigInteger Credential(int seed) => BeleniosGroup.G.Power(new TestProver("credential", seed).Draw());

    /// <summary>The ballot's JSON, signed with this seed's secret whatever the ballot holds.</summary>
    internal static string Sign(BeleniosBallot ballot, int seed)
    {
        var prover = new TestProver("credential", seed);
        var secret = prover.Draw();
        var hashed = ballot with { SignedHash = ballot.HashToSign() };
        return (hashed with { Signature = prover.Prove(hashed.SignatureStatement, secret, BeleniosGroup.G) }).Write();
    }
}
