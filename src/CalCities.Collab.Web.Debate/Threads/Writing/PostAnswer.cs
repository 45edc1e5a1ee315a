using System.Text.Json.Serialization;

namespace CalCities.Collab.Threads.Writing;

/// <summary>What the browser hears of a press of Post.</summary>
/// <param name="Refusal">Why it was not posted. Null if it was, and the box may be emptied.</param>
/// <param name="Key">The key of the draft that the box holds from now on.</param>
public sealed record PostAnswer(PostResult Result, string? Refusal, string Key)
{
    internal static PostAnswer Posted(string nextKey) => new(PostResult.Posted, Refusal: null, nextKey);

    internal static PostAnswer Refused(string sentence, string key) => new(PostResult.Refused, sentence, key);

    internal static PostAnswer Warned(string sentence, string key) => new(PostResult.Warned, sentence, key);

    internal static PostAnswer Unknown(string sentence, string key) => new(PostResult.Unknown, sentence, key);
}

[JsonConverter(typeof(JsonStringEnumConverter<PostResult>))]
public enum PostResult
{
    Posted,
    Refused,

    /// <summary>The refusal is only a warning, which another press confirms (<see cref="WrittenPost.ConfirmedWarning"/>).</summary>
    Warned,

    /// <summary>The hub can't tell whether the post is recorded. The browser sends it again under the same key.</summary>
    Unknown,
}

/// <summary>Whether a draft's key has made a post.</summary>
/// <param name="IsStillSending">True if the box can't tell yet, because it is sending a post.</param>
/// <param name="PostedText">The post's text. Null if there is no post.</param>
public sealed record PostLookup(bool IsStillSending, string? PostedText)
{
    internal static PostLookup StillSending { get; } = new(IsStillSending: true, PostedText: null);
}
