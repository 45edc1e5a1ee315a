using CalCities.Collab.Accounts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Mail;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

/// <summary>An alert that has not gone out, for the one who is writing it.</summary>
[MailType("alerts.test.v1")]
public sealed record AlertTestMail(MemberId Member, BillId Bill, string Subject, MotionWords Words, string Ask, DateTimeOffset Due)
    : IMailMessage;

internal sealed class AlertTestMailWriter(IAccountBook book, MailLinks links) : MailWriter<AlertTestMail>
{
    public override async Task<WrittenMail?> Write(AlertTestMail message)
    {
        if (!(await book.EmailsOf([message.Member])).TryGetValue(message.Member, out var to))
            return null;
        var button = MailBlock.Button(new("Open it in the hub", $"{links.RequiredOrigin}/alerts/{message.Bill}"));
        return MailLayout.Of(to, $"Test: {message.Subject}", $"{message.Bill.Number}", message.Subject,
            [.. AlertEmails.Request(message.Words, message.Ask, message.Due), button],
            MailBlock.Note("In the real email, each official also gets the link to their letter or their legislators’ numbers."));
    }
}
