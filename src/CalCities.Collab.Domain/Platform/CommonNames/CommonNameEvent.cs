using System.Collections.Immutable;

namespace CalCities.Collab.CommonNames;

/// <summary>What staff did to the starting list. Kinds are added, never changed: the log keeps them forever.</summary>
[GenerateSerializer, Alias("names.event")]
public abstract record CommonNameEvent
{
    private CommonNameEvent() { }

    [GenerateSerializer, Immutable, Alias("names.added.v1")]
    public sealed record Added(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameEvent;

    [GenerateSerializer, Immutable, Alias("names.changed.v1")]
    public sealed record Changed(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameEvent;

    [GenerateSerializer, Immutable, Alias("names.removed.v1")]
    public sealed record Removed(CommonNameId Id) : CommonNameEvent;

    [GenerateSerializer, Immutable, Alias("names.restored.v1")]
    public sealed record Restored(CommonNameId Id) : CommonNameEvent;
}
