using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Elections;

/// <summary>Who casts an elector's ballot: an alternate, or with null the seat's holder or the city's delegate or clerk.</summary>
public sealed record SeatVoter(string Elector, MemberId? Alternate);

/// <summary>A meeting's roll when a round opened.</summary>
/// <param name="Line">See <see cref="RollMoves.Line"/>.</param>
/// <param name="Alternates">Those who had an elector's vote.</param>
public sealed record OpeningRoll(MeetingId Meeting, long Line, ImmutableArray<SeatVoter> Alternates);

/// <summary>A round follows a meeting's vote for the same office. These keep their vote, whatever the roll says.</summary>
/// <param name="Holders">The electors whose own holder keeps it, in ordinal order.</param>
/// <param name="Alternates">Of two for one elector, the one who had the vote first comes first.</param>
/// <param name="CheckedOut">They could vote then, and have checked themselves out since. They are only told.</param>
/// <param name="Until">It can close sooner only if nobody is waited for.</param>
/// <param name="IsRunoff">It goes on from declared rounds of its own election, and so replaces no result.</param>
public sealed record SecondVote(
    ImmutableArray<string> Holders, ImmutableArray<SeatVoter> Alternates, ImmutableArray<SeatVoter> CheckedOut, DateTimeOffset Until,
    bool IsRunoff)
{
    public IEnumerable<SeatVoter> Voters() => Holders.Select(elector => new SeatVoter(elector, null)).Concat(Alternates);

    internal bool HasHolder(string elector) => Holders.BinarySearch(elector, StringComparer.Ordinal) >= 0;

    /// <summary>Whether the first has the better right to a ballot: the holder, then alternates who keep it, then others.</summary>
    internal bool Precedes(SeatVoter first, SeatVoter second) => RankOf(first) < RankOf(second);

    private int RankOf(SeatVoter voter) => voter.Alternate is null ? -1 : Alternates.IndexOf(voter) is >= 0 and var at ? at : int.MaxValue;
}

/// <summary>A round that was held in a meeting, as a later one has to know it.</summary>
/// <param name="Offices">Under the titles on its ballot, and those that they have now.</param>
public sealed record EarlierVote(
    MeetingId Meeting, long Line, DateTimeOffset OpenedAt, RoundState State, bool HasClosed, bool ByCity,
    ImmutableArray<ElectiveOffice> Offices, ImmutableArray<SeatVoter> Voters)
{
    /// <summary>It was a meeting's own vote, and not one by an election's ballots.</summary>
    public bool IsOnFloor { get; init; }
}

/// <summary>The group's other recent votes on offices. The dispatcher tells this under the command's own stream.</summary>
public sealed record EarlierVotes(ImmutableArray<EarlierVote> Votes) : Fact
{
    /// <summary>Elections that ended longer ago are not looked at. No meeting sits that long.</summary>
    public static readonly TimeSpan LookBack = TimeSpan.FromDays(30);

    public static EarlierVotes In(params IEnumerable<Election> elections) => new(
    [
        .. from election in elections
           from round in election.Rounds
           where round.Roll is not null && round.IsVote
           let titles = round.Races.Select(race => election.Plan!.FindOffice(race.Office)?.AsElective()).OfType<ElectiveOffice>()
           select new EarlierVote(
               round.Roll!.Meeting, round.Roll.Line, round.OpenedAt, round.State, round.HasClosed, election.Plan!.ByCity,
               [.. round.Offices.Union(titles)], [.. VotersOf(round)])
           {
               IsOnFloor = round.Floor is not null,
           },
    ]);

    private static IEnumerable<SeatVoter> VotersOf(VotingRound round) =>
        round.Electors.Select(round.VoterAtOpening).Concat(round.LateVoters);
}
