using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings.ResultNews;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;

namespace CalCities.Collab.Bills.OtherPages;

internal sealed class BillNoticeDetails(BillQueries bills, LiveTopics topics) : IBillNoticeDetails
{
    public async Task<IEnumerable<(BillId Id, string Subject)>> Subjects(IEnumerable<BillId> ids, CancellationToken cancel) =>
        (await bills.Named([.. ids], cancel)).Select(bill => (bill.Id, bill.Subject));

    public Task<string> Votes(InboxRow row, Viewer reader, CancellationToken cancel) =>
        OwnLegislators.InNotice(row, reader, topics, cancel);
}
