namespace CalCities.Collab.Meetings;

/// <summary>
/// How a meeting's minutes are worded. They are written from the log at each read, so a meeting keeps the form that its roll was opened
/// with, and any change of wording is a new form.
/// </summary>
[GenerateSerializer, Alias("meetings.minutes-form")]
public enum MinutesForm
{
    /// <summary>Meetings whose roll names no form.</summary>
    First = 0,

    /// <summary>
    /// Unanimous consent is no vote, those who left during a vote are not called present, a consent calendar is named by all its items,
    /// and a motion on minutes says whether it approves them.
    /// </summary>
    Second = 1,

    /// <summary>Results are worded as a chair would announce them.</summary>
    Third = 2,
}
