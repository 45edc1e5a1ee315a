using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Front;

/// <summary>What the public is told of a meeting: whose it is and when. All else is on its agenda, once that is posted.</summary>
public sealed record PublicMeeting(GroupId Group, string GroupName, DateTimeOffset Starts, string? Agenda)
{
    /// <summary>Null unless they are public.</summary>
    public string? Minutes { get; init; }

    /// <summary>Of a list from <see cref="MeetingQueries.HeldInPublic"/>.</summary>
    public static ImmutableArray<PublicMeeting> Held(MeetingList meetings) =>
    [
        .. from row in meetings.Rows
           select new PublicMeeting(row.Group, row.GroupName, row.Starts, AgendaOf(row))
           {
               Minutes = row.HasPublicMinutes ? $"/agendas/{row.Meeting}/minutes" : null,
           },
    ];

    /// <summary>Today's and later ones, the next first.</summary>
    public static ImmutableArray<PublicMeeting> Coming(MeetingList meetings, DateTimeOffset now) =>
    [
        .. from row in meetings.Rows
           where row.Stage is not (MeetingStage.Adjourned or MeetingStage.Cancelled) && California.Day(row.Starts) >= California.Day(now)
           where row.MayBeKnownTo(profile: null)
           orderby row.Starts
           select new PublicMeeting(row.Group, row.GroupName, row.Starts, AgendaOf(row)),
    ];

    private static string? AgendaOf(MeetingRow row) =>
        row.Revision > 0 && row.MayBeKnownTo(profile: null) ? $"/agendas/{row.Meeting}" : null;
}
