using System.Text.RegularExpressions;
using System.Web;

namespace CalCities.Collab.Mail;

/// <summary>Makes the links in an incoming email fit for others to read.</summary>
internal static partial class IncomingLinks
{
    /// <summary>Each organization on an email's way may wrap its links again.</summary>
    private const int MaxWrappings = 4;

    [GeneratedRegex(@"https://[\w.-]*safelinks\.protection\.(outlook\.com|office365\.us)/[^\s<>]*[^\s<>.,;)\]]", MailWords.Linear)]
    private static partial Regex SafeLink { get; }

    [GeneratedRegex(@"[\w.-]*(\+|%2B)reply-[a-z2-7]{24}@[\w.-]*\w"
        + @"|https?://[^\s<>]*(inbox(/|%2F|_)stop|email(/|%2F|_)(confirm|answer))[^\s<>]*", MailWords.Linear)]
    private static partial Regex Secret { get; }

    /// <summary>Outlook's plain text repeats each address and phone number as a link.</summary>
    [GeneratedRegex(@" ?<(mailto|tel):[^>\s]*>", MailWords.Linear)]
    private static partial Regex Repeated { get; }

    /// <summary>A reply quotes its reply address and the link that unsubscribes. Neither may get into a post.</summary>
    public static string Clean(string text) => Secret.Replace(Repeated.Replace(Unwrap(text), ""), MailWords.PrivateLink);

    /// <summary>Microsoft's Safe Links carry the address of whoever received them.</summary>
    public static string Unwrap(string text)
    {
        for (var round = 0; round < MaxWrappings; round++)
            text = SafeLink.Replace(text, link => TargetOf(link.Value) ?? MailWords.PrivateLink);
        return text;
    }

    private static string? TargetOf(string link) =>
        HttpUtility.ParseQueryString(link.Split('?', 2)[^1])["url"]?.Replace(" ", "%20", StringComparison.Ordinal);
}
