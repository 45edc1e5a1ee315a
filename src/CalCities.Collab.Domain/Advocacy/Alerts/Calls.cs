using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Legislators;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

/// <summary>The vote that calls are about, and what to say.</summary>
/// <param name="Location">The code of the committee or floor.</param>
/// <param name="Body">"Assembly Local Government Committee", "Senate floor".</param>
/// <param name="Points">One talking point on each line.</param>
public sealed record CallScript(string Location, string Body, string Points)
{
    public string[] Lines() => Points.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}

/// <param name="Name">With the title: "Senator Scott Wiener".</param>
public sealed record CallTarget(LegislatorId Legislator, string Name);

/// <summary>What a caller heard from the legislator's office.</summary>
public enum Heard
{
    NotSaid = 0,
    LeftMessage = 1,
    WillVoteYes = 2,
    Undecided = 3,
    WillVoteNo = 4,
}

public sealed record CallReport(MemberId Member, LegislatorId Legislator, Heard Heard, string Note, Byline By, DateTimeOffset At)
{
    /// <summary>The caller's city then; null for the league's own people.</summary>
    public CityId? City { get; init; }

    /// <inheritdoc cref="AlertEvent.CallReported.Own"/>
    public MotionWords? Own { get; init; }

    /// <summary>When the call was first reported. At moves when a note is added.</summary>
    public DateTimeOffset FirstAt { get; init; }
}

/// <summary>The roll call that an alert was about, with the votes of the legislators who were to be called.</summary>
public sealed record CallResult(DateOnly Day, int Sequence, int Ayes, int Noes, bool? Passed, ImmutableArray<TargetVote> Votes)
{
    public Ballot? VoteOf(LegislatorId legislator) => Votes.FirstOrDefault(vote => vote.Legislator == legislator)?.Ballot;

    /// <summary>Only the votes of these legislators: the others would tell whom the league thought undecided.</summary>
    internal CallResult For(ImmutableArray<CallTarget> targets) =>
        this with { Votes = Votes.RemoveAll(vote => !targets.Any(target => target.Legislator == vote.Legislator)) };
}

public sealed record TargetVote(LegislatorId Legislator, Ballot Ballot)
{
    /// <summary>Follows a name: "voted aye".</summary>
    public static string InWords(Ballot ballot) =>
        ballot switch { Ballot.Aye => "voted aye", Ballot.No => "voted no", _ => "did not vote" };
}
