using MimeKit;
using MimeKit.Text;

namespace CalCities.Collab.Mail;

/// <summary>An email's words as Markdown, with "&gt;" before quoted lines and "[cid:…]" where a picture stands.</summary>
internal static class MailText
{
    /// <summary>A year of replies that quote each other. What is beyond it is history.</summary>
    public const int MaxLength = 200_000;

    public static string Of(MimeEntity? body) => Limited(TextOf(body, Richest));

    /// <summary>The plain form where there is one, which doesn't depend on how the hub reads HTML.</summary>
    public static string Plain(MimeEntity? body) => Limited(TextOf(body, forms => forms.FirstOrDefault() ?? ""));

    /// <summary>Any part that is neither the text nor a cryptographic signature.</summary>
    public static bool IsFile(MimeEntity part) =>
        !IsBody(part) && !part.ContentType.MediaSubtype.EndsWith("-signature", StringComparison.OrdinalIgnoreCase);

    public static bool IsBody(MimeEntity part) => part is TextPart { IsAttachment: false, FileName: null };

    private static string Limited(string whole)
    {
        var text = whole.ReplaceLineEndings("\n");
        return text.Length <= MaxLength ? text : text[..(char.IsLowSurrogate(text[MaxLength]) ? MaxLength - 1 : MaxLength)];
    }

    /// <summary>Apple Mail splits the text around each attachment, so the parts are joined.</summary>
    private static string TextOf(MimeEntity? entity, Func<IEnumerable<string>, string> choose) => entity switch
    {
        MultipartAlternative forms => choose(forms.Select(form => TextOf(form, choose)).Where(text => !string.IsNullOrWhiteSpace(text))),
        Multipart parts => string.Join('\n', parts.Select(part => TextOf(part, choose)).Where(text => text.Length > 0)),
        TextPart { IsHtml: true } html when IsBody(html) => HtmlText.Of(html.Text),
        TextPart { IsFlowed: true } flowed when IsBody(flowed) => Unwrapped(flowed),
        TextPart { IsPlain: true } plain when IsBody(plain) => plain.Text,
        _ => "",
    };

    /// <summary>The writer saw the HTML. The plain form is taken only if the two say different things and no formatting is lost.</summary>
    private static string Richest(IEnumerable<string> forms)
    {
        var texts = forms.DefaultIfEmpty("").ToList();
        var (plain, rich) = (texts[0], texts[^1]);
        string[] formatting = ["~~", "|-|", "[cid:"];
        var beginAlike = plain.Where(char.IsLetter).Take(3).SequenceEqual(rich.Where(char.IsLetter).Take(3));
        return beginAlike || formatting.Any(mark => rich.Contains(mark, StringComparison.Ordinal)) ? rich : plain;
    }

    private static string Unwrapped(TextPart flowed)
    {
        var deletesSpaces = string.Equals(flowed.ContentType.Parameters["delsp"], "yes", StringComparison.OrdinalIgnoreCase);
        return new FlowedToText { DeleteSpace = deletesSpaces }.Convert(flowed.Text);
    }
}
