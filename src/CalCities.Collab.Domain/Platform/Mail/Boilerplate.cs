using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>
/// The vocabulary of text that nobody typed for this reply. It is asked only about the edges of a reply, and only spares the author a
/// question: what it doesn't know is posted or asked about.
/// </summary>
internal static partial class Boilerplate
{
    private static readonly FrozenSet<string> DeviceWords = Set("sent from via with using my the a an get for on enviado desde mi obtener "
        + "para iphone ipad ios android mac windows 10 samsung galaxy pixel blackberry verizon wireless t at mobile 4g 5g lte device phone "
        + "smartphone tablet outlook gmail yahoo aol proton mail app all new secure email please excuse pardon any typos and brevity "
        + "typed thumbs dictated siri forgive errors autocorrect");

    private static readonly FrozenSet<string> SignOffWords = Set("best kind kindest warm warmest warmly regards wishes sincerely yours "
        + "truly very respectfully cheers thanks thank you many again all the take care cordially in service with gratitude saludos v r "
        + "god bless blessings gracias");

    private static readonly FrozenSet<string> LegalWords = Set("confidential confidentiality privileged recipient recipients addressee "
        + "addressed disclosure disclosed prohibited unauthorized error delete destroy notify record records virus viruses printing "
        + "liability disclaimer cooperation waive waiver scanned archived retention");

    private static readonly FrozenSet<string> WarningWords = Set("caution warning external outside originated click clicking links "
        + "attachments sender senders phishing suspicious safe often learn important untrusted");

    [GeneratedRegex(@"\b(this|these) (e-?mail|electronic|message|communication|transmission)"
        + @"|(mail\w?|correspondence|communications|messages)( sent)? (with|to (and|or) from) (the (city|town)|this)"
        + @"|^\W*(confidentiality|privacy|public records?) (notice|statement)|before printing", MailWords.Linear)]
    private static partial Regex AboutItself { get; }

    [GeneratedRegex(@"\b((city hall|town hall|offices?|counters?|facilities) (is|are|will be) (open|closed)"
        + @"|(office|business|hall|lobby|counter) hours|^\W*hours:|closed (on )?(every|alternat\w+|fridays)|mon(day)?\W+(through |to )?"
        + @"(thu|fri)\w*|(follow|like|visit|find) (us|me)|connect with us|stay connected|sign up for|subscribe to|download (our|the)"
        + @"|working hours|pay your|(our|city) (mission|vision)|facebook|instagram|book time"
        + @"|(compl|violat)\w+ (\w+ ){0,2}brown act|not \W?reply (to )?all)\b", MailWords.Linear)]
    private static partial Regex Announcement { get; }

    [GeneratedRegex(@"\b([AS]C?[AB] ?[0-9]+|oppos\w+|supports?|neutral|in favor|vot(e|es|ed|ing)|amend\w*|testify|abstain|(dis)?agree"
        + @"|ayes?|nays?|yes|(this|the) bill|only if)\b|\b(no|watch|against)\W*$|\$ ?[0-9]|[0-9]%", MailWords.Linear)]
    private static partial Regex Debate { get; }

    [GeneratedRegex(@"\b(I|call me|(so|but|and) (we|my))\b|, so\b", MailWords.Linear)]
    private static partial Regex FirstPerson { get; }

    [GeneratedRegex(@"\b(external|from outside|originated|caution|suspicious|often get)\b", MailWords.Linear)]
    private static partial Regex FromOutside { get; }

    [GeneratedRegex(@"[a-z)][.?!]\s", RegexOptions.NonBacktracking)]
    private static partial Regex SentenceEnd { get; }

    public static FrozenSet<string> Set(string words) => words.Split(' ').ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>It speaks in the first person, or of a bill, a position or an amount. No signature or disclaimer plainly does.</summary>
    public static bool SoundsLikeDebate(string text) =>
        MailWords.Link.Replace(text, " ") is var words && (Debate.IsMatch(words) || FirstPerson.IsMatch(words));

    public static bool IsDeviceLine(string line) => MailWords.Split(line) is [var first, _, _, ..] words
        && words.All(word => DeviceWords.Contains(word) || word is [>= 'A' and <= 'Z', >= '0' and <= '9', ..])
        && (first is "Sent" or "Get" or "Enviado" or "Obtener" || words.Contains("typos", StringComparer.Ordinal));

    /// <summary>"Best regards," but not the sentence "Thank you."</summary>
    public static bool IsSignOff(string line) =>
        MailWords.Split(line) is [_, ..] words && words.All(SignOffWords.Contains) && line.TrimEnd()[^1] is not ('.' or '!' or '?');

    /// <summary>It is about the email that it stands in, and either is full of legal wording or has some in every sentence.</summary>
    public static bool IsDisclaimer(string text) => AboutItself.IsMatch(text.Replace('\n', ' '))
        && (EverySentence(text, sentence => CountLegal(sentence) > 0) || (CountLegal(text) >= 5 && !Debate.IsMatch(text)));

    /// <summary>Opening hours, a city's social media and the like, or a part of a disclaimer.</summary>
    public static bool IsAnnouncement(string text) => IsDisclaimer(text)
        || EverySentence(text, sentence => Announcement.IsMatch(sentence) || CountLegal(sentence) > 1 || IsDisclaimer(sentence));

    /// <summary>A gateway's warning of email from outside.</summary>
    public static bool IsWarning(string text)
    {
        var words = MailWords.Split(text);
        var known = words.Count(WarningWords.Contains);
        return !SoundsLikeDebate(text) && (known >= 4 || (FromOutside.IsMatch(text) && (known >= 2 || words.Length <= 3)));
    }

    /// <summary>Above the author's own words, a warning must leave no doubt.</summary>
    public static bool IsPlainlyWarning(string text) => MailWords.Key(text) is "external" or "external email" or "external sender"
        || (IsWarning(text) && EverySentence(text, sentence => MailWords.Split(sentence).Any(WarningWords.Contains))
            && (AboutItself.IsMatch(text) || text.Contains("sender", StringComparison.OrdinalIgnoreCase)));

    private static int CountLegal(string text) => MailWords.Split(text).Count(LegalWords.Contains);

    private static bool EverySentence(string text, Func<string, bool> holds) => !SoundsLikeDebate(text)
        && SentenceEnd.Replace(text.Replace('\n', ' ').Replace(".m.", "m", StringComparison.Ordinal), "$0\n").Split('\n')
            .Where(sentence => MailWords.Key(sentence) is not ("" or "thank you")).DefaultIfEmpty("").All(holds);
}
