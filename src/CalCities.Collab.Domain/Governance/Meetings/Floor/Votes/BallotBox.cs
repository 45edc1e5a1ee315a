using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>One vote, on these words of the motion, with the ballots by seat.</summary>
public sealed record BallotBox(
    int Vote, int Motion, VoteMethod Method, VotingRule Rule, ImmutableSortedDictionary<string, Choice> Ballots,
    ImmutableSortedDictionary<string, Silence> Silent, CountedHands? Hands, int Wording, DateTimeOffset Opened)
{
    /// <summary>How long the window for objections has waited in all, without the waiting under way.</summary>
    public TimeSpan Waited { get; init; }

    /// <summary>Since when the window for objections waits; null when it runs.</summary>
    public DateTimeOffset? WaitsSince { get; init; }

    /// <summary>Seats that asked for more time, the last one last; each once a vote.</summary>
    public ImmutableArray<MemberId> AskedForTime { get; init; } = [];

    /// <summary>When the clock of a roll call reminds; null without one.</summary>
    public DateTimeOffset? RemindAt { get; init; }

    /// <summary>Seats that were called once and did not answer, the last one last.</summary>
    public ImmutableArray<MemberId> Unanswered { get; init; } = [];

    /// <summary>Who cast the ballot of a seat in which another has sat down since: it stands, and the newcomer may change it.</summary>
    public ImmutableSortedDictionary<string, MeetingSeat> Former { get; init; } = ByMember<MeetingSeat>.None;

    /// <summary>Seats whose ballots were entered by another, or from paper: until the vote is closed they can be taken out again.</summary>
    public ImmutableHashSet<MemberId> Entered { get; init; } = [];

    /// <summary>
    /// What was cast last in a seat by whoever sits there themselves: it counts again when what was entered in its place is taken out.
    /// </summary>
    public ImmutableSortedDictionary<string, Choice> Own { get; init; } = ByMember<Choice>.None;

    /// <summary>Seats filled during this vote, each with the one before it whose ballot stands: a seat votes once.</summary>
    public ImmutableDictionary<MemberId, MemberId> Successors { get; init; } = ImmutableDictionary<MemberId, MemberId>.Empty;

    /// <summary>Null unless it began as a voice vote or unanimous consent, and became a roll call.</summary>
    public RollCallDemand? Demand { get; init; }

    /// <summary>It has a ballot, or a word why not.</summary>
    public bool HasAnswered(MemberId seat) => HasBallot(seat) || Silent.ContainsKey(seat.Value);

    public bool HasBallot(MemberId seat) => Ballots.ContainsKey(seat.Value);

    /// <summary>A seat as it was when its ballot was cast; as it is, where nobody else has sat down in it since.</summary>
    public MeetingSeat CastBy(MeetingSeat seat) => Former.GetValueOrDefault(seat.Seat.Holder.Value, seat);

    /// <summary>When it was taken on paper, if it was: its ballots are entered from the sheet.</summary>
    public DateTimeOffset? TakenOnPaper { get; init; }

    /// <summary>When objections to unanimous consent can no more be made, if the window does not wait.</summary>
    public DateTimeOffset WindowEnds(int seconds) => Opened.AddSeconds(seconds) + Waited;
}

/// <summary>Seat: who asked for the roll call; null where the chair ordered it.</summary>
public sealed record RollCallDemand(MemberId? Seat);

public sealed record CountedHands(int Yes, int No, int Abstain)
{
    internal long Total => (long)Yes + No + Abstain;
}

public enum Choice
{
    Yes = 0,
    No = 1,
    Abstain = 2,
}

/// <summary>Why a seat that is present has no ballot.</summary>
public enum Silence
{
    /// <summary>Called twice and did not vote.</summary>
    NotVoting = 0,
    /// <summary>Remote, and not to be reached.</summary>
    Unreachable = 1,
}
