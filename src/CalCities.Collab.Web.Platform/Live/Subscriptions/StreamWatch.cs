using CalCities.Collab.Live.SharedViews;

namespace CalCities.Collab.Live.Subscriptions;

/// <summary>
/// Follows a <see cref="SharedStream{TView, TEvent}"/> for one reader, and filters it by the slice's visibility rule. Pages hold it
/// as a <see cref="Watch{TView}"/>, so they need not name its other type arguments.
/// </summary>
public sealed partial class StreamWatch<TVisibility, TView, TEvent> : Watch<TView>
    where TVisibility : IVisibility<TView, TEvent>
    where TView : class, IView<TView, TEvent>
{
    private static readonly TimeSpan MinSignalInterval = TimeSpan.FromSeconds(2);

    private readonly SharedStream<TView, TEvent> shared;

    /// <summary>Applies the slice's visibility rule to a snapshot, and gives the view and version that this reader may see.</summary>
    private readonly ReaderFilter<StreamSnapshot<TView, TEvent>, Seen<TView>> filter;

    /// <summary>The view before the visibility rule is applied. Refresh sets it together with View and Viewer.</summary>
    private TView? unfiltered;

    /// <summary>The privacy settings of the group that can hide this stream from the reader. Most readers never need them.</summary>
    private SharedPrivacy? privacy;

    /// <summary>What the page last rendered. The properties can be newer, since CatchUp updates them without a render.</summary>
    private PageValues rendered;

    /// <summary>True if the page asked that its reader be listed among those who are here.</summary>
    private bool showsPresence;

    private bool isConnected = true;
    private bool isListedAsPresent;
    private bool isDisposed;
    private long? lastSignalAt;

    public StreamWatch(LiveTopics topics, StreamId stream, MemberId member, Func<Action, Task> dispatch, bool announcePresence)
        : base(topics, stream, member, dispatch)
    {
        showsPresence = announcePresence;
        filter = new(static (viewer, snapshot) => snapshot.SeenBy<TVisibility>(viewer), topics.Logger);
        shared = topics.Join<TView, TEvent>(stream, this);
    }

    private protected override SharedView Shared => shared;

    public override Task<bool> CatchUp(Outcome.Recorded outcome, CancellationToken cancel = default) =>
        WaitForVersion(outcome.Version, cancel);

    /// <summary>Waits ten seconds at most until the view includes every command that was acknowledged before this call.</summary>
    public async Task<bool> CatchUp(CancellationToken cancel)
    {
        var grain = Topics.Source.Stream<TEvent>(Stream);
        var committedVersion = await grain.CommittedVersion().WaitAsync(cancel);
        return await WaitForVersion(committedVersion, cancel);
    }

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

    /// <summary>Tells the stream's other readers what this one is doing, such as typing.</summary>
    public override void Signal(string activity)
    {
        if (View is null)
            return;
        var isTooSoon = lastSignalAt is { } last && Topics.Clock.GetElapsedTime(last) < MinSignalInterval;
        if (isTooSoon)
            return;

        lastSignalAt = Topics.Clock.GetTimestamp();
        _ = shared.Signal([new PresenceSignal(Member, activity)]);
    }

    public override ValueTask DisposeAsync()
    {
        showsPresence = false;
        UpdatePresence();
        lock (Gate)
            isDisposed = true;
        privacy?.Leave(this);
        return base.DisposeAsync();
    }

    internal override Task ShowOwnCommand(StreamId to, Outcome.Recorded outcome, CancellationToken cancel) =>
        to == Stream ? CatchUp(outcome, cancel) : Task.CompletedTask;

    internal override void SetConnected(bool isConnected)
    {
        this.isConnected = isConnected;
        UpdatePresence();
    }

    /// <summary>True if the page must render again. An event that she may not see doesn't count, since a render would reveal it.</summary>
    private protected override bool HasVisibleChange()
    {
        lock (Gate)
        {
            try
            {
                return PreviewPageValues() != rendered;
            }
            catch (Exception) // The refresh that follows runs into the same failure in the filter, which reports it.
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
                SubscribeToPrivacy(viewer, shared.Now.View);
        }

        if (privacy is null)
            return;
        await privacy.CatchUp(cancel);
        await privacy.Ready.WaitAsync(cancel);
    }

    private protected override void RefreshForPage()
    {
        lock (Gate)
        {
            Refresh();
            rendered = new PageValues(Viewer, State, Version, Presence);
        }
    }

    private async Task<bool> WaitForVersion(long version, CancellationToken cancel)
    {
        var isReached = await shared.Reach(version, LongestWait, cancel);
        lock (Gate)
            Refresh();
        return isReached;
    }

    /// <summary>The values that <see cref="Refresh"/> would set. Where it can, this avoids the cost of filtering the view.</summary>
    private PageValues PreviewPageValues()
    {
        var snapshot = shared.Now;
        if (CurrentViewer() is not { } viewer)
            return PageValues.Nothing(viewer: null, CurrentState());

        SubscribeToPrivacy(viewer, snapshot.View);
        if (IsStreamHiddenFrom(viewer, snapshot.View))
            return PageValues.Nothing(viewer, CurrentState());

        // Only the filter can tell whether a stream that she couldn't see has become visible.
        if (rendered.IsNothing && filter.Apply(viewer, snapshot).View is null)
            return PageValues.Nothing(viewer, filter.HasFailed ? LiveState.Broken : CurrentState());

        // A reader's version leaves out the events that are hidden from her, such as the ballots of a hidden tally.
        var readersVersion = TVisibility.PageVersion(viewer, snapshot.View, snapshot.Version);
        return new PageValues(viewer, CurrentState(), readersVersion, shared.Presence.Current);
    }

    private void Refresh()
    {
        // The state is read before the snapshot, so that "live" never goes with a snapshot from before the stream was loaded.
        var streamState = CurrentState();
        var snapshot = shared.Now;
        Viewer = CurrentViewer();
        unfiltered = snapshot.View;

        if (Viewer is not null)
            SubscribeToPrivacy(Viewer, snapshot.View);
        if (Viewer is not null && IsStreamHiddenFrom(Viewer, snapshot.View))
        {
            // The reader sees nothing. The state is read again, since it is "loading" if the group's settings were only just asked for.
            Show(view: null, version: 0, CurrentState());
            return;
        }

        var seen = filter.Apply(Viewer, snapshot);
        Show(seen.View, seen.Version, streamState);
    }

    private void Show(TView? view, long version, LiveState state)
    {
        View = view;
        Version = version;
        Presence = view is null ? [] : shared.Presence.Current;
        State = filter.HasFailed ? LiveState.Broken : state;
        UpdatePresence();
    }

    private LiveState CurrentState()
    {
        var privacyState = privacy?.State ?? LiveState.Live;
        return WorstState(Shared.State, AccountState, privacyState);
    }

    /// <summary>A group with a private roster can hide its streams from a reader. They stay hidden until its settings load.</summary>
    private bool IsStreamHiddenFrom(Viewer viewer, TView view)
    {
        if (TVisibility.RestrictingGroup(viewer, Stream, view) is not { } group)
            return false;
        if (privacy?.Now is not { } settings)
            return true;
        return !SeatRights.MayReadRecords(viewer.Profile, group, settings);
    }

    /// <summary>If a group can hide the stream from this reader, subscribes once to that group's privacy settings.</summary>
    private void SubscribeToPrivacy(Viewer viewer, TView view)
    {
        if (privacy is not null || isDisposed)
            return;
        if (TVisibility.RestrictingGroup(viewer, Stream, view) is { } group)
            privacy = SharedPrivacy.Join(Topics, group, this);
    }

    private void UpdatePresence()
    {
        lock (Gate)
        {
            var shouldBeListed = showsPresence && isConnected && View is not null;
            if (isListedAsPresent == shouldBeListed)
                return;

            isListedAsPresent = shouldBeListed;
            if (isListedAsPresent)
                shared.Presence.Arrive(Member);
            else
                shared.Presence.Depart(Member);
        }
    }

    /// <summary>A page renders again only when one of these values has changed.</summary>
    private readonly record struct PageValues(Viewer? Viewer, LiveState State, long Version, ImmutableArray<PresenceSignal> Presence)
    {
        public bool IsNothing => Version == 0;

        /// <summary>The values of a page whose stream doesn't exist, or is hidden from its reader.</summary>
        public static PageValues Nothing(Viewer? viewer, LiveState state) => new(viewer, state, Version: 0, Presence: []);
    }
}
