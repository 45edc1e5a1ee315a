using System.Text.Json.Serialization;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Groups;

/// <param name="IsSole">One person holds this office, like a secretary and unlike a director.</param>
public sealed record ElectedOfficer(MemberId Member, Role Role, string Title, bool IsSole)
{
    /// <summary>A chair won this vice chair's office, and presides until a successor is seated.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AlsoPresides { get; init; }

    public ElectiveOffice Office() => new(Title, Role);

    /// <summary>Separate elections have only the title in common.</summary>
    internal bool HasTitleOf(ElectedOfficer other) => SearchText.Of(Title) == SearchText.Of(other.Title);
}

/// <summary>What a meeting's elections came to.</summary>
public sealed record MeetingElections(ImmutableArray<ElectedOfficer> Winners, ImmutableArray<Candidacy> Defeats);

/// <summary>Who was in office before a meeting's winners, so that a corrected result can put them back.</summary>
public sealed record FormerOfficers(
    MeetingId Meeting, ImmutableArray<ElectedOfficer> Titles, ImmutableArray<MemberId> Chairs, ImmutableArray<MemberId> ViceChairs,
    MemberId? Secretary);

/// <summary>Seats the winners of an election. Their predecessors stay members, and a winner keeps any other office.</summary>
internal static class ElectedOfficers
{
    /// <summary>
    /// A winner who has left the group since is passed over. So is one who has lost a vote for the office, unless the electors chose them
    /// in this election. If nobody else won that office, its holders go on.
    /// </summary>
    public static Decision<GroupEvent> Seat(Body.Founded body, GroupCommand.SeatElected c, DecisionContext context)
    {
        var missed = c.Officers.RemoveAll(one => Votes(body, one.Member));
        var wins = context.GetFact<ElectionFact>(c.Election.Stream)?.Wins ?? [];
        var defeated = c.Officers.RemoveRange(missed).RemoveAll(one => !IsAmong(body.Known.Defeats, one) || IsAmong(wins, one));
        var seated = new GroupEvent.OfficersSeated(c.Election, [], missed) { Defeated = defeated.IsEmpty ? null : defeated };
        return SeatUnlessSuspended(body, body, c.Officers.RemoveRange(missed).RemoveRange(defeated), seated, context);
    }

    /// <summary>
    /// A meeting tells all its winners each time, so they follow those who were in office before it. Once an office has changed
    /// hands for another reason, nobody is put back, and a corrected winner replaces only the one who was seated by mistake.
    /// </summary>
    public static Decision<GroupEvent> Seat(Body.Founded body, GroupCommand.SeatFromMeeting c, DecisionContext context)
    {
        var defeats = body.Known.Defeats.Except(c.Was.Defeats).Where(defeat => !c.Now.Winners.Any(won => IsAmong([defeat], won)));
        var noted = new GroupEvent.DefeatsNoted([.. defeats.Union(c.Now.Defeats).TakeLast(OfficeClaims.MaxDefeats)]);
        if (c.Now.Winners.SequenceEqual(c.Was.Winners))
            return noted;

        var former = body.Former?.Meeting == c.Meeting ? body.Former : null;
        if (former is null && c.Was.Winners.IsEmpty)
            former = InOffice(body, c.Meeting);
        var winners = former is not null ? c.Now.Winners : c.Now.Winners.RemoveRange(c.Was.Winners).RemoveAll(WasFilledSince);
        var seated = new GroupEvent.OfficersSeated(null, [], winners.RemoveAll(one => Votes(body, one.Member))) { Former = former };
        var before = former is null ? body : Restored(body, former);
        var seating = SeatUnlessSuspended(body, before, winners.RemoveRange(seated.Missed), seated, context);
        return Decision<GroupEvent>.Accept([noted, .. seating.Events]);

        bool WasFilledSince(ElectedOfficer won) => c.Was.Winners.Any(was => was.Office().IsSameAs(won.Office())
            && !Serving(body.Officers, body.Seats).Any(held => held.Member == was.Member && held.HasTitleOf(was)));
    }

    /// <summary>A suspension takes no office from a winner who already holds it, as when a meeting tells its winners again.</summary>
    private static Decision<GroupEvent> SeatUnlessSuspended(
        Body.Founded now, Body.Founded body, ImmutableArray<ElectedOfficer> winners, GroupEvent.OfficersSeated seated,
        DecisionContext context)
    {
        var serving = Serving(now.Officers, now.Seats);
        List<GroupEvent> passedOver = [];
        foreach (var winner in winners.Where(won => !serving.Any(held => held.Member == won.Member && held.HasTitleOf(won))).ToList())
        {
            if (Departures.PassOverIfSuspended(winner.Member, $"did not take office as {winner.Title}", context) is not { } passed)
                continue;
            passedOver.Add(passed);
            winners = winners.Remove(winner);
        }

        return Decision<GroupEvent>.Accept([.. passedOver, .. Seat(now, body, winners, seated).Events]);
    }

