using CalCities.Collab.Inbox;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Threads.Email;

/// <summary>Asks a member to check an email that waits. It holds none of that email's text, which may be private or forged.</summary>
[MailType("threads.review.v1")]
internal sealed record ReviewMail(MemberId Member, string Email, bool IsReminder) : IMailMessage;

internal sealed class ReviewMailWriter(WaitingEmails waiting, AnswerMailWriter answers) : MailWriter<ReviewMail>
{
    public override async Task<WrittenMail?> Write(ReviewMail message)
    {
        if (await waiting.Find(message.Email, message.Member) is not { IsOpen: true, Review: var review, Group: var group } email)
            return null;
        var (subject, opening, button) = review.Starts is null
            ? ("Check your reply before it is posted", "Your reply is not posted yet.", "Check your reply")
            : ("Confirm your new discussion",
                $"Your email becomes a discussion in {group.Name} once you confirm it. If you didn’t send it, do nothing.",
                "Check and confirm");
        var choices = $"Until {California.DateAndTime(review.Until)}, you can edit, post or discard it without signing in. "
            + "Don’t forward this email: its button is for you alone.";
        var text = string.Join("\n\n", review.Reasons.Prepend(opening).Append(choices));
        var link = new MailLink(button, waiting.LinkTo(email));
        return await answers.Write(new(message.Member, message.IsReminder ? $"Reminder: {subject}" : subject, text, "", link)
        {
            About = group.KeepsTextOutOfEmail ? group.Name : $"{group.Name} · {email.Title}",
            Group = email.View?.Head?.Group ?? review.Starts?.Group,
        });
    }
}
