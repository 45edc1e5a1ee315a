using Dapper;

namespace CalCities.Collab.Kernel.Log;

/// <summary>What people typed, as a pattern of LIKE … ESCAPE '!' on both databases.</summary>
internal static class LikePattern
{
    /// <summary>The condition that a column of <see cref="SearchText"/> holds every typed word; adds them to the parameters.</summary>
    public static string EveryWord(string column, string typed, DynamicParameters parameters)
    {
        var words = SearchText.Words(typed);
        if (words.Length == 0)
            return string.IsNullOrWhiteSpace(typed) ? "1 = 1" : "1 = 0";
        foreach (var (i, word) in words.Index())
            parameters.Add($"word{i}", $"%{SearchText.Fragment(word)}%");
        return string.Join(" and ", words.Select((_, i) => $"{column} like @word{i}"));
    }

    /// <summary>Holds the text anywhere, in lower case, letters as they are: "!" stands before what LIKE takes for a wildcard.</summary>
    public static string Holding(string text) =>
        $"%{text.Trim().ToLowerInvariant().Replace("!", "!!", StringComparison.Ordinal).Replace("%", "!%", StringComparison.Ordinal).Replace("_", "!_", StringComparison.Ordinal)}%";
}
