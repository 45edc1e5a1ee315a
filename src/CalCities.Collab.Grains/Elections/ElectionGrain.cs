using CalCities.Collab.Kernel;

namespace CalCities.Collab.Elections;

[Alias("elections.IElectionGrain")]
public interface IElectionGrain : IEventSourcedGrain<ElectionCommand, ElectionEvent>
{
    /// <summary>What is committed, with nothing hidden: only for the door's check of proofs.</summary>
    [Alias("Committed")]
    Task<Election> Committed();

    /// <summary>A ballot has joined some host's queue, or left it. This is never in the log.</summary>
    [Alias("NoteWaiting")]
    Task NoteWaiting(Guid ticket, bool isWaiting);

    [Alias("HasBallotsWaiting")]
    Task<bool> HasBallotsWaiting();
}

[GrainType("election")]
internal sealed class ElectionGrain(GrainLog log, TimeProvider clock)
    : EventSourcedGrain<ElectionDecider, Election, ElectionCommand, ElectionEvent>(log, clock), IElectionGrain
{
    /// <summary>A queue moves every second or so. One that has been silent this long went with its host.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(1);

    private readonly TimeProvider clock = clock;
    private readonly HashSet<Guid> waiting = [];
    private Election election = Election.Unplanned;
    private long lastNoted;

    public Task<Election> Committed() => Task.FromResult(election);

    public Task NoteWaiting(Guid ticket, bool isWaiting)
    {
        _ = isWaiting ? waiting.Add(ticket) : waiting.Remove(ticket);
        lastNoted = clock.GetTimestamp();
        return Task.CompletedTask;
    }

    public Task<bool> HasBallotsWaiting()
    {
        if (clock.GetElapsedTime(lastNoted) > Silence)
            waiting.Clear();
        return Task.FromResult(waiting.Count > 0);
    }

    protected override void OnCommitted(Election state, long version) => election = state;
}
