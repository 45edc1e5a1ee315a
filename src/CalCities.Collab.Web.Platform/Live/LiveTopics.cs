using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Live.Subscriptions;

namespace CalCities.Collab.Live;

/// <summary>
/// This host's shared views, and the way to subscribe to one. A page subscribes through <see cref="LiveComponent"/>. To read a view once,
/// call <see cref="Read"/>.
/// </summary>
public sealed class LiveTopics
{
    /// <summary>Views kept warm without a page: at some 100 KB each, 200 MB at most.</summary>
    internal const int MaxResting = 2_000;

    private static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<object, SharedView> views = new();
    private readonly List<SharedView> idle = [];

    /// <summary>One for all views: each member's profile is one, and thousands of timers cost more than what they start.</summary>
    private readonly ITimer renewal;

    internal LiveTopics(ILiveSource source, TimeProvider clock, ILogger<LiveTopics> logger)
    {
        (Source, Clock, Logger) = (source, clock, logger);
        renewal = clock.CreateTimer(_ => FollowAgain(), null, SharedView.RenewEvery, SharedView.RenewEvery);
    }

    internal ILiveSource Source { get; }
    public TimeProvider Clock { get; }
    public ILogger Logger { get; }

    /// <summary>How many views this host follows now.</summary>
    internal int Count => views.Count;

    /// <summary>Subscribes a member to a stream, and returns when there is something to show.</summary>
    /// <param name="dispatch">Called for each change, one at a time. It runs the given refresh on the page's thread, then renders.</param>
    /// <param name="announcePresence">Shows the member to others as here, as long as they may see the stream.</param>
    public async Task<Watch<TView>> Watch<TVisibility, TView, TEvent>(
        IViewedId<TVisibility, TView, TEvent> id, MemberId member, Func<Action, Task> dispatch, bool announcePresence = false,
        CancellationToken cancel = default)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        await Open(id, member, dispatch, announcePresence, cancel);

    /// <summary>
    /// Subscribes a member to a list ("threads-of-bill/202520260AB831"). Pages that give the same topic and name share one result, so the
    /// name must hold every argument of the query. <paramref name="visibility"/> is pure, and returns what a viewer may see of the result.
    /// </summary>
    public async Task<IndexWatch<T>> WatchIndex<T>(
        string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> visibility, MemberId member,
        Func<Action, Task> dispatch, CancellationToken cancel = default)
        where T : class
    {
        var watch = new IndexWatch<T>(this, topic, name, query, visibility, member, dispatch);
        await watch.Start(cancel);
        return watch;
    }

    /// <summary>Follows everything again now: hosts have come or gone, and with them the grains that knew of us.</summary>
    public void FollowAgain()
    {
        foreach (var view in views.Values)
            view.Renew();
    }

    /// <summary>Stops following everything, so that grains on other hosts don't call this one any more.</summary>
    internal async Task Stop()
    {
        await renewal.DisposeAsync();
        var ended = Task.WhenAll(views.Values.Select(view => view.Stop()));
        await Task.WhenAny(ended, Task.Delay(StopWithin, Clock));
    }

    public async Task<StreamWatch<TVisibility, TView, TEvent>> Open<TVisibility, TView, TEvent>(
        IViewedId<TVisibility, TView, TEvent> id, MemberId member, Func<Action, Task> dispatch, bool announcePresence,
        CancellationToken cancel)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent>
    {
        var watch = new StreamWatch<TVisibility, TView, TEvent>(this, id.Stream, member, dispatch, announcePresence);
        await watch.Start(cancel);
        return watch;
    }

    internal SharedStream<TView, TEvent> Join<TView, TEvent>(StreamId stream, ISubscriber subscriber)
        where TView : class, IView<TView, TEvent> =>
        Join(stream, () => new SharedStream<TView, TEvent>(this, stream), subscriber);

    [SuppressMessage("Reliability", "CA2000", Justification = "A view ends itself when nobody watches it.")]
    internal TShared Join<TShared>(object key, Func<TShared> make, ISubscriber subscriber) where TShared : SharedView
    {
        for (; ; )
        {
            var view = (TShared)views.GetOrAdd(key, static (_, make) => make(), make);
            if (view.TryJoin(subscriber))
                return view;
            Forget(key, view);
        }
    }

    internal void Forget(object key, SharedView view) => views.TryRemove(new KeyValuePair<object, SharedView>(key, view));

