using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Hearings.ResultNews;

/// <summary>Lists a member's results of one hearing, with each bill's subject and their own legislators' votes.</summary>
internal sealed class ResultEmails(BillQueries bills, LiveTopics topics) : INoticeEmails
{
    public string SubjectType => "hearing";

    public async Task<NoticeEmail?> Write(MailReader reader, ImmutableArray<InboxRow> rows)
    {
        var plain = NoticeEmail.Of(reader, rows);
        var ids = rows.Select(row => ResultNotices.BillOf(row.Notice)).OfType<BillId>().ToList();
        if (ids.Count < rows.Length)
            return plain;
        var subjects = (await bills.Named([.. ids.Distinct()])).ToDictionary(bill => bill.Id, bill => bill.Subject);
        var hasOneSource = rows.All(row => row.Excerpt == rows[0].Excerpt);
        List<string> lines = [];
        foreach (var (row, bill) in rows.Zip(ids))
        {
            var own = await OwnLegislators.InNotice(row, reader.Viewer, topics, CancellationToken.None);
            // A single result is the heading.
            var sentence = rows.Length > 1 ? row.Notice.Sentence : "";
            string[] parts = [sentence, subjects.GetValueOrDefault(bill, ""), own, hasOneSource ? "" : row.Excerpt];
            lines.Add(string.Join('\n', parts.Where(part => part.Length > 0)));
        }

        var note = $"{(hasOneSource ? rows[0].Excerpt : "")} If a result is corrected, you will be told.".TrimStart();
        return plain with
        {
            Blocks = [lines is [var only] ? MailBlock.Paragraph(only) : MailBlock.Bullets([.. lines]), MailBlock.Note(note)],
            Button = reader.Link("Open the hearing", $"/hearings/{rows[0].Notice.Subject.Key}"),
        };
    }
}
