using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Inbox;

/// <summary>What the inbox shows beside a notice about a bill.</summary>
public interface IBillNoticeDetails
{
    Task<IEnumerable<(BillId Id, string Subject)>> Subjects(IEnumerable<BillId> ids, CancellationToken cancel);

    /// <summary>How the reader's own legislators voted; empty if the notice tells of no vote.</summary>
    Task<string> Votes(InboxRow row, Viewer reader, CancellationToken cancel);
}
