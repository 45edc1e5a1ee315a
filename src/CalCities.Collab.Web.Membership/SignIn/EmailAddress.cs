namespace CalCities.Collab.SignIn;

/// <summary>What may be an e-mail address: only a mail that arrives proves that it is one.</summary>
public static class EmailAddress
{
    /// <summary>RFC 5321, section 4.5.3.1.3.</summary>
    public const int MaxLength = 254;

    private const string Link = "mailto:";

    /// <summary>The address without room around it, or null.</summary>
    public static string? Read(string? typed)
    {
        var email = typed?.Trim() ?? "";
        if (email.Length > MaxLength || email.Any(IsForbidden) || email.Split('@') is not [var mailbox, var domain])
            return null;
        var labels = domain.Split('.');
        return labels.Length > 1 && labels.All(IsLabel) && mailbox.Split('.').All(part => part.Length > 0) ? email : null;
    }

    /// <summary>
    /// The one address in what was pasted from a mail program ("Ana Ruiz &lt;ana@…&gt;;", "mailto:ana@…") and the name before it, if
    /// any; null where there is none, or more than one.
    /// </summary>
    public static (string Address, string Name)? Pasted(string? typed)
    {
        var line = PlainText.Line(typed).TrimEnd(';', ',', '.', ' ');
        var (name, address) = line.Split('<') is [var before, [.., '>'] within] ? (before.Trim(' ', '"', '\''), within[..^1]) : ("", line);
        if (address.StartsWith(Link, StringComparison.OrdinalIgnoreCase))
            address = address[Link.Length..];
        if (name.Equals(address, StringComparison.OrdinalIgnoreCase))
            name = "";
        return Read(address) is { } email && !name.Contains('@', StringComparison.Ordinal) ? (email, name) : null;
    }

    private static bool IsForbidden(char sign) => char.IsWhiteSpace(sign) || char.IsControl(sign) || char.IsSurrogate(sign)
        || sign is '<' or '>' or '(' or ')' or ',' or ';' or ':' or '"' or '\\' or '[' or ']';

    /// <summary>A part of a domain between dots.</summary>
    private static bool IsLabel(string label) => label is [not '-', ..] and [.., not '-']
        && label.All(sign => !char.IsAscii(sign) || char.IsAsciiLetterOrDigit(sign) || sign is '-' or '_');
}
