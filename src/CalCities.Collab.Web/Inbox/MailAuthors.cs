using CalCities.Collab.Accounts;
using CalCities.Collab.Briefings;
using CalCities.Collab.Members;

namespace CalCities.Collab.Inbox;

/// <summary>Hands each mail that is written when it goes to the author of its kind.</summary>
internal sealed class MailAuthors(IInboxPost inbox, BriefingMails briefings) : IMailAuthor
{
    public Task<Mail?> Write(MemberId member, string kind, string about) =>
        (kind == BriefingMails.Kind ? briefings : (IMailAuthor)inbox).Write(member, kind, about);
}
