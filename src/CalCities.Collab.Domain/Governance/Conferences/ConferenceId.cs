using CalCities.Collab.Kernel;

namespace CalCities.Collab.Conferences;

/// <summary>One annual conference, with its resolutions.</summary>
[GenerateSerializer, Immutable, Alias("conferences.id")]
public readonly record struct ConferenceId(string Value)
    : IAggregateId<ConferenceCommand, ConferenceEvent>, IViewedId<ConferenceSight, Conference, ConferenceEvent>
{
    public StreamId Stream => new("conference", Value);

    public override string ToString() => Value;
}
