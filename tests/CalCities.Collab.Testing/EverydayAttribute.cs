using Xunit.v3;

namespace CalCities.Collab;

/// <summary>
/// On the few tests with a host, a database or a browser that ./test.sh runs: the log, each area's main path and the journeys.
/// ./test.sh --system runs those without a mark.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class EverydayAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("run", "everyday")];
}
