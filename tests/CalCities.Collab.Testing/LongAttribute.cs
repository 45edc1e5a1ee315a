using Xunit.v3;

namespace CalCities.Collab;

/// <summary>On a test or class that waits out a real outage, builds a package or runs many rounds: only ./test.sh --long runs it.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class LongAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("run", "long")];
}
