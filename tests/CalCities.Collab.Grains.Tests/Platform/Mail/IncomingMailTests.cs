using CalCities.Collab.Testing;
using MimeKit;

namespace CalCities.Collab.Mail;

[Quick]
public sealed class IncomingMailTests
{
    private static readonly MailSettings Settings = new() { From = "hub@league.example", Inbox = new() { Host = "imap.example" } };

    [Fact]
    public void One_reply_as_twelve_mail_programs_send_it_is_one_word()
    {
        var folder = Repository.Shared("data", "email_replies");
        Assert.SkipWhen(folder is null, "It needs ../shared.");

        var words = Directory.GetFiles(folder, "*.eml").Select(file => (Path.GetFileName(file), WordsOf(MimeMessage.Load(file)))).ToList();

        Assert.Equal(12, words.Count);
        Assert.All(words, one => Assert.Equal((one.Item1, "Hello"), one));
    }

    [Theory]
    [InlineData("<style>p{}</style><div>We&nbsp;can<br>do <b>that</b>.</div><blockquote type=cite>Who pays?</blockquote>",
        "We can\ndo that.")]
    [InlineData("<p>See <a href='https://davis.example/r'>our report</a></p><ul><li>One<li>Two</ul>",
        "See our report <https://davis.example/r>\n- One\n- Two")]
    [InlineData("<p>shall <s>not</s> charge <span style='text-decoration:line-through'>35</span></p>", "shall ~~not~~ charge ~~35~~")]
    public void An_email_in_HTML_alone_is_read(string html, string words)
    {
        using var message = Written();
        message.Body = new TextPart("html") { Text = html };

        Assert.Equal(words, WordsOf(message));
    }

    [Fact]
    public void Struck_words_stay_marked_although_the_plain_form_has_lost_that()
    {
        using var message = Written();
        message.Body = new BodyBuilder { TextBody = "shall not charge", HtmlBody = "shall <strike>not</strike> charge" }.ToMessageBody();

        Assert.Equal("shall ~~not~~ charge", WordsOf(message));
    }

    [Theory]
    [InlineData("Auto-Submitted", "auto-replied", true), InlineData("Auto-Submitted", "no", false), InlineData("Precedence", "bulk", true)]
    [InlineData("Subject", "Automatic reply: Rates", true), InlineData("Subject", "RE: Out of office rules", false)]
    [InlineData("Return-Path", "<>", true), InlineData("From", "HUB@league.example", true)]
    public void A_program_s_email_is_known_by_its_headers(string header, string value, bool isAutomatic)
    {
        using var message = Written();
        message.Headers[header] = value;

        Assert.Equal(isAutomatic, IncomingMail.Of(message, Settings).IsAutomatic);
    }

    [Theory]
    [InlineData("spf=pass smtp.mailfrom=davis.example; dmarc=pass action=none header.from=davis.example", false)]
    [InlineData("mx.google.com; dmarc=fail (p=NONE) header.from=davis.example", true), InlineData("mx.example; dmarc=none", false)]
    public void A_failure_of_DMARC_counts_whatever_a_forger_adds(string verdict, bool fails)
    {
        using var message = Written();
        message.Headers.Add("Authentication-Results", "mx.google.com; dmarc=pass");
        message.Headers.Add("Authentication-Results", verdict);

        Assert.Equal(fails, IncomingMail.Of(message, Settings).FailsDmarc);
    }

    [Fact]
    public void Only_the_hub_s_own_addresses_give_tags_and_no_secret_stays_in_the_text()
    {
        const string Key = "hub+reply-abcdefghijklmnopqrstuvwx@league.example";
        using var message = Written($"Write to {Key} or https://safe.example/?url=https%3A%2F%2Fhub.example%2Finbox%2Fstop%2FCfDJ8 now");
        message.Cc.AddRange(InternetAddressList.Parse("Hub+EQ@League.example, hub+ps@other.example, clerk+rt@league.example"));

        var mail = IncomingMail.Of(message, Settings);

        Assert.Equal(("eq", "Write to (private link) or (private link) now"), (mail.Tags.Single(), mail.Text));
    }

    private static MimeMessage Written(string text = "We can.") =>
        MailProgram.Write("mayor@davis.example", "hub@league.example", "Rates", text);

    private static string WordsOf(MimeMessage message) => ReplyText.Of(IncomingMail.Of(message, Settings).Text, "").Words;
}
