using System.Collections.Immutable;
using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

/// <summary>What a city has done toward one legislator. IsAsked: an open alert asks it to call them.</summary>
public sealed record CityEffort(CityRow City, bool Wrote, bool Called, bool IsAsked)
{
    public bool HasActed => Wrote || Called;
}

/// <summary>One member of the body that is counted. Person is null for someone whom the hub can't link.</summary>
public sealed record CountRow(string Name, Legislator? Person, CommitteeRole Role, LeanEntry? Entry, Ballot? Voted)
{
    public Lean Lean => Entry?.Lean ?? Lean.Unknown;

    public string Key => Person?.Id.Value ?? Name;

    public ImmutableArray<(RollCall RollCall, Ballot Ballot)> Earlier { get; init; } = [];

    public ImmutableArray<CityEffort> Cities { get; init; } = [];

    public ImmutableArray<CallReport> Reports { get; init; } = [];
}

/// <summary>A bill's count in one committee or floor. After the vote, leans are those of its day.</summary>
public sealed record VoteCount(Venue Venue, VotesNeeded Needs, ImmutableArray<CountRow> Rows, RollCall? Result)
{
    public int LikelyAyes => Rows.Count(row => row.Lean is Lean.Yes or Lean.LeaningYes);

    public static VoteCount Of(BillView bill, Venue venue, Legislature legislature, CountView leans)
    {
        var result = venue.ResultOf(bill);
        var votes = bill.RollCalls
            .SelectMany(call => call.Votes ?? [], (call, vote) => (Call: call, vote.Ballot, Person: Voter(call, vote)))
            .ToLookup(vote => vote.Person?.Id);
        var members = venue.IsFloor
            ? legislature.Sitting.Where(one => one.Latest.District.Chamber == venue.Chamber)
                .Select(one => new CommitteeMember(one.Id, one.Name, CommitteeRole.Member)).ToImmutableArray()
            : legislature.Committee(venue.Chamber, venue.Name)?.Members ?? [];
        // The roll call knows best who sat on that day.
        ImmutableArray<CountRow> rows = result?.Votes is { } cast
            ? [.. cast.Select(vote => Row(vote.Name, Voter(result, vote), vote.Ballot)).DistinctBy(row => row.Key, StringComparer.Ordinal)]
            : [.. members.Select(one => Row(one.Name, one.Legislator is { } id ? legislature.Find(id) : null, null))];
        var print = bill.Versions.FirstOrDefault(version => !(version.Date > result?.Date));
        var needs = venue.IsFloor
            ? VotesNeeded.OnFloor(venue.Chamber, print?.VoteRequired, print?.Urgency == true || bill.Number!.Measure is "ACA" or "SCA")
            : VotesNeeded.InCommittee(rows.Length);
        return new(venue, needs, rows, result);

        Legislator? Voter(RollCall call, RollCallVote vote) =>
            legislature.Named(bill.Number!.Years, District.ChamberOf(call.Location), vote.Name, call.Date);

        CountRow Row(string name, Legislator? person, Ballot? voted)
        {
            if (person is null)
                return new(name, null, CommitteeRole.Member, null, voted);
            var role = members.FirstOrDefault(member => member.Legislator == person.Id)?.Role ?? CommitteeRole.Member;
            var earlier = votes[person.Id].Where(vote => !ReferenceEquals(vote.Call, result) && !(vote.Call.Date > result?.Date));
            return new(person.Name, person, role, leans.Of(person.Id, result?.Date), voted)
            { Earlier = [.. earlier.Select(vote => (vote.Call, vote.Ballot))] };
        }
    }
}
