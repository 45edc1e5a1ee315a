namespace CalCities.Collab.PolicyAreas;

/// <summary>What policy areas are called where there is little room.</summary>
public static class AreaNames
{
    /// <summary>"Housing" for "Housing, Community, and Economic Development".</summary>
    public static string Short(string committee) => committee.Split(',')[0];
}
