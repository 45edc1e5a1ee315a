using System.Runtime.InteropServices;

namespace CalCities.Collab.Live.SharedViews;

/// <summary>
/// One stream, folded once for all pages of this host. The stream's grain sends the events of each commit. Events may get lost or come
/// twice, so only the next version is folded, and a gap is read from the log.
/// </summary>
internal sealed class SharedStream<TView, TEvent> : SharedView, IFollower<TEvent>
    where TView : class, IView<TView, TEvent>
{
    /// <summary>At least this many events stay in memory for API clients. An assembly's ballots come in by the hundred.</summary>
    public const int TailLength = 1_024;

    private readonly StreamId stream;
    private readonly IStreamGrain<TEvent> grain;

    /// <summary>The tail has the latest events that were folded, in order and without gaps.</summary>
    private readonly List<Recorded<TEvent>> tail = [];

    private ImmutableArray<ISubscriber> unthrottledSubscribers = [];

    /// <summary>The grain calls this object through this Orleans reference.</summary>
    private IFollower<TEvent>? followerReference;

    /// <summary>The highest version that is known to be committed. The view may not have reached this version yet.</summary>
    private long committedVersion;

    public SharedStream(LiveTopics topics, StreamId stream) : base(topics, stream)
    {
        this.stream = stream;
        grain = Source.Stream<TEvent>(stream);
        Now = new StreamSnapshot<TView, TEvent>(TView.Blank(stream), Version: 0, ChangedAt: null);
        Presence = new PresenceList(Clock, MaxPresent, SendSignals, CountSubscribers, NotifySubscribers);

        void SendSignals(ImmutableArray<PresenceSignal> signals) => _ = Signal(signals);
        int CountSubscribers() => SubscriberCount;
    }

    public static int MaxPresent => TView.MaxPresent;

    /// <summary>The latest view that was folded, with its version.</summary>
    public StreamSnapshot<TView, TEvent> Now { get; private set; }

    /// <summary>Who has this stream open, and who is writing.</summary>
    public PresenceList Presence { get; }

    protected override bool IsWorthKeeping => Now.Version > 0 && State is (LiveState.Live or LiveState.Behind);

    private bool NeedsToCatchUp
    {
        get
        {
            var lacksEvents = Now.Version < Volatile.Read(ref committedVersion);
            return lacksEvents && State != LiveState.Broken && !Stopping.IsCancellationRequested;
        }
    }

    /// <summary>The grain calls this after each commit. If a gap remains, it wakes the loop that calls <see cref="Update"/>.</summary>
    Task IFollower<TEvent>.Advanced(StreamId source, ImmutableArray<Recorded<TEvent>> events)
    {
        if (source == stream && !events.IsDefault)
            FoldAndNotify(events);
        if (NeedsToCatchUp)
            Wake();
        return Task.CompletedTask;
    }

    Task IFollower<TEvent>.Signalled(StreamId source, ImmutableArray<PresenceSignal> signals)
    {
        if (source != stream)
            return Task.CompletedTask;
        foreach (var signal in signals)
            Presence.Receive(signal);
        return Task.CompletedTask;
    }

    /// <summary>The stream's grain was deactivated and has forgotten its followers, so this subscribes again.</summary>
    Task IFollower<TEvent>.Left(StreamId source)
    {
        Renew();
        return Task.CompletedTask;
    }

    /// <summary>Waits until the stream is folded up to a committed version; false if that takes too long or can't happen.</summary>
    public Task<bool> Reach(long version, TimeSpan atMost, CancellationToken cancel)
    {
        NoteCommitted(version);
        if (NeedsToCatchUp)
            Wake();
        return WaitUntil(() => Now.Version >= version, atMost, cancel);
    }

    /// <summary>The events after a version, up to the one that is folded here. No reader's rights are applied yet.</summary>
    public async ValueTask<ImmutableArray<Recorded<TEvent>>> EventsAfter(long after)
    {
        lock (Gate)
        {
            if (after >= Now.Version)
                return [];

            var firstWanted = after + 1;
            var firstInTail = tail[0].Version;
            if (firstWanted >= firstInTail)
            {
                var start = (int)(firstWanted - firstInTail);
                return [.. CollectionsMarshal.AsSpan(tail)[start..]];
            }
        }

        var page = await grain.ReadAfter(after);
        return [.. page.Events.TakeWhile(recorded => recorded.Version <= Now.Version)];
    }

    /// <summary>Exempts a subscriber from throttling. This is meant for subscribers that don't render when notified.</summary>
    public void NotifyAtOnce(ISubscriber subscriber) =>
        ImmutableInterlocked.Update(ref unthrottledSubscribers, all => all.Add(subscriber));

    public override void Leave(ISubscriber subscriber)
    {
        ImmutableInterlocked.Update(ref unthrottledSubscribers, all => all.Remove(subscriber));
        base.Leave(subscriber);
    }

    /// <summary>Sends who is here or is writing to the grain, which passes it to every host.</summary>
    public async Task Signal(ImmutableArray<PresenceSignal> signals)
    {
        try
        {
            await grain.Signal(signals);
        }
        catch (Exception failure) // A lost signal does no harm, because signals are repeated every few seconds.
        {
            Logger.LogDebug(failure, "A signal to {Stream} was lost.", stream);
        }
    }

    protected override async Task Update(bool renew)
    {
        if (renew)
        {
            followerReference ??= Source.Reference<IFollower<TEvent>>(this);
            var version = await grain.Follow(followerReference);
            NoteCommitted(version);
        }

        while (NeedsToCatchUp)
        {
            var page = await grain.ReadAfter(Now.Version);
            NoteCommitted(page.Committed);
            FoldAndNotify(page.Events);
            if (page.Events.IsEmpty && NeedsToCatchUp)
                throw new InvalidOperationException($"{stream} ends at version {Now.Version}, before one that was committed.");
        }
    }

    protected override Task End()
    {
        Presence.Dispose();
        return Unfollow(followerReference, grain.Unfollow);
    }

    private void NoteCommitted(long version)
    {
        lock (Gate)
            committedVersion = Math.Max(committedVersion, version);
    }

    private void FoldAndNotify(ImmutableArray<Recorded<TEvent>> events)
    {
        lock (Gate)
        {
            var folded = Now;
            foreach (var recorded in events)
                folded = FoldIfNext(folded, recorded);
            if (ReferenceEquals(folded, Now))
                return;

            // The snapshot is replaced only once, because readers take no lock and must not see half of a commit.
            Now = folded;
        }

        foreach (var subscriber in unthrottledSubscribers)
            subscriber.Changed();
        NotifySubscribers();
    }

    private StreamSnapshot<TView, TEvent> FoldIfNext(StreamSnapshot<TView, TEvent> before, Recorded<TEvent> recorded)
    {
        var nextVersion = before.Version + 1;
        var followsGap = recorded.Version > nextVersion;
        if (followsGap)
        {
            NoteCommitted(recorded.Version);
            return before;
        }

        var isAlreadyFolded = recorded.Version < nextVersion;
        if (isAlreadyFolded || State == LiveState.Broken)
            return before;

        try
        {
            var view = TView.Fold(before.View, recorded);
            AddToTail(recorded);
            if (recorded.Actor.Member is { } author)
                Presence.StopWriting(author);
            return new StreamSnapshot<TView, TEvent>(view, recorded.Version, recorded.Time);
        }
        catch (Exception failure) // An event is never skipped. Pages stay at the last good version, and show an error.
        {
            Logger.LogError(failure, "{Stream} can't be shown from version {Version}.", stream, recorded.Version);

            // Nothing more will be folded, so the events of this commit that came before the failure are published now.
            Now = before;
            SetState(LiveState.Broken);

            // The background loop ends when it finds the stream broken.
            Wake();
            return before;
        }
    }

    /// <summary>The tail is trimmed by half at a time, because removing from a list's start moves all other events.</summary>
    private void AddToTail(Recorded<TEvent> recorded)
    {
        tail.Add(recorded);
        if (tail.Count >= 2 * TailLength)
            tail.RemoveRange(0, TailLength);
    }
}
