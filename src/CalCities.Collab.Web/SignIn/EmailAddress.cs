using CalCities.Collab.Kernel;

namespace CalCities.Collab.SignIn;

/// <summary>What may be an e-mail address: only a mail that arrives proves that it is one.</summary>
internal static class EmailAddress
{
    /// <summary>RFC 5321, section 4.5.3.1.3.</summary>
    public const int MaxLength = 254;

    private const string Link = "mailto:";

    /// <summary>The address without room around it, or null.</summary>
    public static string? Read(string? typed)
    {
        var email = typed?.Trim() ?? "";
        var at = email.IndexOf('@', StringComparison.Ordinal);
        return at > 0 && at == email.LastIndexOf('@') && email.Length <= MaxLength && email.IndexOf('.', at) > at + 1 && email[^1] != '.'
            && !email.Any(c => char.IsWhiteSpace(c) || char.IsControl(c) || char.IsSurrogate(c) || c is '<' or '>' or '(' or ')' or ',' or ';' or ':' or '"' or '\\' or '[' or ']')
            ? email : null;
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
}
