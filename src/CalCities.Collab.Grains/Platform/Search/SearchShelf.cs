using System.Globalization;
using System.Text;

namespace CalCities.Collab.Search;

/// <summary>
/// One kind's headings, summaries or texts. Each shelf has its own range of ids and its own spelling of words in the full-text index, so
/// a search reads the headings without passing over the texts.
/// </summary>
[System.Runtime.InteropServices.StructLayout(System.Runtime.InteropServices.LayoutKind.Auto)]
internal readonly record struct SearchShelf(SearchKind Kind, int Level)
{
    public const int Headings = 0, Summaries = 1, Texts = 2;

    /// <summary>The passages that one event can bring. The longest bill that the import takes has about 3,000.</summary>
    public const int MaxPassages = 1 << 14;

    public long FirstId => (long)Number << 58;

    public long EndId => (long)(Number + 1) << 58;

    private int Number => (int)Kind * 3 + Level;

    public static SearchShelf Of(SearchKind kind, SearchField field) => new(kind, field switch
    {
        SearchField.Title => Headings,
        SearchField.Summary or SearchField.Digest => Summaries,
        _ => Texts,
    });

    /// <summary>Higher for a later session, then for a later event: where a search has too many matches, it takes the highest.</summary>
    public long IdOf(int sessionYear, long position, int place) =>
        FirstId | (long)Math.Clamp((sessionYear - 1849) / 2, 0, 255) << 50 | position << 14 | (long)(MaxPassages - 1 - place);

    /// <summary>What the index holds of a text. Headings also keep their words unstemmed, to be found by their beginnings.</summary>
    public string TermsOf(IReadOnlyList<Word> words)
    {
        var terms = new StringBuilder();
        foreach (var word in words)
            Append(terms, 's', word.Stem).Append(' ');
        foreach (var word in Level == Headings ? words : [])
            Append(terms, 'w', word.Plain).Append(' ');
        return terms.ToString();
    }

    /// <summary>A query for FTS5 or PostgreSQL. Of what was typed, only letters and digits are in it.</summary>
    public string QueryOf(SearchQuery query, bool isPostgres)
    {
        var (shelf, and, or, next) = isPostgres ? (this, " & ", " | ", " <-> ") : (this, " AND ", " OR ", " + ");
        return Join(or, query.Choices().Select(terms => Join(and, terms.Select(term => Join(or, Ways(term))))));

        IEnumerable<string> Ways(SearchTerm term)
        {
            foreach (var wording in term.Wordings)
            {
                var stems = wording.Words.Select(word => shelf.Append(new(), 's', word.Stem).ToString());
                yield return Join(wording.IsLoose && shelf.Level == Headings ? and : next, stems);
            }

            if (term.Prefix is { } prefix && shelf.Level == Headings)
                yield return shelf.Append(new(), 'w', prefix).Append(isPostgres ? ":*" : "*").ToString();
        }

        static string Join(string between, IEnumerable<string> parts) => $"({string.Join(between, parts)})";
    }

    /// <summary>ASCII letters and digits, which both databases take as one word. "z" begins any other character's code.</summary>
    private StringBuilder Append(StringBuilder terms, char form, string word)
    {
        terms.Append((char)('a' + Number)).Append(form);
        foreach (var letter in word)
        {
            if (char.IsAsciiLetterOrDigit(letter) && letter != 'z')
                terms.Append(letter);
            else
                terms.Append(CultureInfo.InvariantCulture, $"z{(int)letter:x4}");
        }

        return terms;
    }
}
