namespace CalCities.Collab.Legislators;

public static class LegislatorRefusals
{
    public static readonly Refusal OnlyTheImport = new("OnlyTheImport", "Legislators come from the Legislature’s extract. Import one.");
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "Only league staff can change this. Tell them what is wrong.");
    public static readonly Refusal OnlyItsClerk = new("OnlyItsClerk", "Only the city’s clerk or league staff can change its districts.");
    public static readonly Refusal OnlyOfficials = new("OnlyOfficials", "Only a city’s officials can note that they know a legislator.");
    public static readonly Refusal OtherLegislature = new("OtherLegislature", "The hub has one legislature. Use legislature/california.");
    public static readonly Refusal NoSuchLegislator = new("NoSuchLegislator", "There is no such legislator. Choose one from the list.");
    public static readonly Refusal OtherHouse = new("OtherHouse", "That legislator didn’t sit in this house then. Choose one who did.");
    public static readonly Refusal TwoSeats = new("TwoSeats", "Both hold a seat in that session, so they are two people. Choose another.");
    public static readonly Refusal BadPhone = new("BadPhone", "Enter a telephone number with its area code, such as (916) 555-0104.");

    public static readonly Refusal BadList = new("BadList",
        $"The list has a row that can’t be used, or more than {LegislatureDecider.MaxRows} rows. Check the file and import it again.");

    public static readonly Refusal TooLong = new("TooLong",
        $"Keep each entry to {LegislatureDecider.MaxTextLength} characters, and other offices to {LegislatureDecider.MaxOfficesLength}.");

    public static readonly Refusal BadCommittee = new("BadCommittee",
        $"Name the committee in 1 to {LegislatureDecider.MaxTextLength} characters, and choose a role.");

    public static readonly Refusal NoMembers = new("NoMembers",
        "The hub has no members of this committee. Import the Legislature’s extract, then import or enter the members.");

    public static readonly Refusal MembersChanged = new("MembersChanged",
        "The members changed after you opened this page. Check the list, then press again.");

    public static readonly Refusal SeatChanged = new("SeatChanged",
        "Someone else corrected this legislator’s seat after you opened this page. Check the list, then press again to replace that.");

    public static readonly Refusal LinkedMeanwhile = new("LinkedMeanwhile",
        "This name is already linked to another legislator. If that is wrong, undo it under “Linked by staff”, then link it again.");

    public static readonly Refusal BadDistricts = new("BadDistricts",
        "Enter at least one Assembly district, from 1 to 80, and one Senate district, from 1 to 40.");

    public static readonly Refusal BadNote = new("BadNote", $"Keep the note to {AcquaintanceDecider.MaxNoteLength} characters.");
}
