using CalCities.Collab.Live.SharedViews;

namespace CalCities.Collab.Live.Subscriptions;

/// <summary>One reader's subscription to a list across streams.</summary>
public sealed class IndexWatch<T> : Subscription where T : class
{
    private static readonly TimeSpan CatchUpWithin = TimeSpan.FromSeconds(2);

    private readonly SharedQuery<T> shared;
    private readonly ReaderFilter<T, T> filter;
    private long awaitedPosition = -1;

    internal IndexWatch(
        LiveTopics topics, string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> visibility,
            MemberId member,
        Func<Action, Task> dispatch) : base(topics, member, dispatch)
    {
        var key = (topic, name, typeof(T));
        filter = new(visibility, topics.Logger);
        shared = topics.Join(key, () => new SharedQuery<T>(topics, key, topic, query), this);
        shared.RunIfPostponed();
    }

    /// <summary>What the reader may see of the result; null while nothing has come, and for a suspended member.</summary>
    public T? Result { get; private set; }

    /// <summary>True while the list lacks what the reader has just done: the page says "updating".</summary>
    public bool IsUpdating { get; private set; }

    private protected override SharedView Shared => shared;

    /// <summary>Nobody waits for a list. If it lacks the command after two seconds, <see cref="IsUpdating"/> is true.</summary>
    internal override Task ShowOwnCommand(StreamId to, Outcome.Recorded outcome, CancellationToken cancel)
    {
        _ = Task.Run(async () =>
        {
            if (!await shared.Reach(outcome.Position, CatchUpWithin, CancellationToken.None))
            {
                lock (Gate)
                    awaitedPosition = Math.Max(awaitedPosition, outcome.Position);
            }

            UpdatePage();
        }, CancellationToken.None);
        return Task.CompletedTask;
    }

    private protected override void RefreshForPage()
    {
        lock (Gate)
        {
            var state = WorstState(Shared.State, AccountState, shared.Feed.State);
            var now = shared.Now;
            Viewer = CurrentViewer();
            (Result, IsUpdating) = (filter.Apply(Viewer, now.Result), awaitedPosition > now.Position);
            State = filter.HasFailed ? LiveState.Broken : state;
        }
    }
}
