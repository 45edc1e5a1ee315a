using CalCities.Collab.Groups;
using CalCities.Collab.Live.SharedViews;

namespace CalCities.Collab.Live.Subscriptions;

/// <summary>One reader's subscription to a stream.</summary>
public abstract class Watch<TView> : Subscription where TView : class
{
    private protected Watch(LiveTopics topics, StreamId stream, MemberId member, Func<Action, Task> dispatch)
        : base(topics, member, dispatch) => Stream = stream;

    public StreamId Stream { get; }

    /// <summary>What the reader may see; null while it is loading, and if there is no such stream that they may know of.</summary>
    public TView? View { get; private protected set; }

    /// <summary>The version of the last event that <see cref="View"/> shows anything of; 0 without a view.</summary>
    public long Version { get; private protected set; }

    /// <summary>Who is here and who is writing, the reader too; empty without a view.</summary>
    public ImmutableArray<PresenceSignal> Presence { get; private protected set; } = [];

    /// <summary>Waits ten seconds at most until the view includes a command; false if it doesn't.</summary>
    public abstract Task<bool> CatchUp(Outcome.Recorded outcome, CancellationToken cancel = default);

    /// <summary>Tells the others that the reader is writing. Call it at every key: one call in two seconds is passed on.</summary>
    public abstract void Signal(string kind);
}

