namespace CalCities.Collab.Elections;

public static class ElectionRefusals
{
    public static readonly Refusal OnlyOfficers = new("OnlyOfficers",
        "Only the group’s officers, its clerk and league staff run an election. Ask one of them.");
    public static readonly Refusal OwnElection = new("OwnElection",
        "A candidate can’t run the election, even after withdrawing. Ask another officer, the clerk or league staff.");
    public static readonly Refusal HasRunIt = new("HasRunIt",
        "Someone who has helped run this election can’t stand in it. To let them stand, end it and plan another.");
    public static readonly Refusal NeedsSecondPerson = new("NeedsSecondPerson",
        "After the close, a second person must agree to void a round. Ask another officer, an inspector, the clerk or league staff.");
    public static readonly Refusal OnlyItsMembers = new("OnlyItsMembers", "Only the group’s members nominate. Join it, or ask a member.");
    public static readonly Refusal OnlyTheNominee = new("OnlyTheNominee",
        "Only the nominee can answer, or the clerk or league staff for them.");
    public static readonly Refusal OnlyInspectors = new("OnlyInspectors",
        "Only the inspectors enter counts and lots. Without any, league staff enter paper ballots and lots.");
    public static readonly Refusal NoVote = new("NoVote",
        "You have no vote in this round. The voters were set when it opened. Ask the clerk.");
    public static readonly Refusal NoSuchElection = new("NoSuchElection",
        "There is no such election or group. Find it on the group’s page.");
    public static readonly Refusal BadTitle = new("BadTitle", $"Give it a title of up to {ElectionPlan.MaxTitleLength} characters.");
    public static readonly Refusal BadQuorum = new("BadQuorum",
        "Enter how many ballots must come back: at least 1, and no more than there are voters.");
    public static readonly Refusal BadInspectors = new("BadInspectors",
        "Name one inspector or three, or none. An inspector can’t be a nominee or a former candidate.");
    public static readonly Refusal BadElectors = new("BadElectors",
        "Cities vote in the General Assembly, and may in a division. Elsewhere members vote.");
    public static readonly Refusal BadQuestion = new("BadQuestion",
        $"State the proposed action in up to {ElectionPlan.MaxQuestionLength} characters, with no offices, paper or meeting.");
    public static readonly Refusal NotInWriting = new("NotInWriting",
        "Committees act only in meetings, and the Board also by unanimous consent. Put this on an agenda.");
    public static readonly Refusal Appointed = new("Appointed", "This group’s officers are appointed. Ask league staff about a change.");
    public static readonly Refusal BadOffices = new("BadOffices",
        $"List 1 to {ElectionPlan.MaxOffices} different offices, each with 1 to {ElectionPlan.MaxSeats} seats. Only one can preside.");
    public static readonly Refusal BadMethod = new("BadMethod",
        "A runoff fills one seat. For an office with several, choose another method.");
    public static readonly Refusal BadTerm = new("BadTerm", "Enter a coming day on which the term begins, or leave it empty.");
    public static readonly Refusal Frozen = new("Frozen",
        "Only titles and the day of taking office can be corrected now. For other changes, end this election and plan another.");
    public static readonly Refusal OfficeHasNominees = new("OfficeHasNominees",
        "An office with nominees can’t be removed or become another kind. Have them withdraw first.");
    public static readonly Refusal HasEnded = new("HasEnded", "This election has ended. Plan another to vote again.");
    public static readonly Refusal NominationsClosed = new("NominationsClosed",
        "Nominations closed when voting opened, or that office is filled.");
    public static readonly Refusal NotEligible = new("NotEligible",
        "Nominate someone who has a seat in this group and isn’t an inspector.");
    public static readonly Refusal AccountSuspended = new("AccountSuspended",
        "This person has left office, or their account is suspended. Nominate someone else, or ask league staff to reinstate it first.");
    public static readonly Refusal OneOffice = new("OneOffice", "One person stands for one office. Withdraw the other nomination first.");
    public static readonly Refusal TooManyNominees = new("TooManyNominees",
        $"An election takes {NominationRules.MaxNominees} nominations. Hold another for the remaining offices.");
    public static readonly Refusal BadStatement = new("BadStatement",
        $"Keep the statement to {NominationRules.MaxStatementLength} characters.");
    public static readonly Refusal TooLateToWithdraw = new("TooLateToWithdraw",
        "The votes are counted. Someone who won’t serve tells league staff, who free the office.");
    public static readonly Refusal Changed = new("Changed", "The election has moved on since you looked. Look again.");
    public static readonly Refusal NoCandidates = new("NoCandidates", "Nobody has accepted a nomination yet.");
    public static readonly Refusal NotInSession = new("NotInSession",
        "This vote is taken in a meeting of the group. Post its agenda in time and call it to order, or name another meeting in the plan.");
    public static readonly Refusal BadDeadline = new("BadDeadline",
        "Choose a closing time within the next 90 days. A written ballot needs one; a consent has none.");

