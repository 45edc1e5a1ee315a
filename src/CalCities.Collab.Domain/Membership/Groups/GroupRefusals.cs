namespace CalCities.Collab.Groups;

public static class GroupRefusals
{
    public static readonly Refusal AlreadyFounded = new("AlreadyFounded", "A group with this name already exists.");
    public static readonly Refusal NotFounded = new("NotFounded", "Group not found. Choose one from the list of groups.");
    public static readonly Refusal OnlyTheHub = new("OnlyTheHub", "Only league staff can edit groups and their seats.");
    public static readonly Refusal OnlyChairOrStaff =
        new("OnlyChairOrStaff", "Only the group’s chair, its vice chair or league staff can change this setting.");
    public static readonly Refusal MeetsFormally = new("MeetsFormally",
        "The Board, the General Assembly and the league’s committees meet formally. League staff can change their other rules.");
    public static readonly Refusal OnlyItsAppointer = new("OnlyItsAppointer", "A seat is filled and vacated by the presiding officer of the body that appoints to it, or by league staff.");
    public static readonly Refusal OnlyThePresident = new("OnlyThePresident", "A body appoints members and their alternates. Chair, vice chair and all others are named by the league's president or staff.");
    public static readonly Refusal SeatOfAnother = new("SeatOfAnother", "Another body appointed that person to this group. Ask that body or league staff.");
    public static readonly Refusal NameMissing = new("NameMissing", $"A group needs a name of 1 to {GroupDecider.MaxNameLength} characters.");
    public static readonly Refusal ScopeTooLong = new("ScopeTooLong", $"Keep the group's purpose to {GroupDecider.MaxScopeLength} characters or fewer.");
    public static readonly Refusal SeatVacant = new("SeatVacant", "That person holds no seat in this group.");
    public static readonly Refusal OnlyCitiesVote = new("OnlyCitiesVote", "In the General Assembly each member city has one vote. Enter its delegates on the city's page.");
    public static readonly Refusal Full = new("Full", $"A group has {GroupDecider.MaxSeats} seats at most.");
    public static readonly Refusal Ended = new("Ended", "This group has ended: it was merged or retired. Its page says where its work went.");
    public static readonly Refusal BadAppointer = new("BadAppointer", "Seats are appointed by a group, or from the lists president, officers, at-large and ten-largest.");
    public static readonly Refusal BadAllotment = new("BadAllotment", $"An appointer fills 0 to {GroupDecider.MaxAllotment} seats of a group.");
    public static readonly Refusal ChairLeftOut = new("ChairLeftOut", "A chair who votes only to break a tie is present without voting. Also choose “Members who don’t vote count as present”.");
    public static readonly Refusal BadRules = new("BadRules", "Meeting rules need a quorum and a share that can be reached, up to ten minutes for objections, and up to sixty days' notice.");
    public static readonly Refusal NoAllotment = new("NoAllotment", "This body has no seats to fill in this group.");
    public static readonly Refusal AllotmentFull = new("AllotmentFull", "This appointer has no seats left. Vacate one first.");
    public static readonly Refusal NoVacancy = new("NoVacancy",
        "Every seat is filled, some by members whose appointer isn’t recorded. Ask league staff to record it, or to vacate one of them.");
    public static readonly Refusal AccountSuspended = new("AccountSuspended",
        "This person has left office, or their account is suspended. Choose someone else, or ask league staff to reinstate it first.");
    public static readonly Refusal AlternateForNobody = new("AlternateForNobody", "For an alternate, choose a seat holder with the same appointer. For other roles, choose none.");
    public static readonly Refusal NoTermPlanned = new("NoTermPlanned", "No next term is planned. Set its start date first.");
    public static readonly Refusal BadTerm = new("BadTerm", $"A term has a name of 1 to {GroupDecider.MaxTermLength} characters, such as 2026–27, and begins in the future.");
    public static readonly Refusal IntoItself = new("IntoItself", "Choose a different group to merge into.");
    public static readonly Refusal ReasonMissing = new("ReasonMissing", $"Say why in 1 to {GroupDecider.MaxReasonLength} characters: the reason is shown on the group's page.");

    public static readonly Refusal NeverOpen = new("NeverOpen", "Only divisions, departments, caucuses and exchanges can be open to join.");
    public static readonly Refusal NotOpen = new("NotOpen", "This group isn’t open to join. Ask league staff for a seat.");
    public static readonly Refusal NeedsApproval = new("NeedsApproval",
        "This caucus’s officers approve new members. Ask to join, and their answer will come to your inbox.");
    public static readonly Refusal OnlyCaucusesApprove = new("OnlyCaucusesApprove",
        "Only a caucus can require approval. To limit who joins another group, ask league staff to close it.");
    public static readonly Refusal OnlyCaucusesHide = new("OnlyCaucusesHide",
        "Only a caucus’s seats can be hidden. Everyone with an account can see who sits in other groups.");
    public static readonly Refusal OnlyOwnSeat = new("OnlyOwnSeat", "Only its holder can hide or show a seat. Sign in to change yours.");
    public static readonly Refusal HoldsNoOffice = new("HoldsNoOffice",
        "You hold no office in this caucus. To be listed as a member of an open roster, show your seat.");
    public static readonly Refusal NoSuchDiscussion = new("NoSuchDiscussion", "Open the discussion, and answer the question there.");
    public static readonly Refusal OnlyOfficials = new("OnlyOfficials",
        "Only officials of member cities can join. If you are one, ask league staff to check your account.");
    public static readonly Refusal OtherDivision = new("OtherDivision",
        "Your city is in another division. Find it in the list of member cities.");
    public static readonly Refusal OtherCity = new("OtherCity",
        "Your city isn’t on this group’s list. If it should be, ask league staff to add it.");
    public static readonly Refusal OtherOffice = new("OtherOffice",
        "Your job title isn’t on this department’s list. If you do this work, ask league staff to add you.");
    public static readonly Refusal NoSuchList = new("NoSuchList", "Only exchanges can list cities. Only departments can list job titles.");
    public static readonly Refusal BadCities = new("BadCities", $"List up to {Eligibility.MaxCities} cities, each one once.");
    public static readonly Refusal BadTitles = new("BadTitles",
        $"List up to {Eligibility.MaxTitles} job titles, such as City Clerk, each of up to {Eligibility.MaxTitleLength} characters.");
    public static readonly Refusal OfficeFilled = new("OfficeFilled", "That office is filled. Vacate it on the group’s page first.");
    public static readonly Refusal AskToLeave = new("AskToLeave", "To give up this seat, ask whoever appointed you, or league staff.");

    public static readonly Refusal LobbyistIsNotStaff = new("LobbyistIsNotStaff", "Choose a member of league staff as the lobbyist.");
    public static readonly Refusal ContactTooLong = new("ContactTooLong",
        $"Say how to reach the lobbyist in up to {Lobbyist.MaxContactLength} characters.");

    public static readonly Refusal HasLeagueClerk = new("HasLeagueClerk",
        "The league’s clerk keeps this group’s record. For a clerk of its own, ask league staff to add one.");

    public static readonly Refusal SecretaryNeedsVote = new("SecretaryNeedsVote",
        "Choose a voting member of this group. League staff can add anyone else as its clerk.");

    public static readonly Refusal MeetingUnderWay = new("MeetingUnderWay",
        "A meeting of one of this person’s groups is under way. Try again once it has adjourned.");
}
