namespace CalCities.Collab.Letters;

/// <summary>Everything that can be asked of stationery. Letters that are finished keep what they have.</summary>
public closed record StationeryCommand : ICommand
{
    /// <summary>The hash of an uploaded letterhead; empty to remove it.</summary>
    [Kind("stationery.set-picture")]
    public sealed record SetPicture(string Picture) : StationeryCommand;

    /// <summary>The sender's address, in lines; empty to remove it.</summary>
    [Kind("stationery.set-address")]
    public sealed record SetAddress(string Address) : StationeryCommand;
}
