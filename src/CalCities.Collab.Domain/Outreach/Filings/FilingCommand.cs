using CalCities.Collab.Kernel;

namespace CalCities.Collab.Filings;

/// <summary>Everything that can be asked of the filings. Nothing removes one.</summary>
[GenerateSerializer, Alias("filings.command")]
public abstract record FilingCommand : ICommand
{
    private FilingCommand() { }

    [GenerateSerializer, Immutable, Alias("filings.post")]
    public sealed record Post(Filing Filing) : FilingCommand;
}
