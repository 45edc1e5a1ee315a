using System.Formats.Tar;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Org.BouncyCastle.Math;
using static CalCities.Collab.Elections.SampleSecretElection;

namespace CalCities.Collab.Elections;

[Long]
public sealed class BeleniosToolTests
{
    private static readonly byte[] Counted = Archive(Ballots);

    [Fact]
    public void Our_archive_passes()
    {
        var (passed, output) = BeleniosTool.Verify(Counted);

        Assert.True(passed, output);
    }

    [Fact]
    public void An_archive_with_one_changed_proof_fails()
    {
        var ballot = BeleniosBallot.ReadChecked(Ballots[0]);
        var changed = TestVoter.Sign(ballot with { OverallProof = [.. ballot.OverallProof.Reverse()] }, seed: 0);

        Assert.False(BeleniosTool.Verify(Archive([changed, .. Ballots[1..]])).Passed);
    }

    [Fact]
    public void An_archive_with_a_changed_result_fails()
    {
        Assert.Equal(Counted, WithResult("""{"result":[[4,0,2]]}"""));
        Assert.False(BeleniosTool.Verify(WithResult("""{"result":[[4,1,2]]}""")).Passed);
    }

    /// <summary>Version 2.0 recomputes the sum when it verifies, but never compares the stored one.</summary>
    [Fact]
    public void The_stored_sum_is_the_one_that_Belenios_computes()
    {
        var (passed, output) = BeleniosTool.Run(Counted, [], "election", "compute-encrypted-tally");

        Assert.True(passed, output);
        Assert.Equal(output.Split('\n'), Entries().Select(entry => entry.Json).SkipWhile(json => !IsTally(json)).Take(2));

        static bool IsTally(string json) => json.StartsWith("[[{\"alpha\"", StringComparison.Ordinal);
    }

    [Fact]
    public void A_ballot_made_by_Belenios_is_accepted()
    {
        // A private credential with its checksum, and the public one that follows from it (section 4.8).
        const string Private = "Nob-r28-QYs-2gm-WPr";
        var secret = Rfc2898DeriveBytes.Pbkdf2(Private, Encoding.ASCII.GetBytes(Directors.Uuid), 1000, HashAlgorithmName.SHA256, 32);
        var credential = BeleniosGroup.G.Power(new BigInteger(1, secret)).ToString();

        var (passed, ballot) = BeleniosTool.Run(
            Counted, [("credential", Private), ("choice", "[[0,1,1]]")],
            "election", "generate-ballot", "--privcred", "credential", "--ballot", "choice");

        Assert.True(passed, ballot);
        Assert.Equal(new BallotCheck(BeleniosFault.None, BeleniosJson.Hash(ballot), credential), Directors.Check(ballot));
    }

    /// <summary>The archive with another result and a sound chain of hashes, so that only the count is wrong.</summary>
    private static byte[] WithResult(string resultJson)
    {
        var log = new BeleniosLog(Closed);
        var entries = Entries()[1..^2];
        foreach (var (at, (name, json)) in entries.Index())
        {
            if (IsEvent(name))
            {
                var recorded = JsonNode.Parse(json)!;
                log.AddEvent((string)recorded["type"]!, recorded["payload"] is null ? null : entries[at - 1].Json);
            }
            else if (!IsEvent(entries[at + 1].Name))
            {
                log.AddData(json);
            }
        }

        log.AddEvent("Result", resultJson);
        return log.ToArray();

        static bool IsEvent(string name) => name.EndsWith(".event.json", StringComparison.Ordinal);
    }

    private static List<(string Name, string Json)> Entries()
    {
        // TarReader needs the end blocks that Belenios leaves out.
        using var tar = new TarReader(new MemoryStream([.. Counted, .. new byte[1024]]));
        var entries = new List<(string, string)>();
        while (tar.GetNextEntry(copyData: true) is { } entry)
        {
            using var text = new StreamReader(entry.DataStream!, leaveOpen: true);
            entries.Add((entry.Name, text.ReadToEnd()));
        }

        return entries;
    }
}
