namespace CalCities.Collab.CommonNames;

/// <summary>Everything that staff can ask of the list of common names.</summary>
public closed record CommonNameCommand : ICommand
{
    [Kind("names.add")]
    public sealed record Add(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameCommand;

    [Kind("names.change")]
    public sealed record Change(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameCommand;

    [Kind("names.remove")]
    public sealed record Remove(CommonNameId Id) : CommonNameCommand;

    [Kind("names.restore")]
    public sealed record Restore(CommonNameId Id) : CommonNameCommand;
}
