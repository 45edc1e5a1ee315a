using CalCities.Collab.Groups;

namespace CalCities.Collab.Live.SharedViews;

/// <summary>A subscriber's hold on a group's shared view, for the streams that the group can keep from outsiders.</summary>
internal sealed class SharedPrivacy(SharedView view, Func<SeatPrivacy> current, Func<CancellationToken, Task> catchUp)
{
    public LiveState State => view.State;

    public Task Ready => view.Ready;

    /// <summary>Null until the group has been read, so that nothing is shown on a guess.</summary>
    public SeatPrivacy? Now => view.State is LiveState.Loading or LiveState.Broken ? null : current();

    public static SharedPrivacy Join(LiveTopics topics, GroupId group, ISubscriber subscriber) =>
        group.ReadPrivacy(new Joiner(topics, subscriber));

    /// <summary>With every command that was acknowledged before this call.</summary>
    /// <exception cref="TimeoutException">The group can't be read now.</exception>
    public static Task<SeatPrivacy> Read(LiveTopics topics, GroupId group, CancellationToken cancel) =>
        group.ReadPrivacy(new Reader(topics, cancel));

    public void Leave(ISubscriber subscriber) => view.Leave(subscriber);

    /// <inheritdoc cref="LiveTopics.CatchUp"/>
    public Task CatchUp(CancellationToken cancel) => catchUp(cancel);

    private sealed class Joiner(LiveTopics topics, ISubscriber subscriber) : IPrivacyReader<SharedPrivacy>
    {
        public SharedPrivacy Read<TView, TEvent>(StreamId group) where TView : class, IView<TView, TEvent>, IPrivacyView
        {
            var shared = topics.Join<TView, TEvent>(group, subscriber);
            return new(shared, Current, cancel => topics.CatchUp<TView, TEvent>(group, cancel));

            // A group that can't be reached has only its blank view.
            SeatPrivacy Current() => shared is { Now.Version: 0, State: not LiveState.Live }
                ? SeatPrivacy.None with { HidesAnyone = true }
                : shared.Now.View.Privacy;
        }
    }

    private sealed class Reader(LiveTopics topics, CancellationToken cancel) : IPrivacyReader<Task<SeatPrivacy>>
    {
        public async Task<SeatPrivacy> Read<TView, TEvent>(StreamId group) where TView : class, IView<TView, TEvent>, IPrivacyView =>
            (await topics.Current<TView, TEvent>(group, cancel))?.View.Privacy ?? SeatPrivacy.None;
    }
}
