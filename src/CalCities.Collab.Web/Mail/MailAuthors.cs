using CalCities.Collab.Briefings;
using CalCities.Collab.Inbox;
using CalCities.Collab.Members;

namespace CalCities.Collab.Mail;

/// <summary>Hands each mail that is written when it goes to the author of its kind.</summary>
internal sealed class MailAuthors(IInboxPost inbox, BriefingMails briefings) : IMailAuthor
{
    public Task<OutgoingMail?> Write(MemberId member, string kind, string about) =>
        (kind == BriefingMails.Kind ? briefings : (IMailAuthor)inbox).Write(member, kind, about);
}
