using DiffPlex;
using DiffPlex.Model;

namespace CalCities.Collab.Bills;

/// <summary>Pairs the lines of two texts in order: equal ones, and between them those that are most alike.</summary>
internal static class Alignment
{
    /// <summary>A line without a partner stands alone. Lines have no line feed in them, and a likeness of zero makes no pair.</summary>
    public static IEnumerable<(int? Old, int? Now)> Of(IReadOnlyList<string> old, IReadOnlyList<string> now, Func<int, int, int> likeness)
    {
        var (atOld, atNow) = (0, 0);
        var diff = Differ.Instance.CreateCustomDiffs(Joined(old), Joined(now), ignoreWhiteSpace: false, text => text.Split('\n')[..^1]);
        foreach (var block in diff.DiffBlocks)
        {
            while (atOld < block.DeleteStartA)
                yield return (atOld++, atNow++);
            foreach (var pair in BestPairs(block, likeness))
            {
                while (atOld < pair.Old)
                    yield return (atOld++, null);
                while (atNow < pair.Now)
                    yield return (null, atNow++);
                yield return (atOld++, atNow++);
            }

            while (atOld < block.DeleteStartA + block.DeleteCountA)
                yield return (atOld++, null);
            while (atNow < block.InsertStartB + block.InsertCountB)
                yield return (null, atNow++);
        }

        while (atOld < old.Count)
            yield return (atOld++, atNow++);
    }

    /// <summary>A line feed after each, so that no line at all isn't one empty line.</summary>
    private static string Joined(IReadOnlyList<string> lines) => string.Concat(lines.Select(line => $"{line}\n"));

    /// <summary>The pairs, in order, whose likeness adds up to the most.</summary>
    private static Stack<Pair> BestPairs(DiffBlock block, Func<int, int, int> likeness)
    {
        // Item n holds the best pairs of the earlier lines so far with the first n later ones.
        var best = new Pair?[block.InsertCountB + 1];
        for (var old = block.DeleteStartA; old < block.DeleteStartA + block.DeleteCountA; old++)
        {
            Pair? withoutBoth = null;
            for (var n = 1; n < best.Length; n++)
            {
                var (now, withoutOld) = (block.InsertStartB + n - 1, best[n]);
                if (TotalOf(best[n - 1]) > TotalOf(withoutOld))
                    best[n] = best[n - 1];
                var total = TotalOf(withoutBoth) + likeness(old, now);
                if (total > TotalOf(best[n]))
                    best[n] = new(old, now, total, withoutBoth);
                withoutBoth = withoutOld;
            }
        }

        Stack<Pair> pairs = new();
        for (var pair = best[^1]; pair is not null; pair = pair.Before)
            pairs.Push(pair);
        return pairs;
    }

    private static long TotalOf(Pair? pair) => pair?.Total ?? 0;

    private sealed record Pair(int Old, int Now, long Total, Pair? Before);
}
