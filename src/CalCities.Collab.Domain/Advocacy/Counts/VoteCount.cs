using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

/// <summary>What a city has done toward one legislator. Called is about this vote. IsAsked: an open alert asks it to call them.</summary>
public sealed record CityEffort(CityRow City, bool Wrote, bool Called, bool IsAsked)
{
    /// <summary>The position that it wrote or called for, if that is its own and not the league's.</summary>
    public Voting.Position? Own { get; init; }

    public bool HasActed => Wrote || Called || Own is not null;

    /// <summary>A letter is no call, and cities that wrote are the best callers.</summary>
    public bool CanBeAsked => !Called && !IsAsked && Own is null;
}

/// <summary>One member of the body that is counted. Person is null for someone whom the hub can't link.</summary>
public sealed record CountRow(string Name, Legislator? Person, CommitteeRole Role, LeanEntry? Entry, Ballot? Voted)
{
    public Lean Lean => Entry?.Lean ?? Lean.Unknown;

    public string Key => Person?.Id.Value ?? Name;

    /// <summary>The committee's list still has them, though they no longer sit in its house.</summary>
    public bool HasLeft { get; init; }

    /// <summary>The entry that has the reason, which may be about an earlier lean.</summary>
    public LeanEntry? Why { get; init; }

    public ImmutableArray<CountEvent.MeetingNoted> Meetings { get; init; } = [];

    public ImmutableArray<(RollCall RollCall, Ballot Ballot)> Earlier { get; init; } = [];

    public ImmutableArray<CityEffort> Cities { get; init; } = [];

    public ImmutableArray<CallReport> Reports { get; init; } = [];
}

/// <summary>A bill's count in one committee or floor. After the vote, leans are those of its day.</summary>
/// <param name="Needs">Null for a committee whose size isn't confirmed.</param>
public sealed record VoteCount(Venue Venue, VotesNeeded? Needs, ImmutableArray<CountRow> Rows, RollCall? Result)
{
    public int LikelyAyes => Rows.Count(row => row.Lean is Lean.Yes or Lean.LeaningYes);

    /// <summary>The body's earlier vote, where the bill is counted again.</summary>
    public RollCall? Earlier { get; init; }

    public bool IsReconsidered { get; init; }

    /// <summary>The session that the list of members is of, if that isn't the bill's.</summary>
    public string? OtherSession { get; init; }

    /// <summary>Whether the members, and with them a committee's threshold, may be wrong.</summary>
    public bool IsRosterInDoubt => Result is null && (Needs is null || OtherSession is not null || Rows.Any(row => row.Person is null));

    /// <param name="again">Count for another vote, though the hub knows of no reconsideration.</param>
    public static VoteCount Of(BillView bill, Venue venue, Legislature legislature, CountView leans, bool again = false)
    {
        var latest = venue.VoteOn(bill);
        var isReconsidered = latest is not null && bill.End is null && venue.HasReconsidered(bill, latest);
        var result = again || isReconsidered ? null : latest;
        var votes = bill.RollCalls
            .SelectMany(call => call.Votes ?? [], (call, vote) => (Call: call, vote.Ballot, Person: Voter(call, vote)))
            .ToLookup(vote => vote.Person?.Id);
        var roster = venue.IsFloor ? legislature.Floor(venue.Chamber) : legislature.Committee(venue.Chamber, venue.Name);
        var members = roster?.Members ?? [];
        // The roll call knows best who sat on that day, and stands in for a list that the hub doesn't have.
        var roll = result ?? (roster is null ? latest : null);
        ImmutableArray<CountRow> rows = roll?.Votes is { } cast
            ?
            [
                .. cast.Select(vote => Row(vote.Name, Voter(roll, vote), result is null ? null : vote.Ballot))
                    .DistinctBy(row => row.Key, StringComparer.Ordinal),
            ]
            :
            [
                .. members.Select(one => Row(one.Name, one.Legislator is { } id ? legislature.Find(id) : null, null)),
                .. (roster?.Departed ?? []).Select(one => Row(one.Name, null, null) with { HasLeft = true }),
            ];
        var print = bill.Versions.FirstOrDefault(version => !(version.Date > result?.Date));
        var isSizeKnown = venue.IsFloor || roll?.Votes is not null || roster?.IsConfirmedFor(bill.Number!.Years) is true;
        var needs = venue.IsFloor
            ? VotesNeeded.OnFloor(venue.Chamber, print?.VoteRequired, print?.Urgency == true || bill.Number!.Measure is "ACA" or "SCA")
            : VotesNeeded.InCommittee(rows.Length);
        return new(venue, isSizeKnown ? needs : null, rows, result)
        {
            Earlier = result is null ? latest : null,
            IsReconsidered = isReconsidered,
            OtherSession = roster?.Years == bill.Number!.Years ? null : roster?.Years,
        };

        Legislator? Voter(RollCall call, RollCallVote vote) =>
            legislature.Named(bill.Number!.Years, District.ChamberOf(call.Location), vote.Name, call.Date);

        CountRow Row(string name, Legislator? person, Ballot? voted)
        {
            if (person is null)
                return new(name, null, CommitteeRole.Member, null, voted);
            var role = members.FirstOrDefault(member => member.Legislator == person.Id)?.Role ?? CommitteeRole.Member;
            var earlier = votes[person.Id].Where(vote => !ReferenceEquals(vote.Call, result) && !(vote.Call.Date > result?.Date));
            return new(person.Name, person, role, leans.Of(person.Id, result?.Date), voted)
            {
                Earlier = [.. earlier.Select(vote => (vote.Call, vote.Ballot))],
                Why = leans.ReasonOf(person.Id, result?.Date),
                Meetings = leans.MeetingsWith(person.Id),
            };
        }
    }
}
