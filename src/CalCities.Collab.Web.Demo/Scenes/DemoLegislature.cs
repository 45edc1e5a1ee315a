using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Legislators;
using static System.FormattableString;

namespace CalCities.Collab.Demo.Scenes;

/// <summary>
/// The demonstration's Legislature. Each seat is named by its district, so that no real legislator gets a made-up lean or vote. Assembly
/// District 4 has the id 4, and Senate District 3 the id 83.
/// </summary>
internal static class DemoLegislature
{
    private const string Years = "20252026";

    /// <summary>It shares no factor with 40 or 80, so stepping by it meets every seat once.</summary>
    private const int Stride = 13;

    private static readonly ImmutableArray<District> Seats =
    [
        .. from chamber in Enum.GetValues<Chamber>()
           from number in Enumerable.Range(1, District.SeatsIn(chamber))
           select new District(chamber, number),
    ];

    public static LegislatureCommand Members =>
        new LegislatureCommand.Observe([.. Seats.Select(seat => new SeenSeat(Years, seat, NameOf(seat), "", NameOf(seat), "", true))]);

    /// <summary>The numbers are of the block that is kept for fiction.</summary>
    public static LegislatureCommand Details(DemoContent content) => new LegislatureCommand.ImportDetails(
        [
            .. from seat in Seats
               let phone = Invariant($"{(seat.Chamber == Chamber.Senate ? 279 : 916)}-555-01{seat.Number:00}")
               let email = Invariant($"{seat.Chamber}-{seat.Number}@legislature.example").ToLowerInvariant()
               select new ImportedContact(IdOf(seat), "", Contact.None with { CapitolPhone = phone, Email = email }),
        ],
        [
            .. from committee in content.Committees
               let members = MembersOf(committee).Select((seat, place) =>
                   new CommitteeMember(IdOf(seat), NameOf(seat), place == 0 ? CommitteeRole.Chair : CommitteeRole.Member))
               select new LegislativeCommittee(District.ChamberOf(committee.Code)!.Value, committee.Name, [.. members]),
        ], HasAllCommittees: true);

    /// <summary>The count is the real one. Who cast which vote is made up, and differs from bill to bill.</summary>
    public static RollCall RollCall(BillNumber bill, string house, DemoCommittee? committee, DateOnly day, int ayes, int noes)
    {
        var chamber = Enum.Parse<Chamber>(house);
        var others = Seats.Where(seat => seat.Chamber == chamber);
        var members = committee is null ? others.ToList() : [.. MembersOf(committee)];
        var voters = members.Union(others).Take(Math.Max(members.Count, ayes + noes))
            .OrderBy(seat => (seat.Number * Stride % 17) + (seat.Number * bill.Number % 11));
        ImmutableArray<RollCallVote> votes =
        [
            .. voters.Select((seat, place) =>
                new RollCallVote(NameOf(seat), place < ayes ? Ballot.Aye : place < ayes + noes ? Ballot.No : Ballot.NotVoting)),
        ];
        var motion = committee is null ? $"{bill} {house} Third Reading" : "Do pass.";
        return new(committee?.Code ?? $"{house[0]}FLOOR", day, 1, Bills.RollCall.MadeUp, motion, null, ayes, noes,
            votes.Length - ayes - noes, Passed: true, votes);
    }

    private static IEnumerable<District> MembersOf(DemoCommittee committee)
    {
        var chamber = District.ChamberOf(committee.Code)!.Value;
        var first = int.Parse(committee.Code.AsSpan(2), provider: null);
        var picked = Enumerable.Range(0, chamber == Chamber.Senate ? 7 : 11)
            .Select(i => ((first + (i * Stride)) % District.SeatsIn(chamber)) + 1);
        return (committee.Districts.IsDefaultOrEmpty ? picked : committee.Districts).Select(number => new District(chamber, number));
    }

    private static string NameOf(District seat) => Invariant($"District {seat.Number}");

    private static LegislatorId IdOf(District seat) => new(Invariant($"{Seats.IndexOf(seat) + 1}"));
}
