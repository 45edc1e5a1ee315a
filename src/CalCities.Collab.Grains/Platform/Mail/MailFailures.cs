using MailKit;
using MailKit.Net.Smtp;
using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>What a failed try means. A 5xx alone says little: servers also answer so to a sender over its quota, at any step.</summary>
internal static class MailFailures
{
    /// <summary>Enhanced status codes (RFC 3463, RFC 7505) for a mailbox or domain that is unknown, malformed, moved or disabled.</summary>
    private static readonly string[] BadAddressCodes = ["5.1.1", "5.1.2", "5.1.3", "5.1.4", "5.1.6", "5.1.10", "5.2.1"];

    /// <summary>How servers that send no enhanced code say the same.</summary>
    private static readonly string[] BadAddressWords =
    [
        "no such", "user unknown", "unknown user", "unknown recipient", "does not exist", "unrouteable address", "invalid recipient",
        "mailbox unavailable", "mailbox not found",
    ];

    /// <summary>Whether the recipient's address is refused for good, which is the only reason to give an email up at once.</summary>
    public static bool IsBadAddress(Exception failure)
    {
        if (failure is not SmtpCommandException { ErrorCode: SmtpErrorCode.RecipientNotAccepted, StatusCode: >= (SmtpStatusCode)500 })
            return failure is ParseException;
        // Postfix and Exim answer for the sender only when they hear of the recipient.
        if (Says("sender "))
            return false;
        var code = failure.Message.Split(' ')[0];
        // Exchange Online's answer to an address that is not in its directory.
        if (code == "5.4.1")
            return Says("recipient address rejected");
        return code is ['5', '.', ..] ? BadAddressCodes.Contains(code, StringComparer.Ordinal) : Array.Exists(BadAddressWords, Says);

        bool Says(string words) => failure.Message.Contains(words, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Whether it was the server or the line to it that failed, rather than the writing of the email.</summary>
    public static bool IsOfTheServer(Exception failure) =>
        failure is CommandException or ProtocolException or ServiceNotAuthenticatedException or IOException or TimeoutException;
}
