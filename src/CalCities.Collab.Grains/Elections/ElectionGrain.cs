using CalCities.Collab.Kernel;

namespace CalCities.Collab.Elections;

[Alias("elections.IElectionGrain")]
public interface IElectionGrain : IEventSourcedGrain<ElectionCommand, ElectionEvent>;

[GrainType("election")]
internal sealed class ElectionGrain(GrainLog log, TimeProvider clock)
    : EventSourcedGrain<ElectionDecider, Election, ElectionCommand, ElectionEvent>(log, clock), IElectionGrain;
