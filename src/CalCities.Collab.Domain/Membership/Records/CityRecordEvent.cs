namespace CalCities.Collab.Records;

/// <summary>Everything that can have happened to a city's record. Kinds are added, never changed.</summary>
public closed record CityRecordEvent
{
    /// <summary>Officials: all whom it can cover but the clerk, whatever the download's limits.</summary>
    [Kind("records.downloaded.v1")]
    public sealed record Downloaded(string ClerkName, string CityName, bool IncludesCaucuses, ImmutableArray<MemberId> Officials)
        : CityRecordEvent;
}
