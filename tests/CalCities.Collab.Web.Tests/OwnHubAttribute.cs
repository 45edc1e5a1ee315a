using Xunit.v3;

namespace CalCities.Collab;

/// <summary>In a class that shares a host, on a test that counts or changes something hub-wide: it starts a host of its own.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class OwnHubAttribute : Attribute, ITraitAttribute
{
    private const string Trait = "hub";

    public static bool IsOnThisTest => TestContext.Current.Test!.Traits.ContainsKey(Trait);

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new(Trait, "own")];
}
