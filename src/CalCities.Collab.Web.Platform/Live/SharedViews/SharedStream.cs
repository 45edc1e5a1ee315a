using System.Runtime.InteropServices;

namespace CalCities.Collab.Live.SharedViews;

/// <summary>A stream's unfiltered view at one version, and when its last event was recorded.</summary>
internal sealed record StreamSnapshot<TView, TEvent>(TView View, long Version, DateTimeOffset? ChangedAt)
    where TView : class, IView<TView, TEvent>
{
    /// <summary>A stream without events looks just like one that the viewer may not see.</summary>
    public Seen<TView> SeenBy<TVisibility>(Viewer viewer) where TVisibility : IVisibility<TView, TEvent>
    {
        if (Version == 0 || TVisibility.For(viewer, View) is not { } visible)
            return default;
        var version = TVisibility.PageVersion(viewer, View, Version);
        return new(visible, version, version == Version ? ChangedAt : null);
    }
}

/// <summary>
/// One stream, folded once for all pages of this host. Its grain sends the events of each commit. Those may get lost or come twice, so only
/// the next version is folded, and a gap is read from the log.
/// </summary>
internal sealed class SharedStream<TView, TEvent> : SharedView, IFollower<TEvent>
    where TView : class, IView<TView, TEvent>
{
    /// <summary>At least so many events stay in memory for API clients. An assembly's ballots come in by the hundred.</summary>
    public const int TailLength = 1_024;

    private readonly StreamId stream;
    private readonly IStreamGrain<TEvent> grain;
    private readonly List<Recorded<TEvent>> tail = [];
    private ImmutableArray<ISubscriber> unthrottled = [];
    private IFollower<TEvent>? reference;

    /// <summary>The highest version that is known to be committed.</summary>
    private long committed;

    public SharedStream(LiveTopics topics, StreamId stream) : base(topics, stream)
    {
        (this.stream, grain) = (stream, Source.Stream<TEvent>(stream));
        Now = new(TView.Blank(stream), 0, null);
        Presence = new(Clock, MaxPresent, signals => _ = Signal(signals), () => SubscriberCount, NotifySubscribers);
    }

    public static int MaxPresent => TView.MaxPresent;

    public StreamSnapshot<TView, TEvent> Now { get; private set; }

    public PresenceList Presence { get; }

    protected override bool IsWorthKeeping => Now.Version > 0 && State is LiveState.Live or LiveState.Behind;

    private bool IsBehind => Now.Version < Volatile.Read(ref committed) && State != LiveState.Broken && !Stopping.IsCancellationRequested;

    Task IFollower<TEvent>.Advanced(StreamId told, ImmutableArray<Recorded<TEvent>> events)
    {
        if (told == stream && !events.IsDefault)
            Fold(events);
        if (IsBehind)
            Wake();
        return Task.CompletedTask;
    }

    Task IFollower<TEvent>.Signalled(StreamId told, ImmutableArray<PresenceSignal> signals)
    {
        foreach (var signal in told == stream ? signals : [])
            Presence.Receive(signal);
        return Task.CompletedTask;
    }

    Task IFollower<TEvent>.Left(StreamId told)
    {
        Renew();
        return Task.CompletedTask;
    }

    /// <summary>Waits until the stream is folded up to a committed version; false if that takes too long or can't happen.</summary>
    public Task<bool> Reach(long version, TimeSpan atMost, CancellationToken cancel)
    {
        NoteCommitted(version);
        if (IsBehind)
            Wake();
        return WaitUntil(() => Now.Version >= version, atMost, cancel);
    }

    /// <summary>The unfiltered events after a version, up to the one that is folded here.</summary>
    public async ValueTask<ImmutableArray<Recorded<TEvent>>> EventsAfter(long after)
    {
        lock (Gate)
        {
            if (after >= Now.Version)
                return [];
            if (tail[0].Version <= after + 1)
                return [.. CollectionsMarshal.AsSpan(tail)[(int)(after + 1 - tail[0].Version)..]];
        }

        return [.. (await grain.ReadAfter(after)).Events.TakeWhile(recorded => recorded.Version <= Now.Version)];
    }

    /// <summary>For a subscriber that renders nothing when it is notified, and so need not wait for the pages' turn.</summary>
    public void NotifyAtOnce(ISubscriber subscriber) => ImmutableInterlocked.Update(ref unthrottled, all => all.Add(subscriber));

    public override void Leave(ISubscriber subscriber)
    {
        ImmutableInterlocked.Update(ref unthrottled, all => all.Remove(subscriber));
        base.Leave(subscriber);
    }

    /// <summary>Sends who is here or is writing to the grain, which passes it to every host.</summary>
    public async Task Signal(ImmutableArray<PresenceSignal> signals)
    {
        try
        {
            await grain.Signal(signals);
        }
        catch (Exception failure) // Signals are repeated every few seconds.
        {
            Logger.LogDebug(failure, "A signal to {Stream} was lost.", stream);
        }
    }

    protected override async Task Update(bool renew)
    {
        if (renew)
            NoteCommitted(await grain.Follow(reference ??= Source.Reference<IFollower<TEvent>>(this)));
        while (IsBehind)
        {
            var page = await grain.ReadAfter(Now.Version);
            NoteCommitted(page.Committed);
            Fold(page.Events);
            if (page.Events.IsEmpty && IsBehind)
                throw new InvalidOperationException($"{stream} ends at version {Now.Version}, before one that was committed.");
        }
    }

    protected override Task End()
    {
        Presence.Dispose();
        return Unfollow(reference, grain.Unfollow);
    }

    private void NoteCommitted(long version)
    {
        lock (Gate)
            committed = Math.Max(committed, version);
    }

    private void Fold(ImmutableArray<Recorded<TEvent>> events)
    {
        lock (Gate)
        {
            // Readers take no lock, and must not see half of a commit.
            var folded = events.Aggregate(Now, FoldIfNext);
            if (ReferenceEquals(folded, Now))
                return;
            Now = folded;
        }

        foreach (var subscriber in unthrottled)
            subscriber.Changed();
        NotifySubscribers();
    }

    private StreamSnapshot<TView, TEvent> FoldIfNext(StreamSnapshot<TView, TEvent> before, Recorded<TEvent> recorded)
    {
        if (recorded.Version > before.Version + 1)
            NoteCommitted(recorded.Version);
        if (recorded.Version != before.Version + 1 || State == LiveState.Broken)
            return before;
        try
        {
            var view = TView.Fold(before.View, recorded);
            tail.Add(recorded);
            if (tail.Count >= 2 * TailLength)
                tail.RemoveRange(0, TailLength);
            if (recorded.Actor.Member is { } author)
                Presence.StopWriting(author);
            return new(view, recorded.Version, recorded.Time);
        }
        catch (Exception failure) // An event is never skipped: the pages end before it, and say so.
        {
            Logger.LogError(failure, "{Stream} can't be shown from version {Version}.", stream, recorded.Version);
            Now = before;
            SetState(LiveState.Broken);
            Wake();
            return before;
        }
    }
}
