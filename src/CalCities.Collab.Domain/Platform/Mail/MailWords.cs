using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>A word's hash, and where the word stands in its text.</summary>
internal sealed record MailWord(ushort Hash, int Start, int End);

/// <summary>The words of an email, without what mail programs and gateways change: line breaks, punctuation, case and links.</summary>
public static partial class MailWords
{
    /// <summary>What stands in an incoming email in place of a reply address or a secret link.</summary>
    public const string PrivateLink = "(private link)";

    public const RegexOptions Linear = RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    /// <summary>Some gateways add a link's host in brackets.</summary>
    private const string LinkPattern = @"<?(https?://[^\s<>]+|mailto:[^\s<>]+|\(private link\))>?|\[([a-z0-9-]+\.)+[a-z]+\]";

    internal static ushort Strike { get; } = HashOf("~~");

    [GeneratedRegex(LinkPattern, Linear)]
    internal static partial Regex Link { get; }

    [GeneratedRegex(@"\[cid:[^\]\s]+\]|\[image: [^\]]*\]", Linear)]
    public static partial Regex Picture { get; }

    /// <summary>A check mark, an emoji, "??" or a strike-out can be a whole answer, so each counts as a word.</summary>
    [GeneratedRegex(@"[\p{L}\p{N}]+|[\p{So}\p{Cs}√]+|~~|\?\?+", RegexOptions.NonBacktracking)]
    private static partial Regex Word { get; }

    internal static List<MailWord> Of(string text) =>
    [
        .. Word.Matches(Link.Replace(text, link => new string(' ', link.Length)))
            .Select(word => new MailWord(HashOf(word.Value), word.Index, word.Index + word.Length)),
    ];

    internal static ushort[] Hashes(string text) => [.. Of(text).Select(word => word.Hash)];

    /// <summary>The words as they are written, without pictures and links.</summary>
    internal static string[] Split(string text) =>
        [.. Word.Matches(Link.Replace(Picture.Replace(text, " "), " ")).Select(word => word.Value)];

    /// <summary>The same for the same words.</summary>
    internal static string Key(string text) => string.Join(' ', Split(text)).ToLowerInvariant();

    internal static bool HasAny(string text) => Word.IsMatch(text);

    /// <summary>FNV-1a, folded to 16 bits. These hashes are stored, so the formula must not change.</summary>
    private static ushort HashOf(string word)
    {
        var hash = word.Aggregate(2166136261, (sum, letter) => unchecked((sum ^ char.ToLowerInvariant(letter)) * 16777619));
        return (ushort)((hash >> 16) ^ (hash & 0xFFFF));
    }
}
