using System.Text.Json;
using CalCities.Collab.Backups;
using static System.FormattableString;

namespace CalCities.Collab.Ledger;

/// <summary>"collab verify-proof", which needs no database, and the part of "collab verify" that compares one with a head.</summary>
public static class LedgerCommands
{
    private const long MaxBytes = 50 * 1024 * 1024;

    /// <param name="key">A verifier key, or a file with some.</param>
    public static async Task<int> VerifyProof(string path, string key, TextWriter output, TextWriter errors)
    {
        try
        {
            var receipt = EntryReceipt.Read(await Read(path));
            Check(receipt, File.Exists(key) ? await Read(key) : key);
            return await Tell(receipt, LedgerEntry.Read(receipt.Entry), output);
        }
        catch (Exception refusal) when (IsOfTheFile(refusal))
        {
            await errors.WriteLineAsync($"{path}: {refusal.Message}");
            return 1;
        }
    }

    /// <summary>Tells what changed, and returns the number of changes. Null if the file has no head.</summary>
    public static async Task<int?> CompareWithHead(
        DatabaseMaintenance database, string path, TextWriter output, TextWriter errors, CancellationToken cancel)
    {
        TreeHead head;
        try
        {
            head = TreeHead.FindIn(await Read(path))
                ?? throw new FormatException("No whole ledger head was found in it. Use a receipt, a saved /ledger/checkpoint or an "
                    + "email’s text. From a PDF or Word file, copy the head into a text file.");
        }
        catch (Exception refusal) when (IsOfTheFile(refusal))
        {
            await errors.WriteLineAsync($"{path}: {refusal.Message}");
            return null;
        }

        return await Compare(database, [head], "this head", output, errors, cancel);
    }

    /// <summary>The same for the heads that the hub saved beside its backups.</summary>
    public static async Task<int> CompareWithSavedHeads(
        DatabaseMaintenance database, string folder, TextWriter output, TextWriter errors, CancellationToken cancel)
    {
        var heads = (await HeadsIn(new(database, folder), cancel)).ConvertAll(saved => saved.Head);
        if (heads.Count == 0)
        {
            await output.WriteLineAsync($"No head of the ledger was compared. The hub saves one in {folder} with its next backup.");
            return 0;
        }

        var changes = await Compare(database, heads, $"the heads saved in {folder}", output, errors, cancel);
        if (changes > 0)
        {
            await errors.WriteLineAsync("If another tool restored this database, run collab finish-restore. "
                + "If you started over with a new database, delete the .head files in that folder.");
        }

        return changes;
    }

    /// <summary>After a restore, sets aside the saved heads that the restored ledger does not contain. Returns how many.</summary>
    public static async Task<int> SetAsideMissingHeads(DatabaseMaintenance database, string folder, CancellationToken cancel)
    {
        var files = new SavedHeads(database, folder);
        var saved = await HeadsIn(files, cancel);
        var missing = await database.Read(connection => LedgerCheck.Missing(connection, saved.Select(one => one.Head), cancel), cancel);
        var setAside = saved.FindAll(one => missing.Contains(one.Head));
        foreach (var (name, _) in setAside)
            await files.SetAside(name);
        return setAside.Count;
    }

    /// <summary>Skips a file without a head, such as the empty one that a full disk leaves.</summary>
    private static async Task<List<(string Name, TreeHead Head)>> HeadsIn(SavedHeads files, CancellationToken cancel)
    {
        List<(string, TreeHead)> heads = [];
        foreach (var (name, text) in await files.Read(cancel))
        {
            if (TreeHead.FindIn(text) is { } head)
                heads.Add((name, head));
        }

        return heads;
    }

    private static async Task<int> Compare(DatabaseMaintenance database, IReadOnlyList<TreeHead> heads, string which,
        TextWriter output, TextWriter errors, CancellationToken cancel)
    {
        var found = await database.Read(connection => LedgerCheck.Run(connection, heads, cancel), cancel);
        foreach (var fault in found.Faults)
            await errors.WriteLineAsync(fault);
        if (found is { Faults.Count: 0, SealedAt: { } at })
            await output.WriteLineAsync($"Nothing has changed in the record up to {California.DateAndTime(at)} Pacific time.");
        else
            await errors.WriteLineAsync(Invariant($"The record does not match {which}. Differences found: {found.Faults.Count:N0}."));
        return found.Faults.Count;
    }

    private static bool IsOfTheFile(Exception failure) => failure is FormatException or IOException or UnauthorizedAccessException;

    private static Task<string> Read(string path) => new FileInfo(path).Length > MaxBytes
        ? throw new FormatException("It is larger than 50 MB, which no receipt or head is.")
        : File.ReadAllTextAsync(path);

    private static void Check(EntryReceipt receipt, string givenKeys)
    {
        var keys = givenKeys.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries).Select(VerifierKey.Parse).OfType<VerifierKey>();
        if (!keys.Any())
            throw new FormatException("--key is no key and no file with one. Copy the whole line from the hub’s /ledger/key.");
        if (keys.All(key => key.Name != receipt.Head.Origin))
            throw new FormatException($"It names another key, {receipt.Head.Origin}. A hub lists all its keys at /ledger/keys.");
        if (!keys.Any(key => key.HasSigned(receipt.Head)))
            throw new FormatException("This key did not sign its head. The receipt was changed or forged.");
        if (!receipt.LeadsToItsHead)
            throw new FormatException("Its entry is not in the ledger that was signed. The receipt was changed or forged.");
    }

    private static async Task<int> Tell(EntryReceipt receipt, LedgerEntry entry, TextWriter output)
    {
        var recounts = EntryRecount.Of(entry).ToList();
        var agrees = recounts.TrueForAll(recount => recount.Agrees);
        string[] lines =
        [
            entry.Title, .. entry.Text, "",
            .. entry.Votes.SelectMany(vote => vote.Ballots).Select(ballot => $"{ballot.Receipt}  {ballot.Vote,-8} {ballot.Name}"),
            .. recounts.Select(recount => recount.Sentence),
            Invariant($"The signature and the proof hold: this is entry {receipt.Index + 1} of {receipt.Head.Origin}."),
            LedgerWords.When(entry),
            Invariant($"If it was corrected since, the hub says so at /ledger/entries/{receipt.Index + 1}."),
            JsonSerializer.Serialize(new { entry = receipt.Index + 1, size = receipt.Head.Size, recounted = recounts.Count, agrees }),
        ];
        foreach (var line in lines)
            await output.WriteLineAsync(string.Concat(line.Select(letter => char.IsControl(letter) ? ' ' : letter)));
        return agrees ? 0 : 1;
    }
}
