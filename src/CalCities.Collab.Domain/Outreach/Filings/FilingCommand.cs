namespace CalCities.Collab.Filings;

/// <summary>Everything that can be asked of the filings. Nothing removes one.</summary>
public closed record FilingCommand : ICommand
{
    [Kind("filings.post")]
    public sealed record Post(Filing Filing) : FilingCommand;
}
