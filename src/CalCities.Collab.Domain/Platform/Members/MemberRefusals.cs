namespace CalCities.Collab.Members;

public static class MemberRefusals
{
    public static readonly Refusal AlreadyJoined = new("AlreadyJoined", "This person already has an account.");
    public static readonly Refusal NotJoined = new("NotJoined", "Account not found. Ask league staff for an invitation.");
    public static readonly Refusal OnlyTheHub = new("OnlyTheHub", "League staff create accounts, and each group fills its own seats.");
    public static readonly Refusal OnlyAnAdmin = new("OnlyAnAdmin", "Only an admin can add or change an admin.");
    public static readonly Refusal NotOneself = new("NotOneself", "You can't change your own duty or suspend yourself. Ask a colleague.");
    public static readonly Refusal BadMerge = new("BadMerge", "Choose another account to keep, and one that isn’t suspended.");
    public static readonly Refusal MergesOwn = new("MergesOwn", "You can’t merge your own account. Ask a colleague.");
    public static readonly Refusal IsSuspended = new("IsSuspended", "This account is suspended. Reinstate it first.");
    public static readonly Refusal HasNotLeft = new("HasNotLeft",
        "This person isn’t recorded as having left office, so there is nothing to undo. Their page shows their seats.");
    public static readonly Refusal NameTooLong = new("NameTooLong",
        $"A name can have up to {MemberDecider.MaxNameLength} characters. Leave it blank if only the office is known.");
    public static readonly Refusal ReasonMissing = new("ReasonMissing", $"Give a reason of up to {MemberDecider.MaxReasonLength} characters for the record.");
    public static readonly Refusal BadBody = new("BadBody", "A council or commission is named by its city and a short word such as council or planning-commission.");
    public static readonly Refusal SeatUnclear = new("SeatUnclear",
        "The new office doesn’t say whether this person stays on their council or commission. Make the change under Rosters, which asks. "
        + "A program sends keepsBody as true or false.");

    public static readonly Refusal BadHome = new("BadHome", "A city's id is a short word such as davis, and needs the city's name with it.");
    public static readonly Refusal OfficeMissing = new("OfficeMissing", $"An account needs an office of 1 to {MemberDecider.MaxNameLength} characters, such as Mayor.");
}
