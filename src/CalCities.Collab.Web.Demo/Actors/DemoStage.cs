using System.Globalization;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Demo.Actors;

/// <summary>Plays cues at a person's pace. Only <see cref="DemoActors"/> calls it, one call at a time.</summary>
internal sealed class DemoStage(
    DemoPlayer player, DemoAudience audience, LiveTopics topics, IGrainFactory grains, ILogger<DemoStage> logger)
{
    /// <summary>After a refusal, such as when a visitor has taken an actor's seat away.</summary>
    private const int RestWhenRefused = 30;

    private readonly Dictionary<StreamId, DateTimeOffset> restsUntil = [];

    public bool IsResting(StreamId stream, DemoMoment moment) => restsUntil.GetValueOrDefault(stream) > moment.Now;

    /// <summary>A stream as staff see it; null where there is none.</summary>
    public async Task<Seen<TView>> Read<TVisibility, TView, TEvent>(IViewedId<TVisibility, TView, TEvent> id, CancellationToken cancel)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        await topics.Read(id, await Presence.ProfileOf(grains, Cast.Staff) is { } staff ? new(Cast.Staff, staff) : null, cancel);

    /// <summary>The ids come from the version that the cue answers, so two hosts that play the same cue record it once.</summary>
    public async Task<bool> Play(DemoCue cue, StreamId stream, long version, string page, DemoMoment moment, CancellationToken cancel)
    {
        var acts = cue.Acts.Select((act, place) => new DemoAct(moment.Now, act.By, stream, act.Command)
        {
            Id = new(string.Create(CultureInfo.InvariantCulture, $"live-{version}-{place}")),
        });
        if (!await Play(acts, stream, moment, cancel))
            return false;
        restsUntil[stream] = moment.Now.AddSeconds(cue.Rest);
        if (cue.News.Length > 0)
            audience.Tell(new(cue.News, page));
        return true;
    }

    /// <summary>False if any was refused.</summary>
    public async Task<bool> Play(IEnumerable<DemoAct> acts, StreamId stream, DemoMoment moment, CancellationToken cancel)
    {
        if (await player.Play(acts, cancel) is not [var refusal, ..])
            return true;
        logger.LogInformation("An actor of the demonstration waits: {Refusal}", refusal);
        restsUntil[stream] = moment.Now.AddSeconds(RestWhenRefused);
        return false;
    }

    public Task<Legislators.Legislature?> MadeUpLegislature() => player.MadeUpLegislature();
}
