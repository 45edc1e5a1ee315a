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
    public abstract void Signal(string activity);
}