    public static Refusal CloseMovedMeanwhile(DateTimeOffset closes) => new("CloseMovedMeanwhile",
        $"Someone has just set the closing time to {California.DateAndTime(closes)}, so yours isn’t saved yet. Save again to replace it.");

    public static readonly Refusal TooSoon = new("TooSoon", "An earlier closing time must leave voters a full day. Choose a later one.");
    public static readonly Refusal NotOpen = new("NotOpen", "Voting has closed, so this ballot was not counted.");
    public static readonly Refusal MeetingIsOver = new("MeetingIsOver",
        "This vote was taken in a meeting that has adjourned, so this ballot was not counted.");
    public static readonly Refusal OnPaper = new("OnPaper", "This vote is on paper. The inspectors enter the ballots, which closes it.");
    public static readonly Refusal TakenInTheRoom = new("TakenInTheRoom",
        "This round was opened for a vote in the room, and takes no ballots. Void it and open another, or end it and elect in a meeting.");
    public static readonly Refusal BadBallot = new("BadBallot",
        "Mark only candidates on this ballot, each once, and no more than it allows.");
    public static readonly Refusal Final = new("Final", "Your answer is recorded, and the law doesn’t let you change it.");
    public static readonly Refusal NotYet = new("NotYet", "Voting stays open until its closing time, unless all who can have voted.");
    public static readonly Refusal HeldOpen = new("HeldOpen",
        $"A second vote stays open for {SecondVoteRules.LeastMinutes} minutes, unless all who could vote in the first have voted or have "
        + "checked themselves out. Wait, or remind them.");
    public static readonly Refusal JustVotedOn = new("JustVotedOn",
        "A meeting has just voted on that office, so it takes a second vote under that title. Open one, or plan another election.");
    public static readonly Refusal OtherVoters = new("OtherVoters",
        "A second vote for an office needs the same voters as the first: members again, or cities again. Correct the plan.");
    public static readonly Refusal VoteIsKept = new("VoteIsKept",
        "This seat’s member, or the alternate who had it in the first vote, comes first. You can vote if they don’t, "
        + $"in a secret vote once they check out or {SecondVoteRules.LeastMinutes} minutes have passed.");
    public static readonly Refusal BadPapers = new("BadPapers",
        "Enter each race’s ballots, with its candidates only, and no more ballots than there are voters.");
    public static readonly Refusal NoQuorum = new("NoQuorum", "Too few ballots came back. Void this round, and open another.");
    public static readonly Refusal LotDue = new("LotDue", "A tie has stopped the count. The inspectors must draw lots and enter the name.");
    public static readonly Refusal AnotherElection = new("AnotherElection",
        "Another election for one of these offices hasn’t ended. Find it in the group’s tab Meetings, and have it declared or ended.");
    public static readonly Refusal PlanNotNoted = new("PlanNotNoted",
        "The plan is still being checked against the group’s other elections. Try again in a moment, or save the plan again.");
    public static readonly Refusal NominationsStillOpen = new("NominationsStillOpen",
        $"Members have {OfficeRules.NominationDays} days to nominate. Wait, open voting, or hold the election in a meeting with a quorum.");
    public static readonly Refusal NeedsVote = new("NeedsVote",
        "One of these candidates wasn’t elected in an earlier vote for that office, so it takes another vote. Open voting.");
    public static readonly Refusal NeedsFullVote = new("NeedsFullVote",
        "The winner wasn’t elected in an earlier vote for that office. This one needed ballots from most voters and at least "
        + $"{OfficeRules.LeastBallots}, or, outside a meeting, a closing time a full day away. Void this round, and open another.");
    public static readonly Refusal BadReason = new("BadReason", $"Say why, in up to {RoundRules.MaxReasonLength} characters.");

    public static Refusal NomineeSuspended(string name) => new("NomineeSuspended",
        $"{name} has left office, or their account is suspended. League staff can withdraw the nomination, or reinstate the account.");

    public static Refusal WinnerSuspended(string name) => new("WinnerSuspended",
        $"{name} has left office, or their account is suspended, so they can’t be declared elected. Ask league staff to reinstate the "
        + "account. Or void this round, have the nomination withdrawn, and vote again.");
}
