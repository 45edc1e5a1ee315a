namespace CalCities.Collab.Threads.Writing;

/// <summary>What the browser hears of a press of Post.</summary>
/// <param name="Refusal">Null if the post is recorded, and the box may be emptied.</param>
/// <param name="Key">The key of the draft that the box holds from now on.</param>
public sealed record PostAnswer(string? Refusal, string Key)
{
    /// <summary>True if the hub can't tell whether it is recorded. The browser sends it again under the same key.</summary>
    public bool IsUnsure { get; init; }

    /// <summary>True if the refusal is only a warning, which another press confirms (<see cref="WrittenPost.Asked"/>).</summary>
    public bool IsWarning { get; init; }

    internal static PostAnswer Posted(string nextKey) => new(Refusal: null, nextKey);

    internal static PostAnswer Refused(string sentence, string key) => new(sentence, key);

    internal static PostAnswer Unsure(string sentence, string key) => new(sentence, key) { IsUnsure = true };

    internal static PostAnswer Warning(string sentence, string key) => new(sentence, key) { IsWarning = true };
}
