using Xunit.v3;

namespace CalCities.Collab;

/// <summary>
/// On the few end-to-end tests that ./test.sh runs; ./test.sh --system runs the others. All are in <see cref="FirstLane"/>, so that
/// they share one host.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class JourneyAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("run", "journey")];
}
