using CalCities.Collab.Kernel;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

[GenerateSerializer, Alias("counts.event")]
public abstract record CountEvent
{
    private CountEvent() { }

    [GenerateSerializer, Immutable, Alias("counts.lean-set.v1")]
    public sealed record LeanSet(LegislatorId Legislator, Lean Lean, Byline By) : CountEvent;
}
