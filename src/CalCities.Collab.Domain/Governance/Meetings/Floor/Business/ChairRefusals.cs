namespace CalCities.Collab.Meetings.Floor;

/// <summary>What stands against the clerk's acting for whoever presides.</summary>
public static class ChairRefusals
{
    public static readonly Refusal NoOfficer = new("NoOfficer",
        "Check in the chair or vice chair on the roll first. If neither is here, enter whom the members named to preside.");

    public static readonly Refusal OfficerAway = new("OfficerAway",
        "The presiding officer is not marked present. Mark them as back, or enter who takes the chair.");

    public static readonly Refusal OfficeLost = new("OfficeLost",
        "The presiding officer no longer holds that office. Another officer takes the chair, or the clerk enters who presides now.");

    public static readonly Refusal NoClosedSubject = new("NoClosedSubject",
        "Enter the subject of the closed session, as it was announced.");

    public static readonly Refusal NoReport = new("NoClosedSessionReport",
        "The closed session ends with its report. Enter that first, such as “No reportable action.”");
}
