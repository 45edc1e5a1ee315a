using CalCities.Collab.Live.Watching;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>A hearing as it is broadcast. The file comes in pieces, so that a report on a suspense day sends a few rows.</summary>
internal sealed record HearingSpectatorView(HearingId Hearing, HearingBackgrounds Backgrounds)
    : ISpectatorView<HearingView, HearingAudience>
{
    private const int RowsInAPart = 25;

    private static readonly Memo<HearingBackground, OwnVotes> Own = new(capacity: 1);

    public StreamId Stream => Hearing.Stream;

    public static OwnVotes OwnVotesOf(HearingId id, HearingView view, HearingBackground background, DateTimeOffset now) =>
        Own.Get(view, background, _ =>
        {
            var watched = WatchedHearing.Of(view, background, now);
            return new(id, view, background, watched.IsLive, watched.Featured?.Heard.Bill) { Today = California.Day(now) };
        });

    /// <summary>A member's vote changes only "now", which is small.</summary>
    public static IEnumerable<Part> PartsOf(
        HearingId id, HearingAudience audience, HearingView view, HearingBackground background, DateTimeOffset now)
    {
        var watched = WatchedHearing.Of(view, background, now);
        var (featured, source) = (watched.Featured?.Heard, HearingSource.Of(id, view, watched, now));
        var toConfirm = audience == HearingAudience.Staff ? view.Unconfirmed().Count() : 0;
        var seats = ShownRoll.SeatsOf(featured, id, background).ToImmutableArray();
        yield return Part.Of<HearingSittingPart>("sitting", (view, watched.IsLive, toConfirm),
            (nameof(HearingSittingPart.Id), id), (nameof(HearingSittingPart.View), view), (nameof(HearingSittingPart.Watched), watched),
            (nameof(HearingSittingPart.ToConfirm), toConfirm));
        yield return Part.Of<HearingSourcePart>("source", source, (nameof(HearingSourcePart.Source), source));
        yield return Part.Of<HearingNowPart>("now", (view, background, watched.IsLive),
            (nameof(HearingNowPart.Watched), watched), (nameof(HearingNowPart.Members), background.Members),
            (nameof(HearingNowPart.Seats), seats));
        yield return Part.Of<HearingNextPart>("next", (id, watched.Next), (nameof(HearingNextPart.Next), watched.Next));
        var reported = featured is { Reports.IsEmpty: false } or { HasOfficialResult: true } ? featured : null;
        yield return Part.Of<HearingLogPart>("log", (id, reported), (nameof(HearingLogPart.Heard), reported));
        foreach (var rows in watched.Bills.Chunk(RowsInAPart))
        {
            var shows = new Design.Block<BillInFile>(0, [.. rows]);
            yield return Part.Of<HearingFilePart>($"file-{rows[0].FileNumber}", shows, (nameof(HearingFilePart.Rows), rows));
        }
    }

    public HearingAudience? AudienceOf(Actor? who, HearingView view) => HearingVisibility.AudienceOf(who);

    public async ValueTask<IEnumerable<Part>> PartsFor(HearingAudience audience, HearingView view, DateTimeOffset now) =>
        PartsOf(Hearing, audience, view, await Backgrounds.Of(Hearing, view, now), now);

    public Part? OwnPart(Actor? who, HearingView view, DateTimeOffset now) =>
        who is Actor.Person person && Backgrounds.Of(Hearing, view, now) is { IsCompletedSuccessfully: true, Result: var background }
            ? OwnVotesOf(Hearing, view, background, now).PartFor(person.Profile)
            : null;
}

internal static class WatchingHearings
{
    public static void MapWatchingHearings(this WebApplication app) => app.MapGet("/hearings/{id}/watch/events", Watch);

    private static Task Watch(HttpContext http, string id, HearingBackgrounds backgrounds, Broadcasts broadcasts, IGrainFactory grains)
    {
        var (caller, hearing) = (http.User.Caller(), new HearingId(id));
        return broadcasts.Serve<HearingView, HearingEvent, HearingAudience>(http, new HearingSpectatorView(hearing, backgrounds),
            async () => hearing.IsWellFormed && await Presence.PersonOf(grains, caller) is { } person ? new(person) : null);
    }
}
