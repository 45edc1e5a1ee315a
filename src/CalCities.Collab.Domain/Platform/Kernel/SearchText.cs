using System.Collections.Frozen;
using System.Globalization;
using System.Text;

namespace CalCities.Collab.Kernel;

/// <summary>
/// The one rule by which names are found and put in order: case, accents and apostrophes don't count, and other signs part words.
/// Indexes hold its results, so a change here raises their versions.
/// </summary>
public static class SearchText
{
    /// <summary>A longer search finds nothing that a shorter one doesn't.</summary>
    private const int MaxWords = 10;

    // The hub runs without the system's Unicode tables, which would take these letters apart.
    private static readonly FrozenDictionary<char, string> Plain = new (string Plain, string Written)[]
    {
        ("a", "àáâãäåāăąǎǟǡǻȁȃȧḁạảấầẩẫậắằẳẵặ"), ("b", "ḃḅḇ"), ("c", "çćĉċčḉ"),
        ("d", "ďḋḍḏḑḓđð"), ("e", "èéêëēĕėęěȅȇȩḕḗḙḛḝẹẻẽếềểễệ"), ("f", "ḟ"),
        ("g", "ĝğġģǧǵḡ"), ("h", "ĥȟḣḥḧḩḫẖħ"), ("i", "ìíîïĩīĭįǐȉȋḭḯỉịıİ"), ("j", "ĵǰ"),
        ("k", "ķǩḱḳḵ"), ("l", "ĺļľḷḹḻḽł"), ("m", "ḿṁṃ"), ("n", "ñńņňǹṅṇṉṋ"),
        ("o", "òóôõöōŏőơǒǫǭȍȏȫȭȯȱṍṏṑṓọỏốồổỗộớờởỡợø"), ("p", "ṕṗ"),
        ("r", "ŕŗřȑȓṙṛṝṟ"), ("s", "śŝşšșṡṣṥṧṩ"), ("t", "ţťțṫṭṯṱẗ"),
        ("u", "ùúûüũūŭůűųưǔǖǘǚǜȕȗṳṵṷṹṻụủứừửữự"), ("v", "ṽṿ"),
        ("w", "ŵẁẃẅẇẉẘ"), ("x", "ẋẍ"), ("y", "ýÿŷȳẏẙỳỵỷỹ"), ("z", "źżžẑẓẕ"), ("ae", "æ"),
        ("oe", "œ"), ("ss", "ß"), ("th", "þ"), ("", "'’‘ʻʼ`´"),
    }.SelectMany(row => row.Written.Select(letter => KeyValuePair.Create(letter, row.Plain))).ToFrozenDictionary();

    /// <summary>Alphabetical as people read: Ángel before Zoë.</summary>
    public static IComparer<string?> Alphabetical { get; } = Comparer<string?>.Create(Compare);

    /// <summary>A text as it is compared, each word between spaces: "O’Brien, San José" is " obrien san jose ".</summary>
    public static string Of(string? text)
    {
        var words = new StringBuilder(" ");
        var letters = new Letters(text, 0);
        while (letters.Next() is not Letters.End and var letter)
            words.Append(letter);
        return words.ToString();
    }

    /// <summary>What stands for a lowercase letter with an accent, and "" for an apostrophe; null for all else.</summary>
    public static string? PlainOf(char letter) => Plain.GetValueOrDefault(letter);

    /// <summary>The words to look for, of letters and digits alone.</summary>
    public static string[] Words(string? typed) =>
        [.. Of(Accents.Composed(typed ?? "")).Split(' ', StringSplitOptions.RemoveEmptyEntries).Take(MaxWords)];

    /// <summary>Whether a text holds each of the <see cref="Words"/> of a search.</summary>
    public static bool Holds(string text, string[] words) => words.Length == 0 || Matcher(words)(Of(text));

    /// <summary>The same for many texts that have been through <see cref="Of"/>.</summary>
    public static Func<string, bool> Matcher(string[] words)
    {
        string[][] fragments = [.. Fragments(words)];
        return compared => fragments.All(either => either.Any(fragment => compared.Contains(fragment, StringComparison.Ordinal)));
    }

    /// <summary>
    /// For each typed word, the pieces of which a compared text must contain one. A word matches the start of a word, so "Eve" finds
    /// Evelyn and not "Never"; or it continues the word typed before it, so "o brien" finds O’Brien. Chinese, Japanese and Korean names
    /// are written without spaces, and are found by any part.
    /// </summary>
    public static IEnumerable<string[]> Fragments(string[] words) => words.Select(string[] (word, place) =>
    {
        if (char.GetUnicodeCategory(word[0]) == UnicodeCategory.OtherLetter)
            return [word];
        return place == 0 ? [$" {word}"] : [$" {word}", words[place - 1] + word];
    });

    /// <summary>Reads only as far as the texts agree, since sorting compares each of them many times.</summary>
    private static int Compare(string? one, string? other)
    {
        if (one == other)
            return 0;
        var afterSameWords = one.AsSpan(0, one.AsSpan().CommonPrefixLength(other)).LastIndexOf(' ') + 1;
        var these = new Letters(one, afterSameWords);
        var those = new Letters(other, afterSameWords);
        while (true)
        {
            var (letter, another) = (these.Next(), those.Next());
            if (letter != another || letter == Letters.End)
                return letter - another;
        }
    }

    /// <summary>The letters of a text as they are compared, with a space after each word.</summary>
    private struct Letters(string? text, int start)
    {
        public const char End = '\0';

        private int place = start;
        private char last = ' ';

        /// <summary>What is left of a letter that is written as two.</summary>
        private string rest = "";

        public char Next()
        {
            while (rest.Length == 0 && place < text?.Length)
            {
                var letter = char.ToLowerInvariant(text[place++]);
                if (!char.IsAsciiLetterOrDigit(letter) && Plain.TryGetValue(letter, out var plain))
                    rest = plain;
                else if (char.IsLetterOrDigit(letter))
                    return last = letter;
                else if (char.GetUnicodeCategory(letter) is not (UnicodeCategory.NonSpacingMark or UnicodeCategory.Format) && last != ' ')
                    return last = ' ';
            }

            if (rest.Length == 0)
                return last == ' ' ? End : last = ' ';
            (last, rest) = (rest[0], rest[1..]);
            return last;
        }
    }
}