/// <summary>A <see cref="Watch{TView}"/> with the types that pages need not name.</summary>
public sealed class StreamWatch<TVisibility, TView, TEvent> : Watch<TView>
    where TVisibility : IVisibility<TView, TEvent>
    where TView : class, IView<TView, TEvent>
{
    private static readonly TimeSpan SignalEvery = TimeSpan.FromSeconds(2);

    private readonly SharedStream<TView, TEvent> shared;
    private readonly ReaderFilter<StreamSnapshot<TView, TEvent>, Seen<TView>> filter;
    private TView? unfiltered;

    /// <summary>Of the group that can keep this stream from the reader. Most readers never need it.</summary>
    private SharedPrivacy? privacy;

    /// <summary>What the page last rendered. After a CatchUp the values are ahead of it.</summary>
    private (Viewer? Viewer, LiveState State, long Version, ImmutableArray<PresenceSignal> Presence) rendered;

    private bool showsPresence, isConnected = true, isHere, isDisposed;
    private long? lastSignal;

    public StreamWatch(LiveTopics topics, StreamId stream, MemberId member, Func<Action, Task> dispatch, bool present)
        : base(topics, stream, member, dispatch)
    {
        showsPresence = present;
        filter = new(static (viewer, now) => now.SeenBy<TVisibility>(viewer), topics.Logger);
        shared = topics.Join<TView, TEvent>(stream, this);
    }

    /// <summary>The version up to which an API client may be told now that something happened.</summary>
    public long ApiVersionLimit
    {
        get
        {
            lock (Gate)
                return View is null ? 0 : Math.Min(Version, TVisibility.ApiVersionLimit(Viewer!, unfiltered!));
        }
    }

    private protected override SharedView Shared => shared;

    public void NotifyAtOnce() => shared.NotifyAtOnce(this);

    public override Task<bool> CatchUp(Outcome.Recorded outcome, CancellationToken cancel = default) => Reach(outcome.Version, cancel);

    /// <summary>Waits ten seconds at most until the view includes every command that was acknowledged before this call.</summary>
    public async Task<bool> CatchUp(CancellationToken cancel) =>
        await Reach(await Topics.Source.Stream<TEvent>(Stream).CommittedVersion().WaitAsync(cancel), cancel);

    /// <summary>Catches up in the same way, but returns false instead of throwing when the stream can't be read.</summary>
    public async Task<bool> TryCatchUp(CancellationToken cancel)
    {
        try
        {
            return await CatchUp(cancel);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            Topics.Logger.LogWarning(failure, "The latest version of {Stream} can't be read.", Stream);
            return false;
        }
    }

    public override void Signal(string kind)
    {
        if (View is null || (lastSignal is { } last && Topics.Clock.GetElapsedTime(last) < SignalEvery))
            return;
        lastSignal = Topics.Clock.GetTimestamp();
        _ = shared.Signal([new(Member, kind)]);
    }

    /// <summary>
    /// The next events after a version, up to <see cref="ApiVersionLimit"/>. One that is hidden from the reader comes as null.
    /// </summary>
    public async ValueTask<ImmutableArray<(long Version, Recorded<TEvent>? Event)>> EventsAfter(long after)
    {
        var events = await shared.EventsAfter(after);
        lock (Gate)
        {
            Refresh();
            var upTo = View is null ? 0 : TVisibility.ApiVersionLimit(Viewer!, unfiltered!);
            var visible = ImmutableArray.CreateBuilder<(long, Recorded<TEvent>?)>(events.Length);
            for (var i = 0; i < events.Length && events[i].Version <= upTo; i++)
                visible.Add((events[i].Version, TVisibility.For(Viewer!, unfiltered!, events[i])));
            return visible.DrainToImmutable();
        }
    }

    public override ValueTask DisposeAsync()
    {
        showsPresence = false;
        UpdatePresence();
        lock (Gate)
            isDisposed = true;
        privacy?.View.Leave(this);
        return base.DisposeAsync();
    }

    internal override Task ShowOwnCommand(StreamId to, Outcome.Recorded outcome, CancellationToken cancel) =>
        to == Stream ? CatchUp(outcome, cancel) : Task.CompletedTask;

    internal override void SetConnected(bool isConnected)
    {
        this.isConnected = isConnected;
        UpdatePresence();
    }

    /// <summary>A page doesn't render for a hidden event: the renderings would count a hidden roll call's ballots.</summary>
    private protected override bool HasVisibleChange()
    {
        lock (Gate)
        {
            var now = shared.Now;
            try
            {
                return rendered.Version == 0 || CurrentViewer() is not { } viewer || IsKeptFrom(viewer, now.View)
                    || rendered != (viewer, StateNow(), TVisibility.PageVersion(viewer, now.View, now.Version), shared.Presence.Current);
            }
            catch (Exception) // The filter runs into the same failure, and reports it.
            {
                return true;
            }
        }
    }

    private protected override async Task Ready(CancellationToken cancel)
    {
        await Task.WhenAll(shared.Ready, AccountReady);
        lock (Gate)
        {
            if (CurrentViewer() is { } viewer)
                FollowGroup(viewer, shared.Now.View);
        }

        if (privacy is null)
            return;
        await privacy.CatchUp(cancel);
        await privacy.View.Ready.WaitAsync(cancel);
    }

    private protected override void RefreshForPage()
    {
        lock (Gate)
        {
            Refresh();
            rendered = (Viewer, State, Version, Presence);
        }
    }

    private async Task<bool> Reach(long version, CancellationToken cancel)
    {
        var isReached = await shared.Reach(version, LongestWait, cancel);
        lock (Gate)
            Refresh();
        return isReached;
    }

    private void Refresh()
    {
        var (state, now) = (StateNow(), shared.Now);
        (unfiltered, Viewer) = (now.View, CurrentViewer());
        var isKept = Viewer is not null && IsKeptFrom(Viewer, now.View);
        (View, Version, _) = isKept ? default : filter.Apply(Viewer, now);
        if (isKept)
            state = StateNow();
        Presence = View is null ? [] : shared.Presence.Current;
        State = filter.HasFailed ? LiveState.Broken : state;
        UpdatePresence();
    }

    private LiveState StateNow() => WorstState(privacy?.View.State ?? LiveState.Live);

    /// <summary>Whether the stream's group hides seats from this reader.</summary>
    private bool IsKeptFrom(Viewer viewer, TView view) => FollowGroup(viewer, view) is { } group
        && (privacy?.Now is not { } now || !SeatRights.MayReadRecords(viewer.Profile, group, now));

    /// <summary>The group that can keep the stream from this reader. It is followed from the first time that there is one.</summary>
    private GroupId? FollowGroup(Viewer viewer, TView view)
    {
        var restricting = TVisibility.RestrictingGroup(viewer, Stream, view);
        if (restricting is { } group && !isDisposed)
            privacy ??= SharedPrivacy.Join(Topics, group, this);
        return restricting;
    }

    private void UpdatePresence()
    {
        lock (Gate)
        {
            if (isHere == (showsPresence && isConnected && View is not null))
                return;
            isHere = !isHere;
            if (isHere)
                shared.Presence.Arrive(Member);
            else
                shared.Presence.Depart(Member);
        }
    }
}
