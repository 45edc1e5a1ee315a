namespace CalCities.Collab.Meetings;

/// <summary>Those who see the same of a meeting that they only watch.</summary>
public enum MeetingAudience
{
    /// <summary>The wall, and the gallery of a body that has made it public.</summary>
    Public,
    Members,

    /// <summary>Members who have voted, while the body's rule shows the tally only to them.</summary>
    Voters,
}
