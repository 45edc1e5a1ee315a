namespace CalCities.Collab.Weekly;

[Alias("weekly.IWeeklyGrain")]
public interface IWeeklyGrain : IEventSourcedGrain<WeeklyCommand, WeeklyEvent>;

[GrainType("weekly")]
internal sealed class WeeklyGrain(GrainLog log, TimeProvider clock)
    : EventSourcedGrain<WeeklyDecider, WeeklyView, WeeklyCommand, WeeklyEvent>(log, clock), IWeeklyGrain;
