using CalCities.Collab.BillNumbers;
using CalCities.Collab.Contributions;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Inbox;

/// <summary>The small line under a notice, for one reader: when, which bill, how her legislators voted, and its excerpt.</summary>
internal sealed class NoticeDetails(IServiceProvider services, TimeProvider clock)
{
    private readonly IBillNoticeDetails bills = Contributors<IBillNoticeDetails>.Create(services).Single();
    private readonly Dictionary<BillId, string> subjects = [];
    private readonly Dictionary<(long Position, int Item), string> votes = [];

    public async Task Read(InboxList list, Viewer? viewer, CancellationToken cancel)
    {
        var unknown = list.Rows.Select(row => BillOf(row.Notice)).OfType<BillId>().Except(subjects.Keys).ToList();
        foreach (var bill in await bills.Subjects(unknown, cancel))
            subjects[bill.Id] = bill.Subject.TrimEnd('.');
        if (viewer is null)
            return;
        foreach (var row in list.Rows.Where(row => !votes.ContainsKey((row.Position, row.Item))))
            votes[(row.Position, row.Item)] = await bills.Votes(row, viewer, cancel);
    }

    /// <summary>One line for each notice that the entry lists, the newest first.</summary>
    public IReadOnlyList<string> Of(InboxEntry entry) => [.. entry.Rows.Take(entry.IsList ? entry.Rows.Length : 1).Select(LineOf)];

    /// <summary>Notices of letters, alerts and views name their bill only in their address.</summary>
    private static BillId? BillOf(Notice notice) => notice.Address.Split('/', '?', '#').Prepend(notice.Subject.Key)
        .Select(part => BillNumber.Of(new BillId(part))?.Id).FirstOrDefault(bill => bill is not null);

    private string LineOf(InboxRow row)
    {
        var subject = BillOf(row.Notice) is { } bill ? subjects.GetValueOrDefault(bill, "") : "";
        var isNamed = (row.Notice.Sentence + row.Excerpt).Contains(subject, StringComparison.Ordinal);
        string[] parts =
        [
            California.When(row.At, clock.GetUtcNow()), votes.GetValueOrDefault((row.Position, row.Item), ""), row.Excerpt,
            isNamed ? "" : subject,
        ];
        return string.Join(" · ", parts.Where(part => part.Length > 0));
    }
}
