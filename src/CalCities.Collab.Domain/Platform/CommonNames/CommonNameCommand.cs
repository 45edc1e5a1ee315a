using System.Collections.Immutable;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.CommonNames;

/// <summary>Everything that staff can ask of the list of common names.</summary>
[GenerateSerializer, Alias("names.command")]
public abstract record CommonNameCommand : ICommand
{
    private CommonNameCommand() { }

    [GenerateSerializer, Immutable, Alias("names.add")]
    public sealed record Add(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameCommand;

    [GenerateSerializer, Immutable, Alias("names.change")]
    public sealed record Change(CommonNameId Id, string Name, ImmutableArray<string> Meanings) : CommonNameCommand;

    [GenerateSerializer, Immutable, Alias("names.remove")]
    public sealed record Remove(CommonNameId Id) : CommonNameCommand;

    [GenerateSerializer, Immutable, Alias("names.restore")]
    public sealed record Restore(CommonNameId Id) : CommonNameCommand;
}
