using System.Globalization;
using System.Text;
using MimeKit.Text;

namespace CalCities.Collab.Mail;

/// <summary>Turns an email's HTML into <see cref="MailText"/>. It builds no tree, so that deep nesting costs nothing.</summary>
internal sealed class HtmlText
{
    /// <summary>Deeper quotes are written like this one, so that a line's marks stay short.</summary>
    private const int MaxQuoteDepth = 5;

    /// <summary>An end tag closes at most so many elements that were left open.</summary>
    private const int MaxUnclosed = 20;

    private readonly List<(int Depth, string Text)> lines = [];
    private readonly StringBuilder line = new();
    private readonly List<Element> open = [new(HtmlTagId.Unknown)];
    private string bullet = "";
    private string? link;
    private bool hasSpace;
    private int length;

    private Element Current => open[^1];

    public static string Of(string html)
    {
        using var source = new StringReader(html);
        var (tokens, text) = (new HtmlTokenizer(source), new HtmlText());
        while (text.length + text.open.Count < MailText.MaxLength && tokens.ReadNextToken(out var token))
        {
            if (token is HtmlTagToken { IsEndTag: true } end)
                text.Close(end.Id);
            else if (token is HtmlTagToken tag)
                text.Open(tag);
            else if (token is HtmlDataToken { Kind: HtmlTokenKind.Data } data)
                text.AddText(data.Data);
        }

        text.EndLine();
        return string.Join('\n', text.lines.Select(one => one.Depth > 0 ? $"{new string('>', one.Depth)} {one.Text}" : one.Text));
    }

    private void Open(HtmlTagToken tag)
    {
        if (tag.Id is HtmlTagId.P or HtmlTagId.LI && Current.Id == tag.Id)
            Close(tag.Id);
        var element = ElementOf(tag);
        Separate(element);
        switch (tag.Id)
        {
            case HtmlTagId.Br:
                EndLine(evenIfEmpty: true);
                break;
            case HtmlTagId.LI:
                bullet = Current.List?.NextBullet(Number(tag, HtmlAttributeId.Value)) ?? "- ";
                break;
            case HtmlTagId.Table:
                Current.Table?.IsLayout = true;
                element = element with { Table = new() { IsLayout = tag.Attributes.Any(one => one.Value == "presentation") } };
                break;
            case HtmlTagId.TR:
                Current.Table?.StartRow();
                break;
            case HtmlTagId.TD or HtmlTagId.TH:
                Current.Table?.StartCell(lines.Count, Number(tag, HtmlAttributeId.ColSpan) ?? 1, Number(tag, HtmlAttributeId.RowSpan) ?? 1);
                break;
            case HtmlTagId.Image:
                AddPicture(Attribute(tag, HtmlAttributeId.Src), Attribute(tag, HtmlAttributeId.Alt));
                break;
            case HtmlTagId.A:
                link = Attribute(tag, HtmlAttributeId.Href) is ['h', 't', 't', 'p', ..] address ? IncomingLinks.Unwrap(address) : null;
                break;
        }

        if (!tag.IsEmptyElement && !tag.Id.IsEmptyElement() && tag.Id != HtmlTagId.Unknown)
            open.Add(element);
    }

    private Element ElementOf(HtmlTagToken tag)
    {
        var style = Attribute(tag, HtmlAttributeId.Style).Replace(" ", "", StringComparison.Ordinal);
        // Gmail and Apple Mail indent with a quotation that has no border. Outlook's paragraphs are lines.
        var isQuote = tag.Id == HtmlTagId.BlockQuote && (Attribute(tag, HtmlAttributeId.Type) == "cite" || !Has("margin") || Has("solid"));
        var isLine = Attribute(tag, HtmlAttributeId.Class).Contains("Mso", StringComparison.Ordinal)
            || Has("margin-bottom:0") || style.Split(';').Any(rule => rule is "margin:0" or "margin:0px" or "margin:0in");
        var isList = tag.Id is HtmlTagId.UL or HtmlTagId.OL;
        return Current with
        {
            Id = tag.Id,
            Depth = Math.Min(MaxQuoteDepth, Current.Depth + (isQuote ? 1 : 0)),
            IsHidden = Current.IsHidden || tag.Id is HtmlTagId.Style or HtmlTagId.Script or HtmlTagId.Title || Has("display:none"),
            IsStruck = Current.IsStruck || tag.Id is HtmlTagId.S or HtmlTagId.Strike or HtmlTagId.Del || Has("line-through"),
            KeepsLines = Current.KeepsLines || tag.Id == HtmlTagId.Pre || Has("white-space:pre"),
            IsSpaced = tag.Id is HtmlTagId.BlockQuote or HtmlTagId.HR or HtmlTagId.Table
                || (Current.List is null && (isList || (tag.Id == HtmlTagId.P && !isLine))),
            List = isList ? ListOf(tag) : Current.List,
        };

        bool Has(string rule) => style.Contains(rule, StringComparison.OrdinalIgnoreCase);
    }

