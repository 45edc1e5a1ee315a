using System.Text;
using MimeKit;
using MimeKit.Text;

namespace CalCities.Collab.Mail;

/// <summary>An email's words as plain text, with "&gt;" before quoted lines and "[cid:…]" where a picture stands.</summary>
internal static class MailText
{
    /// <summary>A year of replies that quote each other. What is beyond it is history.</summary>
    private const int MaxLength = 200_000;

    /// <summary>Deeper quotes are written like this one, so that a line's marks stay short.</summary>
    private const int MaxQuoteDepth = 5;

    public static string Of(MimeEntity? body)
    {
        var text = TextOf(body).ReplaceLineEndings("\n");
        return text.Length <= MaxLength ? text : text[..(char.IsLowSurrogate(text[MaxLength]) ? MaxLength - 1 : MaxLength)];
    }

    /// <summary>Any part that is neither the text nor a cryptographic signature.</summary>
    public static bool IsFile(MimeEntity part) =>
        !IsBody(part) && !part.ContentType.MediaSubtype.EndsWith("-signature", StringComparison.OrdinalIgnoreCase);

    private static bool IsBody(MimeEntity part) => part is TextPart { IsAttachment: false, FileName: null };

    /// <summary>Apple Mail splits the text around each attachment, so the parts are joined.</summary>
    private static string TextOf(MimeEntity? entity) => entity switch
    {
        MultipartAlternative forms => Better(forms),
        Multipart parts => string.Join('\n', parts.Select(TextOf).Where(text => text.Length > 0)),
        TextPart { IsHtml: true } html when IsBody(html) => OfHtml(html.Text),
        TextPart { IsFlowed: true } flowed when IsBody(flowed) => Unwrapped(flowed),
        TextPart { IsPlain: true } plain when IsBody(plain) => plain.Text,
        _ => "",
    };

    /// <summary>The plain form, unless the other has struck words: in plain text they would read as meant.</summary>
    private static string Better(MultipartAlternative forms)
    {
        var texts = forms.Select(TextOf).Where(text => !string.IsNullOrWhiteSpace(text)).ToList();
        return texts.FindLast(text => text.Contains("~~", StringComparison.Ordinal)) ?? texts.FirstOrDefault() ?? "";
    }

    private static string Unwrapped(TextPart flowed)
    {
        var deletesSpaces = string.Equals(flowed.ContentType.Parameters["delsp"], "yes", StringComparison.OrdinalIgnoreCase);
        return new FlowedToText { DeleteSpace = deletesSpaces }.Convert(flowed.Text);
    }

    private static string OfHtml(string html)
    {
        using var source = new StringReader(html);
        var (tokens, writer) = (new HtmlTokenizer(source), new PlainWriter());
        while (writer.Length < MaxLength && tokens.ReadNextToken(out var token))
        {
            if (token is HtmlTagToken tag)
                writer.Tag(tag);
            else if (token is HtmlDataToken { Kind: HtmlTokenKind.Data } data)
                writer.Words(data.Data);
        }

        return writer.ToString();
    }

    private sealed class PlainWriter
    {
        private readonly StringBuilder text = new();

        /// <summary>For each open inline element, whether it strikes its words.</summary>
        private readonly Stack<bool> inline = new();

        private int quotes, hidden, struck;
        private bool isLineEmpty = true, hasSpace;
        private string? link;

        public int Length => text.Length;

        public void Tag(HtmlTagToken tag)
        {
            var step = tag.IsEndTag ? -1 : 1;
            switch (tag.Id)
            {
                case HtmlTagId.Style or HtmlTagId.Script or HtmlTagId.Title:
                    hidden = Math.Max(0, hidden + step);
                    break;
                case HtmlTagId.BlockQuote:
                    EndLine();
                    quotes = Math.Max(0, quotes + step);
                    break;
                case HtmlTagId.Br:
                    Write("");
                    EndLine();
                    break;
                case HtmlTagId.LI when !tag.IsEndTag:
                    EndLine();
                    Write("- ");
                    break;
                case HtmlTagId.P or HtmlTagId.Div or HtmlTagId.TR or HtmlTagId.HR or HtmlTagId.UL or HtmlTagId.OL
                    or HtmlTagId.H1 or HtmlTagId.H2 or HtmlTagId.H3:
                    EndLine();
                    break;
                case HtmlTagId.TD or HtmlTagId.TH:
                    hasSpace = true;
                    break;
                case HtmlTagId.Image when Attribute(tag, HtmlAttributeId.Src) is ['c', 'i', 'd', ':', ..] source:
                    Write($"[{source}]");
                    break;
                case HtmlTagId.A:
                    Link(tag);
                    break;
                case HtmlTagId.Span or HtmlTagId.Font or HtmlTagId.S or HtmlTagId.Strike or HtmlTagId.Del:
                    Inline(tag);
                    break;
            }
        }

        public void Words(string data)
        {
            if (hidden > 0 || data.Length == 0)
                return;
            var words = string.Join(' ', data.Split([' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
            hasSpace |= char.IsWhiteSpace(data[0]);
            if (words.Length > 0)
                Write(struck > 0 && !string.IsNullOrWhiteSpace(words) ? $"~~{words.Trim()}~~" : words);
            if (link is not null && words.Length > 3 && link.Contains(words, StringComparison.OrdinalIgnoreCase))
                link = null;
            hasSpace |= char.IsWhiteSpace(data[^1]);
        }

        public override string ToString() => text.Replace("~~~~", "").ToString();

        /// <summary>An address follows its words, unless they are the address.</summary>
        private void Link(HtmlTagToken tag)
        {
            if (tag.IsEndTag && link is not null)
                Write($" <{link}>");
            var address = Attribute(tag, HtmlAttributeId.Href);
            link = address?.StartsWith("http", StringComparison.Ordinal) == true ? address : null;
        }

        private void Inline(HtmlTagToken tag)
        {
            if (tag.IsEndTag)
            {
                struck -= inline.TryPop(out var wasStruck) && wasStruck ? 1 : 0;
                return;
            }

            inline.Push(tag.Id is HtmlTagId.S or HtmlTagId.Strike or HtmlTagId.Del
                || Attribute(tag, HtmlAttributeId.Style)?.Contains("line-through", StringComparison.OrdinalIgnoreCase) == true);
            struck += inline.Peek() ? 1 : 0;
        }

        private void Write(string words)
        {
            if (isLineEmpty && quotes > 0)
                text.Append('>', Math.Min(quotes, MaxQuoteDepth)).Append(' ');
            else if (!isLineEmpty && hasSpace)
                text.Append(' ');
            text.Append(words);
            (isLineEmpty, hasSpace) = (false, false);
        }

        private void EndLine()
        {
            if (!isLineEmpty)
                text.Append('\n');
            isLineEmpty = true;
        }

        private static string? Attribute(HtmlTagToken tag, HtmlAttributeId id) => tag.Attributes.FirstOrDefault(one => one.Id == id)?.Value;
    }
}
