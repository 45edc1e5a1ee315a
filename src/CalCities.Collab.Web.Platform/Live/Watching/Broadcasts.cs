using CalCities.Collab.Sessions;

namespace CalCities.Collab.Live.Watching;

/// <summary>
/// Keeps pages without a circuit up to date, by server-sent events that watch.js patches in. An endpoint calls <see cref="Serve"/>
/// with its <see cref="ISpectatorView{TView, TAudience}"/>, and the page ends with a <see cref="WatchStream"/>.
/// </summary>
public sealed class Broadcasts(
    LiveTopics topics, Presence presence, OpenStreams streams, Outage outage, IServiceScopeFactory scopes, IHostApplicationLifetime host,
    ILogger<Broadcasts> logger)
{
    /// <summary>The last event of a stream: the page loads itself again, or connects again, or says that too many are open.</summary>
    public const string Reload = "reload", Again = "again", Full = "full";

    private readonly Dictionary<object, Broadcast> open = [];

    /// <summary>The members who are watching on this host.</summary>
    public ImmutableArray<(MemberId Member, StreamId Stream)> Members()
    {
        lock (open)
        {
            return
            [
                .. from broadcast in open.Values
                   from person in broadcast.Watchers.Select(watcher => watcher.Who).OfType<Actor.Person>()
                   select (person.Member, broadcast.Stream),
            ];
        }
    }

    /// <param name="admit">Asked now, and again by <see cref="Presence"/> for as long as the page is open. Null ends the stream.</param>
    public async Task Serve<TView, TEvent,
        TAudience>(HttpContext http, ISpectatorView<TView, TAudience> spectatorView, Func<Task<Admitted?>> admit)
        where TView : class, IView<TView, TEvent>
        where TAudience : struct
    {
        var admitted = await admit();
        var response = http.Response;
        (response.ContentType, response.Headers["X-Accel-Buffering"]) = ("text/event-stream", "no");
        using var place = admitted is null ? null : streams.TryOpen(NameOf(admitted.Who), http.Connection.RemoteIpAddress);
        if (admitted is null || place is null)
        {
            await Say(response, admitted is null ? Reload : Full);
            return;
        }

        await Say(response, "time", FormattableString.Invariant($"{topics.Clock.GetUtcNow():O}"));
        var watcher = new SpectatorConnection(response.BodyWriter, admitted.Who);
        using var asking = presence.Watch(watcher, AdmitAgain, () => watcher.End(Reload));
        await using var leaving = http.RequestAborted.Register(() => watcher.End(Again));
        await using var stopping = host.ApplicationStopping.Register(() => watcher.End(Again));
        var broadcast = Join(spectatorView, () => new Broadcast<TView, TEvent, TAudience>(spectatorView, topics, outage), watcher);
        var lastEvent = await watcher.Ended.WaitAsync(CancellationToken.None);
        lock (open)
            broadcast.Watchers.Remove(watcher);
        if (watcher.IsBusy)
            http.Abort();
        else
            await Say(response, lastEvent);

        async Task<bool> AdmitAgain()
        {
            if (await admit() is not { } still)
                return false;
            watcher.Who = still.Who;
            return true;
        }
    }

    private static string? NameOf(Actor? who) => (who as Actor.Person)?.Member.Value ?? (who as Actor.Guest)?.Id;

    private static Task Say(HttpResponse response, string name, string data = "") =>
        response.WriteAsync($"event: {name}\ndata:{data}\n\n", CancellationToken.None);

    private Broadcast Join(object show, Func<Broadcast> start, SpectatorConnection watcher)
    {
        lock (open)
        {
            if (!open.TryGetValue(show, out var broadcast))
            {
                var started = open[show] = broadcast = start();
                using (ExecutionContext.SuppressFlow())
                    _ = Task.Run(() => Run(show, started), CancellationToken.None);
            }

            broadcast.Watchers.Add(watcher);
            broadcast.Changed();
            return broadcast;
        }
    }

    private async Task Run(object show, Broadcast broadcast)
    {
        try
        {
            // A renderer asks for scoped services.
            await using var scope = scopes.CreateAsyncScope();
            await broadcast.Run(ListWatchers, scope.ServiceProvider);
        }
        catch (Exception failure) // Its pages connect again, to a new broadcast.
        {
            logger.LogError(failure, "The broadcast of {Stream} stopped.", broadcast.Stream);
            lock (open)
            {
                if (open.GetValueOrDefault(show) == broadcast)
                    open.Remove(show);
                foreach (var watcher in broadcast.Watchers)
                    watcher.End(Again);
            }
        }

        void ListWatchers(List<SpectatorConnection> watching)
        {
            watching.Clear();
            lock (open)
            {
                watching.AddRange(broadcast.Watchers);
                if (watching.Count == 0)
                    open.Remove(show);
            }
        }
    }
}
