using CalCities.Collab.Bills;

namespace CalCities.Collab.Threads.Passages;

/// <summary>What the versions of a bill have done to a passage since the one that it was quoted from.</summary>
/// <param name="Change">In the latest text that the hub has; null while there is no later one.</param>
/// <param name="Latest">The version with that text.</param>
/// <param name="Since">The first version in which the passage fared as it does now.</param>
/// <param name="IsDateExact">False if a version just before that one has no text here, and may have made the change.</param>
/// <param name="Awaited">A still later version whose text the hub doesn't have.</param>
public sealed record PassageStatus(PassageChange? Change, BillPrint? Latest, BillPrint? Since, bool IsDateExact, BillPrint? Awaited)
{
    /// <param name="prints">The latest first.</param>
    /// <param name="changeIn">The passage in the text with this hash; null if that can't be read.</param>
    public static async Task<PassageStatus> Of(
        Passage passage, ImmutableArray<BillPrint> prints, Func<string, Task<PassageChange?>> changeIn)
    {
        // An enrolled or chaptered version only carries on the last text, so nothing is missing where it has none.
        var later = LaterThan(passage, prints).Where(print => print.Text.Length > 0 || print.IsNewText).ToArray();
        var awaited = later is [{ Text.Length: 0 } newest, ..] ? newest : null;
        if (later.SkipWhile(print => print.Text.Length == 0).ToArray() is not [var latest, .. var earlier])
            return new(null, null, null, IsDateExact: true, awaited);
        if (await changeIn(latest.Text) is not { } change)
            return new(null, null, null, IsDateExact: true, awaited ?? latest);

        var (since, isExact) = (latest, true);
        foreach (var print in change.Fate == PassageFate.Stayed ? [] : earlier)
        {
            var then = print.Text.Length == 0 ? null : await changeIn(print.Text);
            if (then is not null && (then.Fate != change.Fate || !string.Equals(then.Reads, change.Reads, StringComparison.Ordinal)))
                break;
            (since, isExact) = then is null ? (since, false) : (print, true);
        }

        return new(change, latest, since, isExact, awaited);
    }

    /// <summary>The versions after the quoted one, the latest first, and that one too if its text has been corrected since.</summary>
    private static IEnumerable<BillPrint> LaterThan(Passage passage, ImmutableArray<BillPrint> prints)
    {
        foreach (var print in prints)
        {
            var isQuoted = string.Equals(print.Id, passage.Version, StringComparison.Ordinal);
            if (!isQuoted || !string.Equals(print.Text, passage.Text, StringComparison.Ordinal))
                yield return print;
            if (isQuoted)
                yield break;
        }
    }
}