    /// <summary>Notes a view that stays without pages. If that makes too many, returns the oldest, for the caller to drop.</summary>
    internal SharedView? AddIdle(SharedView view)
    {
        lock (idle)
        {
            idle.Add(view);
            if (idle.Count <= MaxResting)
                return null;
            var oldest = idle[0];
            idle.RemoveAt(0);
            return oldest;
        }
    }

    internal void RemoveIdle(SharedView view)
    {
        lock (idle)
            idle.Remove(view);
    }

    private static readonly TimeSpan ReadWithin = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Reads a stream's view once, with every command that was acknowledged before this call, on whichever host. A null viewer (signed out
    /// or suspended) sees nothing.
    /// </summary>
    /// <exception cref="TimeoutException">The stream can't be read now.</exception>
    public async Task<Seen<TView>> Read<TVisibility, TView, TEvent>(
        IViewedId<TVisibility, TView, TEvent> id, Viewer? viewer, CancellationToken cancel = default)
        where TVisibility : IVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent>
    {
        if (viewer is null || await Current<TView, TEvent>(id.Stream, cancel) is not { } now)
            return default;

        // The hub itself reads as "any member", to sign results and to write the minutes that a caucus has published.
        if (viewer.Member != MemberId.AnyMember && TVisibility.RestrictingGroup(viewer, id.Stream, now.View) is { } group
            && !SeatRights.MayReadRecords(viewer.Profile, group, await SharedPrivacy.Read(this, group, cancel)))
            return default;
        return now.SeenBy<TVisibility>(viewer);
    }

    /// <summary>The same for a reader who need not be a member; null is the public. Without such a stream the view is blank.</summary>
    /// <exception cref="TimeoutException">The stream can't be read now.</exception>
    public async Task<TView> ReadAs<TVisibility, TView, TEvent>(
        IViewedId<TVisibility, TView, TEvent> id, Actor? who, CancellationToken cancel = default)
        where TVisibility : IActorVisibility<TView, TEvent>
        where TView : class, IView<TView, TEvent> =>
        TVisibility.For(who, (await Current<TView, TEvent>(id.Stream, cancel))?.View ?? TView.Blank(id.Stream));

    /// <summary>
    /// Brings this host's view of a stream, if it has one, up to every acknowledged command, since a hint can be late or lost. Where the
    /// stream can't be read, the view stays as it is.
    /// </summary>
    internal async Task CatchUp<TView, TEvent>(StreamId stream, CancellationToken cancel) where TView : class, IView<TView, TEvent>
    {
        if (!views.ContainsKey(stream))
            return;
        try
        {
            await Current<TView, TEvent>(stream, cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            Logger.LogWarning(failure, "The latest version of {Stream} can't be read.", stream);
        }
    }

    /// <summary>
    /// The view that this host's pages share, once it has reached the version that the stream's grain has committed. Null for a stream
    /// without events, so a made-up address leaves nothing to follow.
    /// </summary>
    internal async Task<StreamSnapshot<TView, TEvent>?> Current<TView, TEvent>(StreamId stream, CancellationToken cancel)
        where TView : class, IView<TView, TEvent>
    {
        if (!stream.IsWellFormed())
            return null;
        var committed = await Source.Stream<TEvent>(stream).CommittedVersion().WaitAsync(cancel);
        if (committed == 0)
            return null;

        var reader = new OneTimeReader();
        var shared = Join<TView, TEvent>(stream, reader);
        try
        {
            if (!await shared.Reach(committed, ReadWithin, cancel))
            {
                throw shared.State == LiveState.Broken
                    ? new InvalidOperationException($"{stream} has an event that this version of the program can't show.")
                    : new TimeoutException($"{stream} can't be read now.");
            }

            // A view that is left while it still counts as loading is dropped, and the next reader would fold it again.
            await shared.Ready.WaitAsync(ReadWithin, Clock, cancel);
            return shared.Now;
        }
        finally
        {
            shared.Leave(reader);
        }
    }
}

/// <summary>A stream as one viewer may see it.</summary>
/// <param name="View">Null when there is no such stream, or none that the viewer may know of.</param>
/// <param name="Version">Of the last event that the view shows anything of; 0 without a view.</param>
/// <param name="ChangedAt">When that event was recorded; null without a view, and while later events are hidden from the viewer.</param>
public readonly record struct Seen<TView>(TView? View, long Version, DateTimeOffset? ChangedAt) where TView : class;

/// <summary>Holds a shared view while it is read once.</summary>
internal sealed class OneTimeReader : ISubscriber
{
    public void Changed()
    {
    }
}
