using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

/// <param name="Legislator">Null for someone whom the Legislature's extract doesn't have yet.</param>
/// <param name="Name">As roll calls spell it.</param>
public sealed record HearingMember(LegislatorId? Legislator, string Name, CommitteeRole Role)
{
    public string Key => Legislator?.Value ?? Name;

    public Ballot BallotIn(IEnumerable<MemberVote> votes) =>
        votes.FirstOrDefault(vote => (vote.Legislator?.Value ?? vote.Name) == Key)?.Ballot ?? Ballot.NotVoting;
}

/// <summary>Who votes at a hearing, as the roll is called: chair, vice chair, then by name. Seats includes vacant ones.</summary>
public sealed record HearingMembers(ImmutableArray<HearingMember> All, int Seats)
{
    public int AyesToPass => Outcomes.Majority(Seats);

    /// <summary>Null unless the hearing has a <see cref="RosterOf"/> that is confirmed for the session of its bills.</summary>
    public static HearingMembers? Of(HearingId hearing, HearingView view, Legislature legislature)
    {
        var session = view.Bills.Max(bill => bill.Bill.Number?.Years) ?? legislature.LatestSession;
        if (RosterOf(hearing, view, legislature) is not { Members.IsEmpty: false } roster || !roster.IsConfirmedFor(session))
            return null;
        var members = roster.Members.Select(member => (Member: member, Term: TermOf(member)))
            .OrderBy(one => (one.Member.Role == CommitteeRole.Member, one.Member.Role))
            .ThenBy(one => one.Term?.Last ?? one.Member.Name.Split(' ')[^1], SearchText.Alphabetical)
            .Select(one => new HearingMember(one.Member.Legislator, one.Term?.Names.LastOrDefault() ?? one.Member.Name, one.Member.Role));
        return new([.. members], roster.Seats);

        Term? TermOf(CommitteeMember member) => member.Legislator is { } id ? legislature.Find(id)?.Latest : null;
    }

    /// <summary>The committee's list, confirmed or not. Null for a floor or a subcommittee, and where the hub has none.</summary>
    public static CommitteeRoster? RosterOf(HearingId hearing, HearingView view, Legislature legislature)
    {
        if (hearing.IsFloor || view.StaffArrangement is { IsSubcommittee: true })
            return null;
        // A hearing that only staff or a bill's history have listed has no name.
        if (view.Committee.Length == 0)
            return legislature.CommitteeWithCode(hearing.Committee);
        var hasHouse = view.Committee.StartsWith($"{hearing.House} ", StringComparison.Ordinal);
        var name = hasHouse ? view.Committee[hearing.House.Length..] : view.Committee;
        return legislature.Committee(Enum.Parse<Chamber>(hearing.House), name);
    }

    /// <summary>A vote for each member. Whoever has none among these didn't vote.</summary>
    public ImmutableArray<MemberVote> EveryonesVote(ImmutableArray<MemberVote> cast) =>
        [.. All.Select(member => new MemberVote(member.Legislator, member.Name, member.BallotIn(cast)))];
}
