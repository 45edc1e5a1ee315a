using CalCities.Collab.Elections;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// The election of one officer in a meeting. Each candidate is put to an ordinary vote, in the order of nomination, and the first one to
/// carry is elected (RONR 12th ed., 46:38). So the results are with the meeting's other votes.
/// </summary>
/// <param name="Item">Under which nominations were last opened.</param>
/// <param name="VotesBefore">The number of the last vote before that.</param>
public sealed record FloorElection(ElectiveOffice Office, int Item, int VotesBefore)
{
    /// <summary>In the order in which they were made.</summary>
    public ImmutableArray<Nomination> Nominations { get; init; } = [];

    /// <summary>Who could take part in each of its votes, the open one included.</summary>
    public ImmutableArray<EarlierVote> Rolls { get; init; } = [];

    /// <summary>Those who have accepted, and have not withdrawn.</summary>
    public IEnumerable<Nomination> Candidates => Nominations.Where(one => one.State == NomineeState.Accepted);

    public Nomination? Find(MemberId nominee) => Nominations.FirstOrDefault(one => one.Member == nominee);

    /// <summary>A member who has accepted stays a candidate in this sense, even after withdrawing.</summary>
    public bool HasCandidate(MemberId member) => Find(member) is { HasAccepted: true };

    /// <summary>Its votes that were closed or voided.</summary>
    public IEnumerable<VoteDone> VotesIn(Session session) => session.Results.Where(done => done.Motion.Elects?.Office == Office);

    /// <summary>The vote that filled the office; null if none stands.</summary>
    public VoteDone? WinIn(Session session) => VotesIn(session).LastOrDefault(done => done is { Stands: true, IsAdopted: true });

    /// <summary>Someone was elected since nominations were last opened.</summary>
    public bool IsDecidedIn(Session session) => WinIn(session)?.Vote.Vote > VotesBefore;

    /// <summary>Whoever has been voted down least often. After the last candidate, the first one is voted on again.</summary>
    public Nomination? NextIn(Session session) => Candidates.MinBy(candidate => VotesIn(session).Count(done =>
        done is { Stands: true, Why.IsDecided: true } && done.Vote.Vote > VotesBefore && done.Motion.Elects!.Member == candidate.Member));

    internal FloorElection With(MemberId nominee, Func<Nomination, Nomination> change) =>
        this with { Nominations = [.. Nominations.Select(one => one.Member == nominee ? change(one) : one)] };
}

/// <param name="Nominator">A seat.</param>
/// <param name="NominatedBy">As that seat was called, and who entered it if another did.</param>
public sealed record Nomination(MemberId Member, string Name, MemberId Nominator, string NominatedBy)
{
    public NomineeState State { get; init; }

    public MemberId? Seconder { get; init; }

    public string SecondedBy { get; init; } = "";

    /// <summary>It stays true after a withdrawal.</summary>
    public bool HasAccepted { get; init; }

    /// <summary>The nominee gave the last answer on their own device.</summary>
    public bool IsOwnAnswer { get; init; }
}

/// <summary>Whom a motion elects, and to what.</summary>
/// <param name="HasLostBefore">The candidate lost an earlier election for this office.</param>
/// <param name="OtherVotes">The day's votes for this office outside this meeting's floor.</param>
public sealed record ElectionMotion(
    MemberId Member, string Name, ElectiveOffice Office, bool HasLostBefore, ImmutableArray<EarlierVote> OtherVotes);

/// <summary>Someone who won an office in a meeting, on the floor or by ballot.</summary>
/// <param name="TermBegins">Null for one who takes office when the meeting adjourns.</param>
public sealed record OfficeWinner(ElectedOfficer Officer, string Name, DateOnly? TermBegins = null);
