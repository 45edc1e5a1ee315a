using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Simulation;

/// <summary>An agenda item as the members saw it when they voted. Words: what the motion would do with it.</summary>
public sealed record Matter(AgendaItem Item, MotionWords? Words)
{
    public BillId? Bill => Item.Text.Bill;

    public static bool IsBeforeVoters(BillId? bill) => bill?.Number?.Measure is "PROP" or "INIT";
}

/// <summary>A vote as the members remember it: the words on the ballot and how each of them voted.</summary>
public sealed class TakenVote(GroupId body, MeetingId meeting, int number, StatedMotion motion, ImmutableArray<Matter> matters)
{
    public GroupId Body => body;
    public MeetingId Meeting => meeting;
    public int Number => number;
    public StatedMotion Motion => motion;
    public ImmutableArray<Matter> Matters => matters;
    public IDictionary<MemberId, bool> Ballots { get; } = new Dictionary<MemberId, bool>();
    public bool IsVoid { get; set; }

    /// <summary>The vote that this one would reconsider.</summary>
    public TakenVote? Reconsiders { get; init; }

    /// <summary>The main motion that was pending under this one, if the body had amended it.</summary>
    public MotionWords? Amended { get; init; }

    public int Yes => Ballots.Values.Count(isYes => isYes);
    public int No => Ballots.Count - Yes;
    public bool Passed => PassesWith(Yes);

    /// <summary>One changed ballot could turn it.</summary>
    public bool IsClose => PassesWith(Yes - 1) != PassesWith(Yes + 1);

    private bool PassesWith(int yes) => NeedsTwoThirds ? 3 * yes >= 2 * Ballots.Count : 2 * yes > Ballots.Count;

    private bool NeedsTwoThirds => (body == GroupId.Board || body == GroupId.Assembly)
        && motion is { Kind: MotionKind.Main or MotionKind.Substitute, Words.Position: not null }
        && matters.Any(matter => Matter.IsBeforeVoters(matter.Bill));

    /// <summary>A substitute that fails leaves the matter open.</summary>
    public bool Decides => motion.Kind == MotionKind.Main || (motion.Kind == MotionKind.Substitute && Passed);

    /// <summary>The items of a consent calendar that fails are still before the body.</summary>
    public bool Settles => Decides && (Passed || motion.Covers.IsEmpty);

    public bool SendsOn => Passed && motion.To is not null;

    public bool IsOn(int item) => matters.Any(matter => matter.Item.Item == item);

    public override string ToString() => FormattableString.Invariant($"vote {number} of {meeting}");
}

/// <summary>A motion that a chair sent from a thread, after so many votes of the league.</summary>
public sealed record SentMotion(ThreadId Thread, GroupId Body, BillId Bill, MotionWords Words, int VotesBefore);

/// <summary>What stands, worked out from what people did. It reads no event and calls none of the hub's rules.</summary>
public sealed class LeagueModel
{
    /// <summary>In the order in which they were taken.</summary>
    public IList<TakenVote> Votes { get; } = [];

    /// <summary>The titles of the items that clerks wrote, each with its bill.</summary>
    public IDictionary<string, BillId?> Written { get; } = new Dictionary<string, BillId?>(StringComparer.Ordinal);

    /// <summary>The titles of items that a clerk tabled, or on which a body adjourned with a motion pending.</summary>
    public ISet<string> PutOff { get; } = new HashSet<string>(StringComparer.Ordinal);

    public IList<SentMotion> Sent { get; } = [];

    public IEnumerable<TakenVote> Standing => Votes.Where(Stands);

    public bool Stands(TakenVote vote) => !vote.IsVoid && !IsReconsidered(vote);

    public bool IsReconsidered(TakenVote vote) => Votes.Any(later => later.Reconsiders == vote && later is { IsVoid: false, Passed: true });

    public bool IsAfter(TakenVote vote, TakenVote other) => Votes.IndexOf(vote) > Votes.IndexOf(other);

    /// <summary>The positions that were adopted on a bill and stand, the newest last.</summary>
    public IEnumerable<(TakenVote Vote, MotionWords Words)> Positions(BillId bill) =>
        from vote in Votes
        where vote is { Decides: true, Passed: true }
        from matter in vote.Matters
        where matter.Bill == bill && matter.Words?.Position is not null && Stands(vote)
        select (vote, matter.Words!);

    /// <summary>The vote since a motion was sent that adopted its words or, for a position, any position on its bill.</summary>
    public TakenVote? Settling(SentMotion sent) => Votes.Skip(sent.VotesBefore).FirstOrDefault(vote =>
        vote.Body == sent.Body && vote is { Decides: true, Passed: true } && Stands(vote) && vote.Matters.Any(matter =>
            matter.Bill == sent.Bill
            && (matter.Words == sent.Words || (matter.Words?.Position, sent.Words.Position) is (not null, not null))));

    public bool IsDealtWith(MeetingId meeting, int item) =>
        Votes.Any(vote => vote.Meeting == meeting && vote.IsOn(item) && (vote.Settles || vote.SendsOn) && Stands(vote));
}
