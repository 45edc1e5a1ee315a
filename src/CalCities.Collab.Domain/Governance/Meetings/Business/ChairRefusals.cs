using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>What stands against the clerk's acting for whoever presides.</summary>
public static class ChairRefusals
{
    public static readonly Refusal NoOfficer = new("NoOfficer",
        "Check in the chair or vice chair on the roll first. If neither is here, enter whom the members named to preside.");

    public static readonly Refusal OfficerAway = new("OfficerAway",
        "The presiding officer is not marked present. Mark them as back, or enter who takes the chair.");

    public static readonly Refusal VoidedItYourself = new("VoidedItYourself",
        "You voided a vote on this motion, and ending the motion would show its hidden ballots. Vote again, or let the member do it.");

    public static readonly Refusal NoClosedSubject = new("NoClosedSubject",
        "Enter the subject of the closed session, as it was announced.");

    public static readonly Refusal NoReport = new("NoClosedSessionReport",
        "The closed session ends with its report. Enter that first, such as “No reportable action.”");
}
