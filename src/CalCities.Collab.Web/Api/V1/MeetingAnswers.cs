using System.ComponentModel;

namespace CalCities.Collab.Api.V1;

/// <summary>A meeting in a list.</summary>
public sealed record MeetingRowAnswer(
    string Id, string Title, string Group, string GroupName, bool IsSpecial, DateTimeOffset Starts, string Place,
    [property: Description("\"Planned\", \"RollOpen\", \"InSession\", \"InRecess\", \"Adjourned\" or \"Cancelled\".")] string Stage,
    [property: Description("How often its agenda was posted; 0 before.")] int Revision, bool PostedInTime);

/// <summary>A meeting as you may see it; version counts all that has happened in it, and is 0 while a vote is open of which you may not see yet how it stands. Its votes have an address of their own.</summary>
public sealed record MeetingAnswer(
    string Id, long Version, string Title, string Group, string GroupName, bool IsSpecial, DateTimeOffset Starts, string Stage, int Revision, bool PostedInTime,
    IReadOnlyList<AgendaItemAnswer> Agenda,
    [property: Description("Null before the roll is opened.")] RollAnswer? Roll,
    [property: Description("What is pending, the last motion last.")] IReadOnlyList<MotionAnswer> Motions,
    [property: Description("Whether a body has approved the minutes.")] string Minutes);

/// <summary>An item of the agenda as it stands now; isPosted: it was on an agenda that was posted in time.</summary>
public sealed record AgendaItemAnswer(int Item, string Kind, string Title, string? Bill, string? BillNumber, string? StaffRecommends,
    [property: Description("What a committee recommends, or the body had decided before, where the item came from that; "
        + "staffRecommends is null then.")]
    string? Recommended, bool IsPosted, bool IsUp, bool IsDone,
    [property: Description("Its proposed motions and, on the Board's agenda, those that committees debated on its bill.")]
    IReadOnlyList<ItemDebateAnswer> Debates, IReadOnlyList<ItemFileAnswer> Files,
    [property: Description("On the Board's agenda, what committees did with its bill.")] IReadOnlyList<CommitteeReportAnswer> Committees,
    string? Description, string? Presenter, string? Time);

/// <summary>A motion that was sent to an agenda from a thread.</summary>
public sealed record ItemDebateAnswer(
    [property: Description("The group that debated it.")] string Group, string Words,
    [property: Description("Null unless you may read the thread.")] string? Thread,
    [property: Description("The proposed motion's number in that thread; null with it.")] int? Proposal,
    [property: Description("What the chair approved; null if there is none, it was withdrawn or you may not read it.")] string? Brief);

/// <summary>Who is there, and the quorum.</summary>
public sealed record RollAnswer(int Seats, int Vacancies, int Attending, int QuorumNeeded, bool HasQuorum);

/// <summary>A motion in its present words, by the seats that moved and seconded it.</summary>
public sealed record MotionAnswer(int Motion, string Kind, string Words, string Mover, string? Second);

/// <summary>A vote: open, closed or void. Of an open one ballots are told only as the body's rule has it: yours, or all.</summary>
public sealed record MeetingVoteAnswer(
    int Vote, [property: Description("\"Open\", \"Closed\" or \"Void\".")] string State, int? Item, MotionAnswer Motion, string Method,
    [property: Description("When its roll was called on paper, if it was.")] DateTimeOffset? TakenOnPaper,
    [property: Description("\"Adopted\", \"Rejected\", \"NoQuorum\" or \"VoteAgain\"; null while it is open.")] string? Outcome,
    string? Voided, [property: Description("Why it came out so, a sentence each.")] IReadOnlyList<string> Why,
    [property: Description("The body has taken the decision up again: it doesn't stand.")] bool IsReconsidered,
    [property: Description("Items of a consent calendar on which some seats stood elsewhere than on the rest.")] IReadOnlyList<ItemApartAnswer> Apart,
    [property: Description("Its tally is hidden from you: until the close, or for good if it was voided first.")] bool IsHidden,
    IReadOnlyList<MeetingBallotAnswer> Ballots);

/// <summary>How one item of a consent calendar came out, and why.</summary>
public sealed record ItemApartAnswer(int Item, string Outcome, IReadOnlyList<string> Why);

/// <summary>A seat's ballot with its receipt.</summary>
public sealed record MeetingBallotAnswer(
    string Seat, string Name, string Choice, string Receipt, bool EnteredByClerk, bool TakenOnPaper,
    [property: Description("Who cast it named an interest in the item afterwards.")] bool RecusedSince,
    [property: Description("It was to break a tie, and there was none at the close: it did not count.")] bool HadNoTie,
    [property: Description("The choice at the close, if the clerk has corrected it since; null otherwise.")] string? CorrectedFrom);
