namespace CalCities.Collab.Kernel;

/// <summary>Words that depend on a count. Without <c>many</c>, the plural adds an s.</summary>
public static class Plural
{
    /// <summary>"1 city", "2 cities", "1,200 posts".</summary>
    public static string Of(long count, string one, string? many = null) =>
        FormattableString.Invariant($"{count:N0} {Word(count, one, many)}");

    /// <summary>The word without its number: "is" or "are".</summary>
    public static string Word(long count, string one, string? many = null) => count == 1 ? one : many ?? $"{one}s";
}
