using Org.BouncyCastle.Math;
using static CalCities.Collab.Elections.SampleSecretElection;

namespace CalCities.Collab.Elections;

[Quick]
public sealed class BeleniosCountTests
{
    private static readonly BeleniosDecryption First = BeleniosDecryption.ReadChecked(Decryptions[0]);

    [Fact]
    public void The_inspectors_together_open_the_sum()
    {
        Assert.All(Keys, key => Assert.Equal(BeleniosFault.None, TrusteeKeys.Check(key)));
        Assert.All(Keys.Zip(Decryptions), own => Assert.Equal(BeleniosFault.None, Directors.CheckDecryption(Sum, own.First, own.Second)));
        Assert.Equal<int>([4, 0, 2], Directors.Result(Sum, Decryptions, Ballots.Length));
    }

    [Fact]
    public void A_candidate_can_get_every_vote()
    {
        var sum = Directors.Sum(Ballots[..2]);

        Assert.Equal<int>([2, 0, 1], Directors.Result(sum, [.. Inspectors.Select(inspector => inspector.Decrypt(sum))], 2));
    }

    [Fact]
    public void Two_of_three_keys_do_not_open_the_sum() =>
        Assert.Throws<InvalidDataException>(() => Directors.Result(Sum, Decryptions[..2], Ballots.Length));

    [Fact]
    public void The_archive_does_not_show_the_order_of_ballots_or_decryptions() => Assert.Equal(
        Archive(Ballots), BeleniosArchive.Write(Directors.Json, Keys, Ballots.Reverse(), [.. Decryptions.Reverse()], Closed));

    [Fact]
    public void No_archive_is_written_that_lacks_a_counted_ballot() => Assert.Throws<InvalidDataException>(() => Archive(Ballots[1..]));

    [Fact]
    public void A_decryption_by_another_inspector_is_refused() => Refused(BeleniosFault.BadProof, Decryptions[1]);

    [Fact]
    public void A_decryption_of_other_ballots_is_refused() =>
        Refused(BeleniosFault.BadProof, Inspectors[0].Decrypt(Directors.Sum(Ballots[1..])));

    [Fact]
    public void A_decryption_for_another_election_is_refused()
    {
        var otherSum = Named("Another").Sum(Ballots);
        var decryption = Inspectors[0].Decrypt(otherSum);

        Refused(BeleniosFault.BadProof, decryption);
        Assert.Equal(BeleniosFault.OtherElection, Directors.CheckDecryption(otherSum, Keys[0], decryption));
    }

    [Fact]
    public void A_decryption_that_would_take_a_vote_away_is_refused() =>
        Refused(BeleniosFault.BadProof, WithLastFactor(First.Factors[2].Times(BeleniosGroup.G)));

    [Fact]
    public void A_decryption_outside_the_group_is_refused() =>
        Refused(BeleniosFault.OutsideGroup, WithLastFactor(BeleniosGroup.P.Subtract(First.Factors[2])));

    [Fact]
    public void A_decryption_that_is_incomplete_garbled_or_oversized_is_refused()
    {
        Refused(BeleniosFault.Malformed, (First with { Proofs = First.Proofs.RemoveAt(2) }).Write());
        Refused(BeleniosFault.Malformed, (First with { Factors = First.Factors.RemoveAt(2) }).Write());
        Refused(BeleniosFault.Malformed, Keys[0]);
        Refused(BeleniosFault.TooLarge, Decryptions[0].PadRight(30_001));
    }

    [Fact]
    public void A_key_with_the_proof_of_another_key_is_refused() => Assert.Equal(
        BeleniosFault.BadProof,
        TrusteeKeys.Check(Keys[0].Replace(TrusteeKeys.PublicKeyOf(Keys[0]), TrusteeKeys.PublicKeyOf(Keys[1]), StringComparison.Ordinal)));

    [Fact]
    public void The_key_1_and_a_key_outside_the_group_are_refused() => Assert.All(
        [BigInteger.One, BeleniosGroup.P.Subtract(BigInteger.One)],
        key => Assert.Equal(BeleniosFault.OutsideGroup, TrusteeKeys.Check(
            TrusteeKeys.Write(new TestProver("key", 1).Prove(TrusteeKeys.Statement(key), BigInteger.Zero, BeleniosGroup.G), key))));

    [Fact]
    public void A_garbled_or_oversized_key_is_refused() => Assert.Equal(
        [BeleniosFault.Malformed, BeleniosFault.Malformed, BeleniosFault.TooLarge],
        new[] { "{}", Keys[0] + " ", Keys[0].PadRight(30_001) }.Select(TrusteeKeys.Check));

    private static string WithLastFactor(BigInteger factor) => (First with { Factors = First.Factors.SetItem(2, factor) }).Write();

    private static void Refused(BeleniosFault fault, string decryption) =>
        Assert.Equal(fault, Directors.CheckDecryption(Sum, Keys[0], decryption));
}
