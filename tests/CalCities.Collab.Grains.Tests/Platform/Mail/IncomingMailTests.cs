using CalCities.Collab.Testing;
using MimeKit;

namespace CalCities.Collab.Mail;

[Quick]
public sealed class IncomingMailTests
{
    private const string SafeLink =
        "https://gcc02.safelinks.protection.outlook.com/?url=https%3A%2F%2Fdavis.example%2Fr%3Fa%3D1&amp;data=mayor%40davis.example";

    private const string Failed = "spf=fail smtp.mailfrom=davis.example;dmarc=fail action=none header.from=davis.example";

    private const string Excused = $"{Failed};compauth=pass reason=130";

    private static readonly MailSettings Settings = new() { From = "hub@league.example", Inbox = new() { Host = "imap.example" } };

    [Theory]
    [InlineData("<style>p{}</style><div>We&nbsp;can<br>do <b>that</b>.</div><blockquote type=cite>Who pays?</blockquote>",
        "We can\ndo that.")]
    [InlineData("<p>See <a href='https://davis.example/r'>our report</a></p><ul><li>One<li>Two</ul>",
        "See our report <https://davis.example/r>\n\n- One\n- Two")]
    [InlineData("<p>shall <s>not</s> charge <span style='text-decoration:line-through'>35</span></p>", "shall ~~not~~ charge ~~35~~")]
    [InlineData("<ol start=2><li><p>No</p><li value=5>Yes</ol><div style='display: none'>Hidden</div>", "2. No\n5. Yes")]
    [InlineData("<p class=MsoNormal>One</p><p class=MsoNormal>Two</p><p class=MsoNormal>&nbsp;</p>Three", "One\nTwo\n\nThree")]
    [InlineData("<table><tr><td colspan=2>Year<td>Cost<tr><td rowspan=2>2026<td>May<td>4<tr><td>June<td>5</table>",
        "| Year |  | Cost |\n|-|-|-|\n| 2026 | May | 4 |\n|  | June | 5 |")]
    [InlineData($"See <a href='{SafeLink}'>this</a> and {SafeLink}.",
        "See this <https://davis.example/r?a=1> and https://davis.example/r?a=1.")]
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
    [InlineData("mx.google.com; dmarc=fail (p=NONE sp=REJECT dis=NONE) header.from=davis.example", false)]
    [InlineData("mx.google.com; dmarc=fail (p=REJECT sp=NONE dis=QUARANTINE) header.from=davis.example", true)]
    [InlineData("dmarc=fail action=none header.from=davis.example;compauth=fail reason=001", false)]
    [InlineData("dmarc=fail action=quarantine header.from=davis.example", true), InlineData("dmarc=fail action=pct.reject", true)]
    [InlineData("mx.example; dmarc=fail (p=reject dis=none)", true), InlineData("mx.example; dmarc=fail (policy=quarantine)", true)]
    [InlineData("mx.example; dmarc=fail header.from=davis.example", false), InlineData("mx.example; dmarc=none", false)]
    [InlineData("mx.example; dmarc=pass (p=reject)", false), InlineData("dmarc=fail action=oreject", true)]
    public void A_failure_of_DMARC_that_the_sender_s_domain_enforces_counts_whatever_a_forger_adds(string verdict, bool fails)
    {
        using var message = Written();
        message.Headers.Add("Authentication-Results", "mx.google.com; dmarc=pass");
        message.Headers.Add("Authentication-Results", verdict);

        Assert.Equal(fails, IncomingMail.Of(message, Settings).FailsDmarc);
    }

    [Theory]
    [InlineData(Excused, "dmarc=none", false), InlineData(Failed, Excused, true), InlineData("mx.example; dmarc=none", Excused, true)]
    [InlineData(Excused, Failed, true), InlineData($"{Excused}@forger.example;{Failed};compauth=fail reason=001", "dmarc=none", true)]
    public void Only_the_receiving_server_can_vouch_for_a_trusted_gateway(string topmost, string lower, bool isDoubted)
    {
        using var message = Written();
        message.Headers["Authentication-Results"] = topmost;
        message.Headers.Add("Authentication-Results", lower);

        Assert.Equal(isDoubted, !SenderVerdict.IsVerified(message, MailProvider.MicrosoftChecker));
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

    private static string WordsOf(MimeMessage message) => ReplyPart.Join(
        ReplySorter.Sort(IncomingMail.Of(message, Settings).Text, new("", "", "", ""), [], "").Where(part => part.IsPosted()));
}