    private Numbering ListOf(HtmlTagToken tag) => new(Current.List is null ? "" : "    ",
        tag.Id == HtmlTagId.OL ? Number(tag, HtmlAttributeId.Start) ?? 1 : null, Attribute(tag, HtmlAttributeId.Type));

    private void Close(HtmlTagId id)
    {
        var at = open.FindLastIndex(open.Count - 1, Math.Min(open.Count, MaxUnclosed), element => element.Id == id);
        while (at > 0 && open.Count > at)
        {
            if (Current.Id == HtmlTagId.A && link is not null)
                Write($" <{link}>");
            if (Current.Id == HtmlTagId.A)
                link = null;
            if (Current.Id == HtmlTagId.Table)
            {
                EndLine();
                Current.Table!.Rewrite(lines, Current.Depth);
            }

            Separate(Current);
            open.RemoveAt(open.Count - 1);
        }
    }

    private void Separate(Element element)
    {
        if (element.IsSpaced || element.Id is HtmlTagId.P or HtmlTagId.Div or HtmlTagId.LI or HtmlTagId.UL or HtmlTagId.OL or HtmlTagId.TR
            or HtmlTagId.TD or HtmlTagId.TH or HtmlTagId.Pre or HtmlTagId.DT or HtmlTagId.DD or (>= HtmlTagId.H1 and <= HtmlTagId.H6))
            EndLine();
        if (element.IsSpaced && lines is [.., { Text.Length: > 0 }])
            EndLine(evenIfEmpty: true);
    }

    private void AddText(string data)
    {
        if (Current.IsHidden)
            return;
        foreach (var (number, text) in (Current.KeepsLines ? data.Split('\n') : [data]).Index())
        {
            if (number > 0)
                EndLine(evenIfEmpty: true);
            var words = string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
            hasSpace |= text.Length > 0 && char.IsWhiteSpace(text[0]);
            if (words.Length > 0)
                Write(Current.IsStruck ? $"~~{words}~~" : words);
            else if (line.Length == 0 && text.Contains('\u00a0', StringComparison.Ordinal))
                line.Append(' ');
            // An address follows its words, unless they are the address.
            if (words.Contains('.', StringComparison.Ordinal) && link?.Contains(words, StringComparison.OrdinalIgnoreCase) == true)
                link = null;
            hasSpace |= text.Length > 0 && char.IsWhiteSpace(text[^1]);
        }
    }

    /// <summary>Some programs send an emoji as a picture, with the character as its description.</summary>
    private void AddPicture(string source, string description)
    {
        if (description.Length is > 0 and < 12 && !description.Any(char.IsAscii))
        {
            Write(description);
            return;
        }

        Current.Table?.IsLayout = true;
        Write(source.StartsWith("cid:", StringComparison.Ordinal) ? $"[{Uri.UnescapeDataString(source)}]" : "[image: linked]");
    }

    private void Write(string words)
    {
        if (Current.IsHidden)
            return;
        line.Append(hasSpace ? " " : "").Append(words);
        (hasSpace, length) = (false, length + words.Length);
    }

    private void EndLine(bool evenIfEmpty = false)
    {
        if (line.Length == 0 && !evenIfEmpty)
            return;
        var text = line.Replace("~~~~", "").ToString().Trim();
        lines.Add((Current.Depth, text.Length > 0 ? bullet + text : ""));
        line.Clear();
        (bullet, length) = ("", length + 1);
    }

    private static string Attribute(HtmlTagToken tag, HtmlAttributeId id) =>
        tag.Attributes.FirstOrDefault(one => one.Id == id)?.Value ?? "";

    private static int? Number(HtmlTagToken tag, HtmlAttributeId id) =>
        int.TryParse(Attribute(tag, id), CultureInfo.InvariantCulture, out var number) ? number : null;

    /// <summary>An open element, with what it inherits from those around it.</summary>
    private sealed record Element(HtmlTagId Id)
    {
        public int Depth { get; init; }
        public bool IsHidden { get; init; }
        public bool IsStruck { get; init; }
        public bool IsSpaced { get; init; }
        public bool KeepsLines { get; init; }
        public Numbering? List { get; init; }
        public HtmlTable? Table { get; init; }
    }

    /// <param name="first">Null for a list with bullets.</param>
    private sealed class Numbering(string indent, int? first, string type)
    {
        private int? next = first;

        public string NextBullet(int? value)
        {
            if ((value ?? next) is not { } number)
                return $"{indent}- ";
            next = number + 1;
            return type is "a" or "A" && number is >= 1 and <= 26
                ? $"{indent}{(char)(type[0] + number - 1)}. "
                : FormattableString.Invariant($"{indent}{number}. ");
        }
    }
}
