using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Live;

/// <summary>One reader's subscription to a list across streams.</summary>
public sealed class IndexWatch<T> : Subscription where T : class
{
    private static readonly TimeSpan CatchUpWithin = TimeSpan.FromSeconds(2);

    private readonly SharedQuery<T> shared;
    private readonly ReaderFilter<T, T> filter;
    private long awaitedPosition = -1;

    internal IndexWatch(
        LiveTopics topics, string topic, string name, Func<CancellationToken, Task<T>> query, Func<Viewer, T, T> sight, MemberId member,
        Func<Action, Task> dispatch) : base(topics, member, dispatch)
    {
        var key = (topic, name, typeof(T));
        filter = new(sight, topics.Logger);
        shared = topics.Join(key, () => new SharedQuery<T>(topics, key, topic, query), this);
        shared.RunIfPostponed();
    }

    /// <summary>What the reader may see of the result; null while nothing has come, and for a suspended member.</summary>
    public T? Result { get; private set; }

    /// <summary>True while the list lacks what the reader has just done: the page says "updating".</summary>
    public bool IsUpdating { get; private set; }

    private protected override SharedView Shared => shared;

    /// <summary>Waits two seconds at most until the list includes a command. If it doesn't, <see cref="IsUpdating"/> is true.</summary>
    public async Task<bool> CatchUp(Outcome.Recorded outcome, CancellationToken cancel = default)
    {
        var isReached = await Reach(outcome.Position, cancel);
        RefreshForPage();
        return isReached;
    }

    /// <summary>Nobody waits for a list.</summary>
    internal override Task ShowOwnCommand(StreamId to, Outcome.Recorded outcome, CancellationToken cancel)
    {
        _ = Task.Run(async () =>
        {
            await Reach(outcome.Position, CancellationToken.None);
            UpdatePage();
        }, CancellationToken.None);
        return Task.CompletedTask;
    }

    private protected override void RefreshForPage()
    {
        lock (Gate)
        {
            var (state, now) = (WorstState(shared.Feed.State), shared.Now);
            Viewer = CurrentViewer();
            (Result, IsUpdating) = (filter.Apply(Viewer, now.Result), awaitedPosition > now.Position);
            State = filter.HasFailed ? LiveState.Broken : state;
        }
    }

    private async Task<bool> Reach(long position, CancellationToken cancel)
    {
        if (await shared.Reach(position, CatchUpWithin, cancel))
            return true;
        lock (Gate)
            awaitedPosition = Math.Max(awaitedPosition, position);
        return false;
    }
}
