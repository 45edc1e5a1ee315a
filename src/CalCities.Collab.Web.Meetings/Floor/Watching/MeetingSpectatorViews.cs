using CalCities.Collab.Live.Watching;

namespace CalCities.Collab.Meetings.Floor.Watching;

/// <summary>A meeting's gallery. Only its tally is rendered again for a ballot, and not even that while the tally is hidden.</summary>
internal sealed record GallerySpectatorView(MeetingId Meeting) : ISpectatorView<MeetingView, MeetingAudience>
{
    public StreamId Stream => Meeting.Stream;

    public static Part[] PartsOf(Room room) =>
    [
        Part.Of<GalleryFloor>("floor", (room.View.LastNonTallyVersion, room.View.IsTallyHidden), (nameof(GalleryFloor.Room), room)),
        Part.Of<GalleryTally>("count", TallyOf(room.View), (nameof(GalleryTally.Room), room)),
    ];

    /// <summary>Changes when what this view shows of the tally does.</summary>
    public static object TallyOf(MeetingView view) => (view.IsTallyHidden ? view.LastNonTallyVersion : view.Version, view.IsTallyHidden);

    public MeetingAudience? AudienceOf(Actor? who, MeetingView view) =>
        MeetingVisibility.AudienceOf(who is Actor.Person person ? new(person.Member, person.Profile) : null, view);

    public ValueTask<IEnumerable<Part>> PartsFor(MeetingAudience audience, MeetingView view, DateTimeOffset now) =>
        new(PartsOf(Room.ForAudience(audience, view, now)));
}

/// <summary>A meeting's wall, for whoever has its link. It shows what the public may see, whoever is signed in there.</summary>
internal sealed record WallSpectatorView(MeetingId Meeting, Uri Origin) : ISpectatorView<MeetingView, MeetingAudience>
{
    public StreamId Stream => Meeting.Stream;

    public static Uri OriginOf(HttpRequest request) => new($"{request.Scheme}://{request.Host}");

    public MeetingAudience? AudienceOf(Actor? who, MeetingView view) => MeetingVisibility.AudienceOf(null, view);

    public ValueTask<IEnumerable<Part>> PartsFor(MeetingAudience audience, MeetingView view, DateTimeOffset now)
    {
        var room = Room.ForAudience(audience, view, now);
        return new(
            [Part.Of<Wall>("wall", GallerySpectatorView.TallyOf(room.View), (nameof(Wall.Room), room), (nameof(Wall.Origin), Origin))]);
    }
}
