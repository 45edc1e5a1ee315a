using Dapper;

namespace CalCities.Collab.Kernel;

/// <summary>What people typed, as a pattern of LIKE … ESCAPE '!' on both databases.</summary>
internal static class LikePattern
{
    /// <summary>The condition that a column of <see cref="SearchText"/> holds every typed word; adds them to the parameters.</summary>
    public static string EveryWord(string column, string typed, DynamicParameters parameters)
    {
        var words = SearchText.Words(typed);
        if (words.Length == 0)
            return string.IsNullOrWhiteSpace(typed) ? "1 = 1" : "1 = 0";
        return string.Join(" and ", SearchText.Fragments(words).Select(AnyOf));

        string AnyOf(string[] fragments, int word)
        {
            foreach (var (i, fragment) in fragments.Index())
                parameters.Add($"word{word}_{i}", $"%{fragment}%");
            return $"({string.Join(" or ", fragments.Select((_, i) => $"{column} like @word{word}_{i}"))})";
        }
    }

    /// <summary>Holds the text anywhere, in lower case, letters as they are: "!" stands before what LIKE takes for a wildcard.</summary>
    public static string Holding(string text) =>
        $"%{text.Trim().ToLowerInvariant().Replace("!", "!!", StringComparison.Ordinal).Replace("%", "!%", StringComparison.Ordinal).Replace("_", "!_", StringComparison.Ordinal)}%";
}
