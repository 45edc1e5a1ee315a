namespace CalCities.Collab.Live.SharedViews;

/// <summary>
/// Who has a stream's page open, and who is writing there. Each host sends a heartbeat for its own members through the stream's grain, and
/// lists what it receives from there. Nothing is stored.
/// </summary>
internal sealed class PresenceList(
    TimeProvider clock, int capacity, Action<ImmutableArray<PresenceSignal>> send, Func<int> pages, Action changed) : IDisposable
{
    /// <summary>An entry outlasts one lost heartbeat.</summary>
    public static readonly TimeSpan HeartbeatEvery = TimeSpan.FromSeconds(4), ExpiresAfter = TimeSpan.FromSeconds(10);

    /// <summary>Ten times what a page's rendering takes: in a hall somebody always comes or goes, and that may cost a tenth.</summary>
    public static readonly TimeSpan PauseForEachPage = TimeSpan.FromMilliseconds(2);

    /// <summary>Beyond the capacity, so that a full hall still sees who is writing.</summary>
    private const int RoomForWriters = 50;

    private readonly Lock gate = new();
    private readonly Dictionary<PresenceSignal, long> receivedAt = [];
    private readonly Dictionary<MemberId, int> openPages = [];
    private ITimer? heartbeat, expiry, publishing;
    private long? publishedAt;

    /// <summary>It stays the same array for as long as nobody comes or goes.</summary>
    public ImmutableArray<PresenceSignal> Current { get; private set; } = [];

    public void Arrive(MemberId member)
    {
        lock (gate)
        {
            openPages[member] = openPages.GetValueOrDefault(member) + 1;
            heartbeat ??= clock.CreateTimer(_ => SendHeartbeat(), null, HeartbeatEvery, HeartbeatEvery);
        }

        send([new(member, PresenceSignal.Here)]);
    }

    public void Depart(MemberId member)
    {
        lock (gate)
        {
            if (--openPages[member] > 0)
                return;
            openPages.Remove(member);
        }

        send([new(member, PresenceSignal.Left)]);
    }

    public void Receive(PresenceSignal signal)
    {
        lock (gate)
        {
            var before = receivedAt.Count;
            if (signal.Kind is PresenceSignal.Left)
            {
                receivedAt.Remove(signal with { Kind = PresenceSignal.Here });
                receivedAt.Remove(signal with { Kind = PresenceSignal.Writing });
            }
            else if (HasRoomFor(signal))
            {
                receivedAt[signal] = clock.GetTimestamp();
            }

            if (receivedAt.Count == before)
                return;
            if (before == 0)
                Schedule(ref expiry, Expire, ExpiresAfter);
        }

        Publish();
    }

    /// <summary>What the member wrote has arrived. Subscribers are about to be notified of that.</summary>
    public void StopWriting(MemberId member)
    {
        lock (gate)
        {
            if (receivedAt.Remove(new(member, PresenceSignal.Writing)))
                Current = Current.Remove(new(member, PresenceSignal.Writing));
        }
    }

    public void Dispose()
    {
        heartbeat?.Dispose();
        expiry?.Dispose();
        publishing?.Dispose();
    }

    /// <summary>The more pages, the more rarely. It has its own timer: sent along with events, it would betray hidden ballots.</summary>
    private void Publish()
    {
        lock (gate)
        {
            var pause = pages() * PauseForEachPage;
            if (pause > ChangeNotifier.Interval && publishedAt is { } last && pause - clock.GetElapsedTime(last) is { Ticks: > 0 } wait)
            {
                Schedule(ref publishing, Publish, wait);
                return;
            }

            if (Current.Length == receivedAt.Count && Current.All(receivedAt.ContainsKey))
                return;
            (Current, publishedAt) = ([.. receivedAt.Keys], clock.GetTimestamp());
        }

        changed();
    }

    private void Expire()
    {
        lock (gate)
        {
            var now = clock.GetTimestamp();
            foreach (var expired in receivedAt.Where(entry => clock.GetElapsedTime(entry.Value, now) >= ExpiresAfter))
                receivedAt.Remove(expired.Key);
            if (receivedAt.Count > 0)
                Schedule(ref expiry, Expire, ExpiresAfter - clock.GetElapsedTime(receivedAt.Values.Min(), now));
        }

        Publish();
    }

    private void SendHeartbeat()
    {
        ImmutableArray<PresenceSignal> signals;
        lock (gate)
            signals = [.. openPages.Keys.Select(member => new PresenceSignal(member, PresenceSignal.Here)).Where(HasRoomFor)];
        if (!signals.IsEmpty)
            send(signals);
    }

    private bool HasRoomFor(PresenceSignal signal) =>
        receivedAt.Count < capacity + (signal.Kind is PresenceSignal.Writing ? RoomForWriters : 0) || receivedAt.ContainsKey(signal);

    private void Schedule(ref ITimer? timer, Action action, TimeSpan delay)
    {
        timer ??= clock.CreateTimer(_ => action(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        timer.Change(delay, Timeout.InfiniteTimeSpan);
    }
}
