using CalCities.Collab.Elections;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What stands against electing an officer in a meeting.</summary>
public static class FloorElectionRefusals
{
    public static readonly Refusal OnCalendar = new("ElectionOnCalendar",
        "An election is not part of the consent calendar. Call another item, and hold it there.");
    public static readonly Refusal AgendaWasLate = new("AgendaWasLate",
        "This meeting’s agenda wasn’t posted in time, so it can’t elect officers. Hold the election at another meeting.");
    public static readonly Refusal BadOffice = new(
        "BadOffice", $"Enter the office’s title, in up to {ElectionPlan.MaxTitleLength} characters.");
    public static readonly Refusal CitiesVote = new("CitiesVote",
        "Cities vote in the General Assembly, by ballot. Plan the election on its own page.");
    public static readonly Refusal SeveralSeats = new("SeveralSeats",
        "Several members hold that office, so it takes ballots. Plan the election on its own page.");
    public static readonly Refusal WasByBallot = new("WasByBallot",
        "This office was just voted on by ballot, so another vote takes ballots too. Plan the election on its own page.");
    public static readonly Refusal NoElection = new("NoElection", "No election is under way. The chair presses Elect an officer first.");
    public static readonly Refusal NotEligible = new("NomineeNotEligible", "Choose someone who has a voting seat in this group.");
    public static readonly Refusal AccountSuspended = new("NomineeSuspended",
        "That member has left office, or their account is suspended. Choose someone else.");
    public static readonly Refusal NotNominated = new("NotNominated", "That member isn’t nominated. Enter the nomination first.");
    public static readonly Refusal OwnSecond = new("OwnSecond", "The nominator can’t also second. Choose another member, or nobody.");
    public static readonly Refusal SecondedAlready = new("SecondedAlready", "This nomination has a second already. You can speak for it.");
    public static readonly Refusal OwnAnswer = new("OwnAnswer",
        "The nominee answered on their own device, so only they can change it. They press More there.");
    public static readonly Refusal BeingVotedOn = new("BeingVotedOn",
        "A candidate can withdraw only between votes, and before someone is elected. Finish this vote first.");
    public static readonly Refusal NominationsClosed = new(
        "FloorNominationsClosed", "Nominations are closed. The chair can open them again.");
    public static readonly Refusal HasRunIt = new("HasRunTheVote",
        "Someone who has run a vote for this office can’t stand for it at the same meeting. Nominate someone else.");
    public static readonly Refusal NotNext = new("NotNextCandidate",
        "Candidates who have accepted are voted on in the order of their nomination. Look again at who is next.");
    public static readonly Refusal OwnElection = new("RunsOwnElection",
        "A candidate can’t run the election, even after withdrawing. Another officer or the clerk does, or a member is named to preside.");
    public static readonly Refusal CorrectsOwnElection = new("CorrectsOwnElection",
        "This changes an election in which you were a candidate. Two other officers have to correct it. The league’s clerk can be one.");
    public static readonly Refusal NeedsTwoToVoid = new("NeedsTwoToVoid",
        "It takes two officers to void a closed vote on a candidate. Open the minutes and press Correct beside it.");
    public static readonly Refusal NeedsFullVote = new("CandidateNeedsFullVote",
        "This candidate lost an earlier election for the office, so most of those present have to vote, and at least "
        + $"{OfficeRules.LeastBallots}. Count those who abstain too, or void this vote.");

    public static Refusal NominatedAlready(string name) => new("NominatedAlready",
        $"{MinutesNames.AsSubject(name)} is nominated already. Choose someone else.");

    public static Refusal CandidateGone(string name) => new("CandidateGone",
        $"{MinutesNames.AsSubject(name)} has no seat now, or a suspended account. Enter that they withdraw. "
        + "Or ask league staff to reinstate the account, or to record that they left office.");

    public static Refusal WaitsForVoters(DateTimeOffset until) => new("WaitsForVoters",
        "Someone who could vote earlier for this office is marked as away. They can check in again, or check out on their own device. "
        + $"Otherwise this vote stays open until {California.Time(until)}");

    public static Refusal CountEveryone(DateTimeOffset until) => new("CountEveryone",
        $"In a second vote, count all who could vote in the first, abstentions too. Or wait until {California.Time(until)}");
}
