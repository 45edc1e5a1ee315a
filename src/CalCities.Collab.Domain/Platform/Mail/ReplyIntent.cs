using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>Signs in an email's own words that they are not meant as a post.</summary>
public static partial class ReplyIntent
{
    [GeneratedRegex("^(please )?(unsubscribe( me)?|stop( sending( me)?| emailing me)?|remove( me)?|take me off( of)?)"
        + "( from)?( (this|these|the|your|all))?( (mailing|email))?( (list|emails|thread|discussion))?( please)?( thanks| thank you)?$",
        MailWords.Linear)]
    private static partial Regex Unsubscribe { get; }

    [GeneratedRegex(@"\b(unsubscribe|stop (sending|emailing) me|(remove me from|take me off) (\w+ ){0,3}(list|emails|thread))\b",
        MailWords.Linear)]
    private static partial Regex AboutUnsubscribing { get; }

    [GeneratedRegex(@"\b(between (us|you and me)|off the record|your eyes only|not for the (whole |full )?(committee|group|list)"
        + @"|(do not|don t) (post|share|forward) this)\b", MailWords.Linear)]
    private static partial Regex Confidence { get; }

    [GeneratedRegex(@"\b((on behalf of|(executive )?assistant to|(sending|writing|replying) (this )?for) (the )?(vice )?"
        + @"(mayor|council ?(member|woman|man))|(mayor|member) s assistant)\b", MailWords.Linear)]
    private static partial Regex Assistant { get; }

    /// <summary>What mail programs and gateways put into a subject, and the group's name in brackets.</summary>
    [GeneratedRegex(@"\[[^\]]*\]|\b((re|fwd?|rv|aw) ?:|(external|ext|caution|spam|secure|warning)( (e-?mail|sender|message))?\b)",
        MailWords.Linear)]
    private static partial Regex SubjectTags { get; }

    /// <summary>What its author typed into a reply's subject; empty if nothing. An earlier title is known from the sent emails.</summary>
    public static string TypedInSubject(string subject, string title, IEnumerable<SentText> sent)
    {
        var rest = SubjectTags.Replace(subject.Replace(title, " ", StringComparison.OrdinalIgnoreCase), " ").Trim(' ', '-', '–', ':', '*');
        // The subject of a motion's or poll's email is its heading, which has the title in it.
        var whole = MailWords.Hashes(string.Join(title, subject.Split(title).Select(part => SubjectTags.Replace(part, " "))));
        var isOnlyTitle = whole.SequenceEqual(MailWords.Hashes(title));
        return MailMarks.HasWordOrMark(rest) && (isOnlyTitle || !sent.Any(email => email.Contains(whole))) ? rest : "";
    }

    public static bool IsUnsubscribe(string words) => Unsubscribe.IsMatch(MailWords.Key(words));

    /// <summary>Why its author is asked before these words are posted; null if nothing in them speaks against it.</summary>
    public static string? DoubtAbout(string words)
    {
        var key = MailWords.Key(words);
        if (AboutUnsubscribing.IsMatch(key))
            return "It may be a request to stop emails. The link at the end of a discussion’s email does that.";
        if (Confidence.IsMatch(key))
            return "It reads as if it were meant for one person.";
        return words.Contains(MailWords.PrivateLink, StringComparison.Ordinal) ? "It may still hold a piece of the hub’s email." : null;
    }

    /// <summary>An assistant who uses the member's own mailbox leaves no trace in the headers.</summary>
    public static bool IsByAssistant(string wordsAndSignature) => Assistant.IsMatch(MailWords.Key(wordsAndSignature));
}
