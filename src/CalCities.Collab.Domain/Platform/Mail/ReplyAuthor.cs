using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>What the hub knows of a reply's author that helps to find her signature.</summary>
/// <param name="name">All of her names that are known, in any order.</param>
public sealed partial class ReplyAuthor(string name, string office, string city, string address)
{
    private const int ShortLineWords = 3;

    private readonly HashSet<string> names = new(MailWords.Split(name), StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> places = new(MailWords.Split($"{office} {city}"), StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> leftOut = new(StringComparer.Ordinal), putBack = new(StringComparer.Ordinal);
    private readonly HashSet<string> belowName = new(StringComparer.Ordinal);

    [GeneratedRegex(@"(?m)^\W*((Hi|Hello|Dear) )?(\p{Lu}\w+ )?(?<who>\w+),( \p{Ll}| I|$)", RegexOptions.NonBacktracking)]
    private static partial Regex Salutation { get; }

    [GeneratedRegex(@"(?m)([.!?] [-–—] ?|^-|^[–—] ?)(?<who>\p{Lu}\w+)$", RegexOptions.NonBacktracking)]
    private static partial Regex Signer { get; }

    /// <summary>Learns from an earlier email of hers, and from the text that was posted of it.</summary>
    public void Learn(IEnumerable<ReplyPart> parts, string posted)
    {
        var (post, lines) = ($" {MailWords.Key(posted)} ", posted.Split('\n').Select(MailWords.Key).ToHashSet(StringComparer.Ordinal));
        foreach (var part in parts.Where(part => part.IsSignature() || part.Kind == PartKind.BelowName))
        {
            foreach (var key in part.Text.Split('\n').Concat(part.Text.Split("\n\n")).Select(MailWords.Key).Where(key => key.Length > 0))
            {
                if (!WasPosted(key))
                    leftOut.Add(key);
                else
                    (part.Kind == PartKind.BelowName ? belowName : putBack).Add(key);
            }
        }

        // A short line, such as her city's name, may also be a word of her sentences.
        bool WasPosted(string key) =>
            lines.Contains(key) || (key.Count(' ') >= ShortLineWords && post.Contains($" {key} ", StringComparison.Ordinal));
    }

    /// <summary>It was left out of an earlier post, and she knows that.</summary>
    internal bool IsUsual(string text) => IsUsualKey(MailWords.Key(text))
        || (MailWords.Key(text).Length > 0 && text.Split('\n').Select(MailWords.Key).All(key => key.Length == 0 || IsUsualKey(key)));

    internal bool HasSentBelowName(string text) => belowName.Contains(MailWords.Key(text)) && !putBack.Contains(MailWords.Key(text));

    internal bool IsName(string word) => word.Length > 1 && names.Contains(word);

    internal bool IsOfficeOrCity(string word) => places.Contains(word);

    /// <summary>It greets her by name. Or someone else has signed it, and it greets her office or goes on below that name.</summary>
    internal bool IsAddressedIn(string text)
    {
        var greeted = Salutation.Matches(text).Select(found => found.Groups["who"].Value).ToList();
        if (greeted.Exists(who => IsName(who) && !IsOfficeOrCity(who)))
            return true;
        return greeted.Count > 0 && Signer.Matches(text).Any(signer => !IsName(signer.Groups["who"].Value)
            && (greeted.Exists(IsOfficeOrCity) || signer.Index + signer.Length < text.Length));
    }

    /// <summary>It has her address, or both her office and her city.</summary>
    internal bool IsDescribedBy(string text) => (address.Length > 0 && text.Contains(address, StringComparison.OrdinalIgnoreCase))
        || (places.Count > 0 && places.IsSubsetOf(MailWords.Split(text)));

    private bool IsUsualKey(string key) => leftOut.Contains(key) && !putBack.Contains(key);
}
