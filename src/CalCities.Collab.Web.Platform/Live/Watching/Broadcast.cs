using System.Threading.Channels;
using CalCities.Collab.Live.SharedViews;

namespace CalCities.Collab.Live.Watching;

/// <summary>One show on this host, whatever its view.</summary>
internal abstract class Broadcast : ISubscriber
{
    private readonly Channel<bool> wake =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    /// <summary>Guarded by <see cref="Broadcasts"/>.</summary>
    public HashSet<SpectatorConnection> Watchers { get; } = [];

    public abstract StreamId Stream { get; }

    public void Changed() => wake.Writer.TryWrite(true);

    /// <summary>Runs until <paramref name="watchers"/> fills its list with nobody.</summary>
    public abstract Task Run(Action<List<SpectatorConnection>> watchers, IServiceProvider services);

    protected ValueTask<bool> NextChange() => wake.Reader.ReadAsync();
}

/// <summary>Renders a show once for each audience that is watching, and writes the same bytes to all of them.</summary>
internal sealed class Broadcast<TView, TEvent, TAudience>(ISpectatorView<TView, TAudience> spectatorView, LiveTopics topics, Outage outage)
    : Broadcast
    where TView : class, IView<TView, TEvent>
    where TAudience : struct
{
    /// <summary>Heartbeats, slow readers and parts that follow the clock are looked after this often.</summary>
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    /// <summary>Resting after each round, and longer for a larger crowd, leaves the processors to the ballots.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(25), RestForEachPage = TimeSpan.FromMicroseconds(8);

    private Dictionary<TAudience, Frame> frames = [];

    public override StreamId Stream => spectatorView.Stream;

    public override async Task Run(Action<List<SpectatorConnection>> watchers, IServiceProvider services)
    {
        var (shared, renderer) = (topics.Join<TView, TEvent>(Stream, this), new PartRenderer(services));
        try
        {
            await using var ticking = topics.Clock.CreateTimer(_ => Changed(), null, Tick, Tick);
            shared.NotifyAtOnce(this);
            await shared.Ready;
            List<SpectatorConnection> watching = [];
            for (watchers(watching); watching.Count > 0; watchers(watching))
            {
                var hasNewcomer = watching.Exists(watcher => watcher.IsNew);
                var (view, isBehind) = (shared.Now.View, shared.State != LiveState.Live || outage.IsOn);
                spectatorView.Attended(watching.Select(watcher => watcher.Who), hasNewcomer, view, topics.Clock.GetUtcNow());
                var sent = await SendToAll(watching, view, isBehind, renderer);
                await Task.Delay(Rest + (sent * RestForEachPage), topics.Clock);
                await NextChange();
            }
        }
        finally
        {
            shared.Leave(this);
        }
    }

    private async Task<int> SendToAll(List<SpectatorConnection> watching, TView view, bool isBehind, PartRenderer renderer)
    {
        var (clock, before, sent) = (topics.Clock, frames, 0);
        var (now, timestamp) = (clock.GetUtcNow(), clock.GetTimestamp());
        frames = [];
        renderer.NextRound();
        foreach (var watcher in watching)
        {
            var who = watcher.Who;
            if (spectatorView.AudienceOf(who, view) is not { } audience)
            {
                watcher.End(Broadcasts.Reload);
                continue;
            }

            if (!frames.TryGetValue(audience, out var frame))
            {
                var fresh = await renderer.FrameOf(await spectatorView.PartsFor(audience, view, now));
                frames[audience] = frame = before.GetValueOrDefault(audience) is { } last && last.LooksLike(fresh) ? last : fresh;
            }

            if (watcher.IsBusy)
                continue;
            if (watcher.Show(frame, isBehind, clock, timestamp))
                sent++;
            if (spectatorView.OwnPart(who, view, now) is not { } part || part.Shows.Equals(watcher.OwnShows))
                continue;
            watcher.OwnShows = part.Shows;
            var html = await renderer.Render(part);
            watcher.Send(new(IsWhole: false, new Dictionary<string, string?>(StringComparer.Ordinal) { [part.Id] = html }));
        }

        return sent;
    }
}
