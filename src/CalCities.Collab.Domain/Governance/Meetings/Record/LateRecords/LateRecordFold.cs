using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

internal static class LateRecordFold
{
    public static LateRecord? After(Meeting meeting, Recorded<MeetingEvent> recorded) => (meeting.ItsPlan.LateRecord, recorded.Event) switch
    {
        (_, LateRecordDiscarded or LateRecordConfirmed) => null,
        ({ } record, LateRecordSubmitted e) => WithAuthor(record, recorded) with { IsSubmitted = true, Clerk = e.By },
        (var record, _) =>
            WithAuthor(Changed(record, meeting, recorded), recorded) with { Version = recorded.Version, IsSubmitted = false },
    };

    /// <summary>The session as the paper takes it over. What was pending at an adjournment ended with it.</summary>
    public static Session Opened(Session session) => session with
    {
        Roll = session.Roll with { IsEnteredLater = true },
        Business = session.Business.Cleared() with { Point = null },
    };

    private static LateRecord WithAuthor(LateRecord record, Recorded<MeetingEvent> recorded) =>
        recorded.Actor.Member is { } author ? record with { Authors = [.. record.Authors.Union([author])] } : record;

    private static LateRecord Changed(LateRecord? was, Meeting meeting, Recorded<MeetingEvent> recorded) => (was, recorded.Event) switch
    {
        (null, LateRecordBegun e) => new(e.Began, e.Ended, e.Officer, e.OfficersName, e.By) { Present = OnTheRoll(meeting) },
        ({ } record, LateRecordBegun e) =>
            record with { Began = e.Began, Ended = e.Ended, Officer = e.Officer, OfficersName = e.OfficersName },
        ({ } record, LateAttendanceListed e) => record with
        {
            Present = record.Present.RemoveRange(e.Absent.Select(seat => seat.Value))
                .SetItems(e.Present.Select(one => KeyValuePair.Create(one.Seat.Value, one))),
        },
        ({ } record, LateItemEntered e) => record with { Items = record.Items.Add(recorded.Version, e.Entry) },
        ({ } record, LateItemRemoved e) => record with { Items = record.Items.Remove(e.Entry) },
        _ => throw MeetingFold.CannotFollow(recorded),
    };

    /// <summary>A record begins with those who had checked in and not left.</summary>
    private static ImmutableSortedDictionary<string, NamedAttendee> OnTheRoll(Meeting meeting) =>
        (meeting.ItsSession?.Roll.Seats.Values ?? []).Where(seat => seat.IsOccupied).ToImmutableSortedDictionary(
            seat => seat.Holder.Value, seat => new NamedAttendee(seat.Holder, seat.Occupant!.Value, seat.IsRemote, seat.Name!),
            StringComparer.Ordinal);
}
