using CalCities.Collab.Kernel;

namespace CalCities.Collab.Applications;

/// <summary>One round of applications, from its opening until every applicant has an answer.</summary>
[GenerateSerializer, Immutable, Alias("applications.id")]
public readonly record struct RoundId(string Value) : IAggregateId<RoundCommand, RoundEvent>, IViewedId<RoundSight, RoundView, RoundEvent>
{
    public StreamId Stream => new("round", Value);

    public override string ToString() => Value;
}
