using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Watching;
using CalCities.Collab.Roadmaps;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Meetings.Floor.Watching;

/// <summary>
/// Who may ask for the gallery and the wall. What they get there, the <see cref="Usher"/> and the visibility rule decide.
/// </summary>
internal sealed class WatchingRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /meetings/{Id}/watch", "GET /meetings/{id}/watch/events",
            "page /meetings/{Id}/wall/{Key}", "GET /meetings/{id}/wall/{key}/events"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /meetings/{Id}/wall"),
    ];
}

public static class WatchingMeetings
{
    public static void MapWatchingMeetings(this WebApplication app)
    {
        app.MapGet("/meetings/{id}/watch/events", Gallery);
        app.MapGet("/meetings/{id}/wall/{key}/events", (HttpContext http, string id, string key, Usher usher, Broadcasts broadcasts) =>
            broadcasts.Serve<MeetingView, MeetingEvent, MeetingAudience>(
                http, new WallSpectatorView(new(id), WallSpectatorView.OriginOf(http.Request)), () => usher.ToWall(new(id), key)));
    }

    private static Task Gallery(HttpContext http, string id, Usher usher, Broadcasts broadcasts, LiveTopics topics,
        ICommandDispatcher dispatcher)
    {
        var (caller, meeting, isFirst) = (http.User.Caller(), new MeetingId(id), true);
        return broadcasts.Serve<MeetingView, MeetingEvent, MeetingAudience>(http, new GallerySpectatorView(meeting), Admit);

        async Task<Admitted?> Admit()
        {
            var admitted = await usher.ToGallery(caller, meeting);
            if (admitted is null || !isFirst)
                return admitted;
            isFirst = false;
            // Read, so that this host's view is no older than the page that another host sent.
            var view = await topics.ReadAs(meeting, Usher.AsMemberWithoutSeat);
            if (admitted.Who is not null && view is { IsSitting: true, Session: { Phase: Phase.InSession, Power: GroupPower.Recommends } })
                await dispatcher.Execute(caller, RoadmapId.Of(caller.Member), new("watched"), new RoadmapCommand.WatchMeeting());
            return admitted;
        }
    }
}