    /// <param name="now">The group as it is.</param>
    /// <param name="body">The group whose officers the winners follow.</param>
    private static Decision<GroupEvent> Seat(
        Body.Founded now, Body.Founded body, ImmutableArray<ElectedOfficer> winners, GroupEvent.OfficersSeated seated)
    {
        var before = Serving(body.Officers, body.Seats);
        var newChair = winners.FirstOrDefault(one => one.Role == Role.Chair)?.Member;
        var officers = before.RemoveAll(held => winners.Any(won => Ends(won, held)))
            .AddRange(winners.Select(won => won with { AlsoPresides = won.Role == Role.ViceChair && Presides(won.Member) }));
        var viceChairs = officers.Where(one => one.Role == Role.ViceChair).Select(one => one.Member)
            .Concat(UntitledViceChairsWhoStay(body, before, winners)).ToHashSet();
        // In the General Assembly a seat is a city's vote, which an office must not replace. The new chair comes first, so there is no gap.
        var changes = from seat in now.Seats
                      where seat.Value.Role is Role.Member or Role.Chair or Role.ViceChair
                      let member = new MemberId(seat.Key)
                      let role = Presides(member) ? Role.Chair : viceChairs.Contains(member) ? Role.ViceChair : Role.Member
                      where role != seat.Value.Role
                      orderby role != Role.Chair
                      select seat.Value.By is { } appointer
                          ? new GroupEvent.Appointed(member, role, appointer, null)
                          : (GroupEvent)new GroupEvent.SeatFilled(member, role);
        var secretary = Secretaries.Among(now, winners) ?? body.Known.Secretary;
        GroupEvent[] named = secretary == now.Known.Secretary ? [] : [new GroupEvent.SecretaryNamed(secretary, now.Known.Secretary)];
        return Decision<GroupEvent>.Accept([.. changes, .. named, seated with { Officers = officers }]);

        bool Presides(MemberId member) => newChair is null ? body.Seats[member.Value].Role == Role.Chair : member == newChair;
    }

    /// <summary>A title lasts while its holder has a voting seat, and a chair's or vice chair's while they have that role.</summary>
    public static ImmutableArray<ElectedOfficer> Serving(
        ImmutableArray<ElectedOfficer> officers, ImmutableSortedDictionary<string, Held> seats) =>
        officers.RemoveAll(one => !Serves(one, seats.GetValueOrDefault(one.Member.Value)));

    /// <summary>Whether this event changes who is chair, vice chair or secretary.</summary>
    public static bool ChangesOffice(Body.Founded body, GroupEvent happened) => happened switch
    {
        GroupEvent.SeatFilled e => Leads(e.Role) || Leads(body.Seats.GetValueOrDefault(e.Member.Value)?.Role),
        GroupEvent.Appointed e => Leads(e.Role) || Leads(body.Seats.GetValueOrDefault(e.Member.Value)?.Role),
        _ => happened is GroupEvent.SecretaryNamed or GroupEvent.TitlesMoved or GroupEvent.TermBegun,
    };

    private static FormerOfficers InOffice(Body.Founded body, MeetingId meeting)
    {
        var byRole = body.Seats.ToLookup(seat => seat.Value.Role, seat => new MemberId(seat.Key));
        return new(meeting, body.Officers, [.. byRole[Role.Chair]], [.. byRole[Role.ViceChair]], body.Known.Secretary);
    }

    private static Body.Founded Restored(Body.Founded body, FormerOfficers former)
    {
        var seats = from seat in body.Seats
                    where seat.Value.Role is Role.Member or Role.Chair or Role.ViceChair
                    let member = new MemberId(seat.Key)
                    let role = former.Chairs.Contains(member) ? Role.Chair
                        : former.ViceChairs.Contains(member) ? Role.ViceChair : Role.Member
                    select KeyValuePair.Create(seat.Key, seat.Value with { Role = role });
        var secretary = former.Secretary is { } was && Votes(body, was) ? former.Secretary : null;
        var known = body.Known with { Secretary = secretary };
        return body with { Officers = former.Titles, Seats = body.Seats.SetItems(seats), Known = known };
    }

    private static bool Leads(Role? role) => role is Role.Chair or Role.ViceChair;

    private static bool Votes(Body.Founded body, MemberId member) => body.Seats.GetValueOrDefault(member.Value) is { Counts: true };

    private static bool IsAmong(ImmutableArray<Candidacy> candidacies, ElectedOfficer winner) =>
        candidacies.Any(new Candidacy(winner.Member, winner.Office()).IsSameAs);

    private static bool Serves(ElectedOfficer officer, Held? seat) => seat is { Counts: true }
        && (officer.Role == Role.Member || seat.Role == officer.Role || seat.Role == Role.Delegate
            || (officer.AlsoPresides && seat.Role == Role.Chair));

    /// <summary>Winners follow all who held their office. A vice chair who moves up leaves the old office.</summary>
    private static bool Ends(ElectedOfficer won, ElectedOfficer held) => won.HasTitleOf(held)
        || (won.Role, held.Role) == (Role.Chair, Role.Chair)
        || (won.Member == held.Member && held.Role == Role.ViceChair && won.Role != Role.Member);

    /// <summary>Vice chairs whom staff entered have no titles. If fewer were elected than there are, nobody can tell who leaves.</summary>
    private static List<MemberId> UntitledViceChairsWhoStay(
        Body.Founded body, ImmutableArray<ElectedOfficer> before, ImmutableArray<ElectedOfficer> winners)
    {
        var titled = before.Concat(winners).Where(one => one.Role != Role.Member).Select(one => one.Member);
        var untitled = body.Seats.Where(seat => seat.Value.Role == Role.ViceChair).Select(seat => new MemberId(seat.Key))
            .Except(titled).ToList();
        return untitled.Count > winners.Count(one => one.Role == Role.ViceChair) ? untitled : [];
    }
}
