using CalCities.Collab.Following;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Notices;

/// <summary>What members are told of one event.</summary>
/// <param name="Title">What the subject is called: "AB 831".</param>
/// <param name="Sentence">What happened, and the next step if it isn't obvious. It is also the subject line of its email.</param>
/// <param name="Address">The page that the notice leads to.</param>
public sealed record Notice(NoticeType Type, SubjectId Subject, string Title, string Sentence, string Address)
{
    /// <summary>Two lines of a list on a phone.</summary>
    public const int MaxExcerptLength = 200;

    /// <summary>A line below the sentence: a post's first words, a vote's count.</summary>
    public string Excerpt { get; init; } = "";

    /// <summary>
    /// Names it within its subject, so that it can be revised, retracted or told only once. Keys are paths: "post/7" also stands for
    /// "post/7/mention".
    /// </summary>
    public string Key { get; init; } = "";

    /// <summary>The group whose thread, meeting or seat it is about.</summary>
    public GroupId? Group { get; init; }

    /// <summary>For <see cref="NoticeType.MayRead"/>: its subject is not open to all members.</summary>
    public bool IsForGroupOnly { get; init; }

    /// <summary>Until when the reader can act on it. It is emailed in time for that, and not after.</summary>
    public DateTimeOffset? Due { get; init; }

    public Notice AsCorrection() => this with { Sentence = $"Correction: {Sentence}" };

    /// <summary>Says that this notice no longer holds, which is news even after it was due.</summary>
    public Notice AsWithdrawal() => this with { Sentence = $"An earlier notice was taken back: “{Sentence}”", Excerpt = "", Due = null };

    /// <summary>Cuts a text to the length of an excerpt, never inside a character.</summary>
    public static string Shorten(string text)
    {
        if (text.Length <= MaxExcerptLength)
            return text;
        var end = char.IsHighSurrogate(text[MaxExcerptLength - 2]) ? MaxExcerptLength - 2 : MaxExcerptLength - 1;
        return $"{text[..end]}…";
    }
}
