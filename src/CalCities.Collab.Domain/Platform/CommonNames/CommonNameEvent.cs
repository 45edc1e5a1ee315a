namespace CalCities.Collab.CommonNames;

/// <summary>What staff did to the starting list. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record CommonNameEvent
{
    [Kind("names.added.v1")]
    public sealed record Added(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameEvent;

    [Kind("names.changed.v1")]
    public sealed record Changed(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameEvent;

    [Kind("names.removed.v1")]
    public sealed record Removed(CommonNameId Id) : CommonNameEvent;

    [Kind("names.restored.v1")]
    public sealed record Restored(CommonNameId Id) : CommonNameEvent;
}
