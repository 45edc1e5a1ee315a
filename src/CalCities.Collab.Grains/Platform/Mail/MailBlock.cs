using System.Net;

namespace CalCities.Collab.Mail;

public sealed record MailLink(string Label, string Address);

/// <summary>A part of an email, as plain text and as HTML. Styles are inline, since some mail programs drop a style sheet.</summary>
public sealed record MailBlock
{
    private const string Spaced = "margin:0 0 16px", Muted = "font-size:14px;color:#55606e", Blue = "#14508c";

    private MailBlock(string text, string html) => (Text, Html) = (text, html);

    public string Text { get; }

    public string Html { get; }

    /// <summary>The end of <see cref="Text"/> that a member wrote, if any.</summary>
    private string Quoted { get; init; } = "";

    internal IEnumerable<(string Text, bool IsPost)> Passages => [(Text[..^Quoted.Length], false), (Quoted, true)];

    public static MailBlock Paragraph(string text) => new(text, $"<p style=\"{Spaced}\">{Lines(text)}</p>");

    /// <summary>For the hub's own sentences: a word that is a web address becomes a link.</summary>
    public static MailBlock WithLinks(string text)
    {
        var lines = text.Split('\n').Select(line => string.Join(' ', line.Split(' ').Select(Linked)));
        return new(text, $"<p style=\"{Spaced}\">{string.Join("<br>", lines)}</p>");
    }

    /// <summary>In small print.</summary>
    public static MailBlock Note(string text) => new(text, $"<p class=\"muted\" style=\"{Spaced};{Muted}\">{Lines(text)}</p>");

    /// <summary>A heading that leads to its subject.</summary>
    public static MailBlock Heading(MailLink link) => new($"{link.Label}\n{link.Address}", Headed(Anchor(link)));

    public static MailBlock Heading(string text) => new($"{text}\n{new string('=', text.Length)}", Headed(Encode(text)));

    /// <summary>A title with a few lines below it. With an address, the title is a link.</summary>
    public static MailBlock Item(string title, string? address, string details) => new(
        string.Join('\n', new[] { title, details, address }.Where(part => !string.IsNullOrEmpty(part))),
        $"<p style=\"{Spaced}\"><b>{(address is null ? Encode(title) : Anchor(new(title, address)))}</b><br>{Lines(details)}</p>");

    public static MailBlock Bullets(IReadOnlyCollection<string> items) => new(string.Join('\n', items.Select(item => $"- {item}")),
        $"<ul style=\"{Spaced};padding-left:24px\">"
        + $"{string.Concat(items.Select(item => $"<li style=\"margin:0 0 8px\">{Lines(item)}</li>"))}</ul>");

    /// <summary>One below the other.</summary>
    public static MailBlock Links(params IReadOnlyCollection<MailLink> links) =>
        new(string.Join('\n', links.Select(link => $"{link.Label}: {link.Address}")),
            $"<p style=\"{Spaced};line-height:32px\">{string.Join("<br>", links.Select(Anchor))}</p>");

    /// <summary>Outlook for Windows colors and pads a table's cell, but no link.</summary>
    public static MailBlock Button(MailLink link) => new($"{link.Label}:\n{link.Address}",
        $"<table role=\"presentation\" cellpadding=\"0\" cellspacing=\"0\" style=\"margin:8px 0 20px\"><tr><td bgcolor=\"{Blue}\" "
        + $"style=\"border-radius:6px;mso-padding-alt:12px 20px\"><a class=\"button\" href=\"{Encode(link.Address)}\" style=\"display:"
        + $"inline-block;padding:12px 20px;color:#ffffff;font-weight:600;text-decoration:none\">"
        + $"{Encode(link.Label)}</a></td></tr></table>");

    /// <summary>What someone wrote, under their name.</summary>
    /// <param name="safeHtml">The same words, already sanitized. Without it they are shown as typed.</param>
    public static MailBlock Quote(string by, string when, string text, string? safeHtml = null) => new($"{by} ({when})\n\n{text}",
        $"<p class=\"rule\" style=\"margin:0 0 8px;padding-top:16px;border-top:1px solid #d8dde3\"><b>{Encode(by)}</b><br>"
        + $"<span class=\"muted\" style=\"{Muted}\">{Encode(when)}</span></p>"
        + $"<div class=\"words\" style=\"{Spaced}\">{safeHtml ?? Lines(text)}</div>")
    { Quoted = text };

    /// <summary>What staff wrote as one writes a post, under no name.</summary>
    /// <param name="safeHtml">The same words, already sanitized.</param>
    public static MailBlock Words(string text, string safeHtml) => new(text, $"<div class=\"words\" style=\"{Spaced}\">{safeHtml}</div>");

    /// <summary>The web address that a word is, without the comma or period after it; null for any other word.</summary>
    private static string? AddressIn(string word) =>
        word.StartsWith("https://", StringComparison.Ordinal) || word.StartsWith("http://", StringComparison.Ordinal)
            ? word.TrimEnd(',', '.')
            : null;

    internal static string Encode(string text) => WebUtility.HtmlEncode(text);

    private static string Lines(string text) => Encode(text).Replace("\n", "<br>", StringComparison.Ordinal);

    private static string Headed(string html) => $"<h2 style=\"margin:24px 0 8px;font-size:17px;line-height:24px\">{html}</h2>";

    private static string Linked(string word) =>
        AddressIn(word) is { } address ? Anchor(new(address, address)) + word[address.Length..] : Encode(word);

    private static string Anchor(MailLink link) => $"<a href=\"{Encode(link.Address)}\" style=\"color:{Blue}\">{Encode(link.Label)}</a>";
}
