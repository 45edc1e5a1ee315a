namespace CalCities.Collab.Letters;

/// <summary>Everything that can have happened to stationery. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record StationeryEvent
{
    [Kind("stationery.picture-set.v1")]
    public sealed record PictureSet(string Picture, Byline By) : StationeryEvent, ISigned;

    [Kind("stationery.address-set.v1")]
    public sealed record AddressSet(string Address, Byline By) : StationeryEvent, ISigned;
}
