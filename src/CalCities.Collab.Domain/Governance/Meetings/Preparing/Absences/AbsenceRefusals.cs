namespace CalCities.Collab.Meetings.Preparing;

public static class AbsenceRefusals
{
    public static readonly Refusal NotYoursToExcuse = new("NotYoursToExcuse",
        "The chair, the vice chair, the clerk or league staff can excuse an absence. Ask one of them.");

    public static readonly Refusal NotAVotingMember = new("NotAVotingMember",
        "Only a voting member of this group can be excused. Choose someone on its roll.");

    public static readonly Refusal CheckedInAlready = new("CheckedInAlready",
        "This member checked in, so there is no absence to excuse. If the check-in was a mistake, correct it on the roll first.");

    public static readonly Refusal AttendanceIsFinal = new("AttendanceIsFinal",
        "The minutes of this meeting are approved, so its attendance can't be changed.");

    public static readonly Refusal RegretsNeedASeat = new("RegretsNeedASeat",
        "Only voting members of this group are expected at its meetings, so you don't need to answer.");

    public static readonly Refusal TooLateForRegrets = new("TooLateForRegrets",
        "The roll is already open. Check in, or ask the chair or the clerk to excuse you.");
}
