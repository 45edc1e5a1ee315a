namespace CalCities.Collab.Briefings.Room;

/// <summary>Tells live briefings who has their room open on this host, and since when the host has been running without a break.</summary>
internal sealed class RoomAttendance(ICommandDispatcher dispatcher, Outage outage, TimeProvider clock, ILogger<RoomAttendance> logger)
    : PeriodicJob(TimeSpan.FromSeconds(5), clock, logger)
{
    /// <summary>Three times a minute, so that a line that blinks loses none. A host that misses as much was frozen.</summary>
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(20);

    private readonly Dictionary<BriefingId, long> noted = [];
    private DateTimeOffset lastRun, upSince;

    /// <summary>Nobody waits for it, and what is lost is said again the next time.</summary>
    public void Note(BriefingId id, IEnumerable<Actor?> watching, bool hasNewcomer)
    {
        lock (noted)
        {
            if (!hasNewcomer && noted.TryGetValue(id, out var last) && Clock.GetElapsedTime(last) < Every)
                return;
            noted[id] = Clock.GetTimestamp();
        }

        var present = new BriefingCommand.NotePresent([.. watching.Select(AttendeeId.Of).OfType<AttendeeId>()]) { UpSince = UpSince() };
        _ = dispatcher.Execute<BriefingCommand, BriefingEvent>(new Actor.Program("room"), id, new(Guid.NewGuid().ToString("N")), present);
    }

    protected override Task RunOnce(CancellationToken cancel) => Task.FromResult(UpSince());

    private DateTimeOffset UpSince()
    {
        lock (noted)
        {
            var now = Clock.GetUtcNow();
            if (outage.IsOn || now - lastRun > Every)
                upSince = now;
            lastRun = now;
            return upSince;
        }
    }
}
