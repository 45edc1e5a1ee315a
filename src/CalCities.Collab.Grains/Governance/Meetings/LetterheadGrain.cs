using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings;

[Alias("letterhead.ILetterheadGrain")]
public interface ILetterheadGrain : IEventSourcedGrain<LetterheadCommand, LetterheadEvent>;

[GrainType(LetterheadId.StreamType)]
internal sealed class LetterheadGrain(GrainLog log, TimeProvider clock)
    : EventSourcedGrain<LetterheadDecider, Letterhead, LetterheadCommand, LetterheadEvent>(log, clock), ILetterheadGrain;
