namespace CalCities.Collab.Mail;

/// <summary>The one look of every email: a column of tables, which Outlook can draw, and nothing that is loaded from elsewhere.</summary>
public static class MailLayout
{
    private const string Hub = "CalCities Collab";

    /// <param name="context">A line above the heading, such as a group's name. It may be empty.</param>
    /// <param name="footer">Why the reader gets it, and how to stop that.</param>
    public static WrittenMail Of(
        string to, string subject, string context, string heading, IReadOnlyList<MailBlock> body, params IReadOnlyList<MailBlock> footer)
    {
        var text = string.Join("\n\n", body.Select(block => block.Text).Prepend(context.Length > 0 ? $"{context}\n{heading}" : heading));
        if (footer.Count > 0)
            text += $"\n\n-- \n{string.Join('\n', footer.Select(block => block.Text))}";
        return new(to, subject, $"{text}\n")
        {
            Html = Page(context, heading, body, footer),
            Passages = [(context, false), (heading, false), .. body.Concat(footer).SelectMany(block => block.Passages)],
        };
    }

    /// <summary>For a short email that is written as text. The button takes the place of the line that ends in its address.</summary>
    public static WrittenMail OfText(string to, string subject, string text, MailLink? button)
    {
        var blocks = text.Trim().Split("\n\n").SelectMany(paragraph => BlocksOf(paragraph, button));
        return new(to, subject, text) { Html = Page("", subject, blocks, []) };
    }

    private static IEnumerable<MailBlock> BlocksOf(string paragraph, MailLink? button)
    {
        if (button is null || !paragraph.EndsWith(button.Address, StringComparison.Ordinal))
            return [MailBlock.WithLinks(paragraph)];
        var before = paragraph[..Math.Max(0, paragraph.LastIndexOf('\n'))];
        return before.Length > 0 ? [MailBlock.WithLinks(before), MailBlock.Button(button)] : [MailBlock.Button(button)];
    }

    private static string Page(string context, string heading, IEnumerable<MailBlock> body, IEnumerable<MailBlock> footer) =>
        $$"""
        <!DOCTYPE html>
        <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark"><title>{{MailBlock.Encode(heading)}}</title>
        <style>
        .words p { margin: 0 0 12px; }
        .words blockquote { margin: 0 0 12px; padding-left: 12px; border-left: 3px solid #8a94a0; }
        .words table { border-collapse: collapse; }
        .words td, .words th { padding: 4px 8px; border: 1px solid #8a94a0; }
        .words pre { white-space: pre-wrap; }
        @media (prefers-color-scheme: dark) {
          body, .sheet { background: #171b21 !important; color: #e8ebef !important; }
          .muted { color: #aab3bf !important; }
          .rule { border-color: #39414c !important; }
          a { color: #8ec1f5 !important; }
          a.button { color: #ffffff !important; }
        }
        </style></head>
        <body style="margin:0;background:#ffffff">
        <!--[if mso]><table role="presentation" width="600" align="center"><tr><td><![endif]-->
        <table role="presentation" align="center" width="100%" cellpadding="0" cellspacing="0" style="max-width:600px;table-layout:fixed">
        <tr><td class="sheet" style="padding:20px 16px;background:#ffffff;color:#1b2430;font-family:'Segoe UI',Helvetica,Arial,sans-serif;
        font-size:16px;line-height:24px;overflow-wrap:anywhere;word-wrap:break-word">
        <p class="muted" style="margin:0 0 4px;font-size:14px;color:#55606e">{{MailBlock.Encode(context.Length > 0 ? context : Hub)}}</p>
        <h1 style="margin:0 0 16px;font-size:20px;line-height:28px">{{MailBlock.Encode(heading)}}</h1>
        {{string.Join('\n', body.Select(block => block.Html))}}
        <div class="rule" style="padding-top:16px;border-top:1px solid #d8dde3;font-size:14px">
        {{string.Join('\n', footer.Select(block => block.Html))}}
        </div></td></tr></table>
        <!--[if mso]></td></tr></table><![endif]-->
        </body></html>
        """;
}
