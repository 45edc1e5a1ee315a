namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// How a meeting's record is worded: the form that its roll was opened with. Earlier releases stored no text of their minutes, so this
/// folder keeps what they worded differently. Approved minutes are now stored, and new wording needs no new form.
/// </summary>
public enum MinutesForm
{
    /// <summary>Meetings whose roll names no form.</summary>
    First = 0,

    /// <summary>
    /// Unanimous consent is no vote, those who left during a vote are not called present, a consent calendar is named by all its items,
    /// and a motion on minutes says whether it approves them.
    /// </summary>
    Second = 1,

    /// <summary>Results are worded as a chair would announce them. Minutes approved in this form are <see cref="ActionMinutes"/>.</summary>
    Third = 2,

    /// <summary>
    /// Only a roll is opened in this form. A withdrawn motion is named, so is business that a correction reopens or that is left
    /// undecided, a consent calendar is called adopted only if all its items are, and officers are those of the call to order.
    /// </summary>
    Fourth = 3,

    /// <summary>
    /// Only a roll is opened in this form. The log says which of the chair's steps the clerk entered. The minutes tell a quorum that is
    /// lost and regained, give elections a heading, name who signs, and list the Assembly's absent cities only once.
    /// </summary>
    Fifth = 4,

    /// <summary>
    /// Today's form. Each item ends in a stated way, and what isn't decided waits. The minutes tell what left the posted agenda,
    /// who was named to preside, and that there was no quorum.
    /// </summary>
    Sixth = 5,
}
