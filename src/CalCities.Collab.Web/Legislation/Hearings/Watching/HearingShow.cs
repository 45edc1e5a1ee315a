using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Hearings;

/// <summary>A hearing as it is broadcast. The file comes in pieces, so that a report on a suspense day sends a few rows.</summary>
internal sealed record HearingShow(HearingId Hearing, HearingBackgrounds Backgrounds) : IShow<HearingView, HearingAudience>
{
    private const int RowsInAPart = 25;

    public StreamId Stream => Hearing.Stream;

    /// <summary>The part with what is up now comes first, and those of the file follow.</summary>
    public static Part[] PartsOf(HearingId id, HearingAudience audience, HearingView view, WatchedHearing watched)
    {
        var toConfirm = audience == HearingAudience.Staff ? view.Unconfirmed().Count() : 0;
        var now = Part.Of<HearingNowPart>("now", (view, watched.UpNow, watched.Next, watched.IsLive, toConfirm),
            (nameof(HearingNowPart.Id), id), (nameof(HearingNowPart.View), view), (nameof(HearingNowPart.Watched), watched),
            (nameof(HearingNowPart.ToConfirm), toConfirm));
        var file = watched.Bills.Chunk(RowsInAPart).Select(rows => Part.Of<HearingFilePart>(
            $"file-{rows[0].Item}", new Meetings.Block<BillInFile>(0, [.. rows]), (nameof(HearingFilePart.Rows), rows)));
        return [now, .. file];
    }

    public HearingAudience? AudienceOf(Actor? who, HearingView view) => HearingSight.AudienceOf(who);

    public async ValueTask<IEnumerable<Part>> PartsFor(HearingAudience audience, HearingView view, DateTimeOffset now) =>
        PartsOf(Hearing, audience, view, WatchedHearing.Of(view, await Backgrounds.Of(Hearing, view), now));
}

internal static class WatchingHearings
{
    public static void MapWatchingHearings(this WebApplication app) => app.MapGet("/hearings/{id}/watch/events", Watch);

    private static Task Watch(HttpContext http, string id, HearingBackgrounds backgrounds, Broadcasts broadcasts, IGrainFactory grains)
    {
        var (caller, hearing) = (http.User.Caller(), new HearingId(id));
        return broadcasts.Serve<HearingView, HearingEvent, HearingAudience>(http, new HearingShow(hearing, backgrounds),
            async () => hearing.IsReal && await Presence.PersonOf(grains, caller) is { } person ? new(person) : null);
    }
}
