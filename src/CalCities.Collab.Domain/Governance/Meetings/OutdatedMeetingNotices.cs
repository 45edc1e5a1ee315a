using CalCities.Collab.Following;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Meetings;

/// <summary>Stops emails about a meeting that a later event has overtaken, such as an agenda with the old date.</summary>
public sealed class OutdatedMeetingNotices : INoticeRules<MeetingEvent>
{
    private const string All = "";

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded)
    {
        string[] keys = recorded.Event switch
        {
            MeetingEvent.AgendaPosted => [MeetingNotices.AgendaKey],
            MeetingEvent.Rearranged => [MeetingNotices.AgendaKey, MeetingNotices.ChangeKey],
            MeetingEvent.Cancelled => [All],
            MeetingEvent.Excused e => [AbsenceNotices.KeyOf(AbsenceNotices.Regrets, e.Seat)],
            MeetingEvent.Adjourned => [MeetingNotices.AgendaKey, MeetingNotices.ChangeKey, FileNotices.Key],
            _ => [],
        };
        // Someone whose seat has ended gets no later email that would clear their calendar.
        return keys.Select(key => new NoticeAction.Expire(SubjectId.Of(recorded.Stream), key) { Except = InvitationNotices.Uninvited });
    }
}
