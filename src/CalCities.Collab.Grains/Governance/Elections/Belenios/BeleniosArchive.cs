using static CalCities.Collab.Elections.BeleniosJson;

namespace CalCities.Collab.Elections;

/// <summary>The .bel file of a counted election, for <c>belenios-tool election verify</c> (specification 2.0, section 4.4).</summary>
public static class BeleniosArchive
{
    /// <summary>
    /// The file, from checked ballots and one checked partial decryption for each key. The order of neither changes a byte, so the file
    /// doesn't show who voted when.
    /// </summary>
    /// <exception cref="InvalidDataException">The partial decryptions don't open the sum of these ballots.</exception>
    public static byte[] Write(
        string electionJson,
        IReadOnlyList<string> trusteeKeyJsons,
        IEnumerable<string> ballotJsons,
        IReadOnlyList<string> partialDecryptionJsons,
        DateTimeOffset time)
    {
        var election = BeleniosElection.Read(electionJson);
        var sorted = ballotJsons.OrderBy(Hash, StringComparer.Ordinal).ToList();
        var ballots = sorted.ConvertAll(BeleniosBallot.ReadChecked);
        var credentials = ballots.Select(ballot => ballot.Credential.ToString()).Order(StringComparer.Ordinal);
        var sum = BeleniosSum.Of(election, ballots);
        var decryptions = trusteeKeyJsons.Select(key => DecryptionBy(key, sum, partialDecryptionJsons)).ToList();
        var votes = election.Result(sum.Write(), decryptions, ballots.Count);

        var log = new BeleniosLog(time);
        var electionHash = log.AddData(electionJson);
        var trusteesHash = log.AddData(WriteList(trusteeKeyJsons, key => $"[\"Single\",{key}]"));
        var credentialsHash = log.AddData(WriteList(credentials, Quote));
        log.AddEvent("Setup", $$"""{"election":"{{electionHash}}","trustees":"{{trusteesHash}}","credentials":"{{credentialsHash}}"}""");
        foreach (var ballot in sorted)
        {
            log.AddEvent("Ballot", ballot);
        }

        log.AddEvent("EndBallots");
        var count = Digits(ballots.Count);
        var tallyHash = log.AddData(sum.WriteTally());
        log.AddEvent("EncryptedTally", $$"""{"num_tallied":{{count}},"total_weight":{{count}},"encrypted_tally":"{{tallyHash}}"}""");
        foreach (var (index, decryption) in decryptions.Index())
        {
            log.AddEvent("PartialDecryption", $$"""{"owner":{{Digits(index + 1)}},"payload":"{{log.AddData(decryption)}}"}""");
        }

        log.AddEvent("Result", $$"""{"result":[{{WriteList(votes, Digits)}}]}""");
        return log.ToArray();
    }

    private static string DecryptionBy(string keyJson, BeleniosSum sum, IEnumerable<string> decryptionJsons) =>
        decryptionJsons.FirstOrDefault(json =>
            BeleniosDecryption.ReadChecked(json).FaultIn(sum, TrusteeKeys.NumberOf(keyJson)) == BeleniosFault.None)
        ?? throw new InvalidDataException("An inspector has not decrypted the sum of these ballots.");
}
