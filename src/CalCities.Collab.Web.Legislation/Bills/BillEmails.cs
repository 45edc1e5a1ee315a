using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;

namespace CalCities.Collab.Bills;

/// <summary>A notice names a bill by its number. Its email adds the subject.</summary>
/// <param name="subjectType">One of the types of stream whose key is a bill's id.</param>
internal sealed class BillEmails(LiveTopics topics, string subjectType) : INoticeEmails
{
    public static readonly string[] SubjectTypes = [SubjectId.Bill, "referral"];

    public string SubjectType => subjectType;

    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        var bill = (await topics.Read(new BillId(rows[0].Notice.Subject.Key), reader.Viewer)).View;
        return NoticeEmail.Of(reader, rows) with { Context = bill is { Number: not null } ? BillNames.WithSubject(bill) : "" };
    }
}
