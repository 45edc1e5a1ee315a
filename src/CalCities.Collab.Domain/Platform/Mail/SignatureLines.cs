using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>Recognizes the lines that a signature is made of: a name, a title, and ways to reach its author.</summary>
internal static partial class SignatureLines
{
    private static readonly FrozenSet<string> Titles = Boilerplate.Set("mayor vice pro tem tempore council councilmember councilwoman "
        + "councilman member district ward city town county manager administrator clerk attorney treasurer director deputy assistant "
        + "chief officer analyst engineer planner chair president board commissioner department division office hall public works finance "
        + "services senior executive interim hon honorable dr jr sr esq mpa mba cpa cmc mmc aicp icma cm pe phd pronouns she her hers he "
        + "community development administrative economic environmental utilities civic center suite floor committee california "
        + "administration elections official "
        + "him his they them ella alcalde alcaldesa concejal ciudad website facebook instagram twitter linkedin youtube nextdoor");

    private static readonly FrozenSet<string> Connectors =
        Boilerplate.Set("of and the for to de del la van tel phone cell mobile direct main desk fax email web ext");

    [GeneratedRegex(@"[0-9]{3}\)?[ .-]*[0-9]{3}[ .-][0-9]{4}( ?x[0-9]+)?|\S+@\S+|www\.\S+|\S+\.(gov|org|com|us|net)\b\S*"
        + @"|(CA|California),? +9[0-9]{4}|P\.? ?O\.? Box|[0-9]+ [\w. ]+ (st|street|ave|avenue|blvd|boulevard|road|rd|drive|dr|way|plaza)\b",
        MailWords.Linear)]
    private static partial Regex Contact { get; }

    public static bool HasContact(string line) => Contact.IsMatch(MailWords.Picture.Replace(line, ""));

    public static bool IsPicture(string line) => MailWords.Picture.IsMatch(line) && MailWords.Key(line).Length == 0;

    /// <summary>A few capitalized words, which could be anybody's name.</summary>
    public static bool MayBeName(string line) => MailWords.Split(line) is { Length: > 0 and <= 4 } words
        && words.All(word => char.IsUpper(word[0])) && !Boilerplate.SoundsLikeDebate(line);

    /// <summary>Her name, with nothing but titles and contact details.</summary>
    public static bool IsNameLine(this ReplyAuthor author, string line) => WordsOf(line) is var words
        && words.Any(word => author.IsName(word) && !Titles.Contains(word))
        && words.All(word => author.Knows(word) || word.Length == 1 || word.All(char.IsAsciiDigit)) && !line.AsSpan().ContainsAny("$%?")
        && !line.EndsWith(',') && !line.EndsWith(':');

    /// <summary>A title, an address or a number. A sentence is none, and neither is another person's name with their title.</summary>
    public static bool IsDetail(this ReplyAuthor author, string line)
    {
        var words = WordsOf(line);
        if (words.Any(word => word.Length > 1 && char.IsLower(word[0]) && !author.Knows(word))
            || Boilerplate.SoundsLikeDebate(Contact.Replace(line, " ")))
            return false;
        var unknown = Array.FindAll(words, word => !author.Knows(word));
        if (author.IsAnotherPerson(line) || unknown.Count(word => word.Length > 1 && word.All(char.IsUpper)) > 2)
            return false;
        return words.Length == 0 || HasContact(line) || (2 * unknown.Length <= words.Length && !words.All(Connectors.Contains));
    }

    /// <summary>It begins with a first and a last name that aren't hers, and has a title or a number.</summary>
    public static bool IsAnotherPerson(this ReplyAuthor author, string line) =>
        WordsOf(line.Split(',', '|', '/', '–', '(')[0]).SkipWhile(Titles.Contains).ToList() is [_, _] name
        && name.TrueForAll(word => word.Length > 1 && char.IsUpper(word[0]) && !author.Knows(word))
        && (HasContact(line) || WordsOf(line).Any(Titles.Contains));

    private static bool Knows(this ReplyAuthor author, string word) =>
        author.IsName(word) || author.IsOfficeOrCity(word) || Titles.Contains(word) || Connectors.Contains(word);

    /// <summary>Without contact details. What looks like a street address but has lowercase words in it is a sentence, and stays.</summary>
    private static string[] WordsOf(string line) => MailWords.Split(Contact.Replace(MailWords.Picture.Replace(line, " "),
        found => found.Value.Split(' ').Skip(1).Any(word => word.Length > 2 && word.All(char.IsLower)) ? found.Value : " "));
}
