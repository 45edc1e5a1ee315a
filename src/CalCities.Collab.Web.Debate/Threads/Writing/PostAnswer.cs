namespace CalCities.Collab.Threads.Writing;

/// <summary>What the browser hears of a press of Post.</summary>
/// <param name="Refusal">Null if the post is recorded, and the box may be emptied.</param>
/// <param name="Key">The key of the draft that the box holds from now on.</param>
public sealed record PostAnswer(string? Refusal, string Key)
{
    /// <summary>True if the hub can't tell whether it is recorded. The browser sends it again under the same key.</summary>
    public bool IsUnsure { get; init; }

    /// <summary>True if the refusal is a question, which another press answers (<see cref="WrittenPost.Asked"/>).</summary>
    public bool IsQuestion { get; init; }
}
