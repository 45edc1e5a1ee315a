using CalCities.Collab.Following;
using CalCities.Collab.Inbox;

namespace CalCities.Collab.Meetings.Preparing.Invitations;

/// <summary>
/// The SEQUENCE of a meeting in one member's calendar (RFC 5546, 2.1.4). It rises with each change of the meeting, when her invitation is
/// withdrawn, and again when she is invited after that.
/// </summary>
public sealed class InvitationSequence(InboxQueries inbox)
{
    /// <summary>For the email about this notice.</summary>
    public async Task<int> Of(MeetingRow meeting, MemberId member, InboxRow notice) =>
        await UpTo(meeting, member, notice.Position) - (notice.Type == InvitationNotices.Uninvited ? 1 : 0);

    /// <summary>That of an invitation that would be sent now.</summary>
    public Task<int> Current(MeetingRow meeting, MemberId member) => UpTo(meeting, member, long.MaxValue);

    private async Task<int> UpTo(MeetingRow meeting, MemberId member, long position)
    {
        var withdrawals = await inbox.Count(member, SubjectId.Of(meeting.Meeting.Stream), InvitationNotices.Uninvited, position);
        return meeting.Changes.Count + (2 * withdrawals);
    }
}
