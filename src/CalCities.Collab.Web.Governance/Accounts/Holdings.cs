using CalCities.Collab.Applications;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Accounts;

/// <summary>All that a person holds or is about to hold.</summary>
/// <param name="Ends">What leaving office ends, a line each.</param>
/// <param name="Follows">What else it means, a sentence each.</param>
/// <param name="Command">The command that ends it all.</param>
internal sealed record Holdings(ImmutableArray<string> Ends, ImmutableArray<string> Follows, MemberCommand.LeaveOffice Command);

/// <summary>Reads someone's <see cref="Holdings"/> for staff or an admin, who may see every seat.</summary>
internal sealed class HoldingsReader(
    IGrainFactory grains, LiveTopics topics, GroupQueries groups, ElectionQueries elections, RoundQueries rounds,
    PolicyAreaQueries areas, TimeProvider clock)
{
    private const int MaxBillsNamed = 10;

    public async Task<Holdings> Read(MemberId member, Profile profile, Viewer viewer)
    {
        var seatedIn = await GroupsOf(member);
        var races = await ElectionsOf(member, seatedIn.Select(group => group.Id), viewer);
        var waiting = await rounds.WaitingOf(member);
        var bills = await areas.BillsLedBy(member);
        var sessions = await grains.GetGrain<IAccessGrain>(member.Value).Sessions();

        List<string> ends = [.. seatedIn.SelectMany(group => SeatLines(member, group.Fact))];
        if (profile.Body is { } body)
            ends.Add($"Seat on {LocalSeat.InWords(body.Name, (await grains.FactOf(body.City))?.Name ?? profile.City)}");
        ends.AddRange(races.SelectMany(race => CandidacyLines(member, race.View)));
        if (RoundRights.MayManage(viewer.Profile))
            ends.AddRange(waiting.Select(ApplicationLine));
        ends.AddRange(await AreaLines(member));
        if (!bills.IsEmpty)
            ends.Add(BillsLine(bills));
        if (!sessions.IsEmpty)
            ends.Add($"Signed in on {Plural.Of(sessions.Length, "device")}");

        List<string> follows = [.. seatedIn.SelectMany(group => Consequences(member, group.Fact))];
        follows.AddRange(races.SelectMany(race => Consequences(member, race.View)));
        if (Lobbyist.CanBe(profile))
            follows.AddRange(await LobbyistSentences(member, viewer));
        if (!RoundRights.MayManage(viewer.Profile))
            follows.Add("Any application or request to join is withdrawn. Only league staff can see those.");

        var running = races.Where(race => race.View.Report is null).Select(race => race.Id);
        var command = new MemberCommand.LeaveOffice(
            [.. seatedIn.Select(group => group.Id)], [.. running], [.. waiting.Select(one => one.Id)])
        {
            Sessions = bills.IsEmpty ? null : [.. bills.Select(bill => bill.Number!.Years).Distinct(StringComparer.Ordinal)],
        };
        return new([.. ends], [.. follows], command);
    }

    private async Task<List<string>> AreaLines(MemberId member)
    {
        List<string> lines = [];
        foreach (var row in await groups.All())
        {
            if (row.Kind == GroupKind.PolicyCommittee && await areas.LeadOf(row.Group) == member)
                lines.Add($"Lead lobbyist for {row.Name}");
        }

        return lines;
    }

    private static string BillsLine(ImmutableArray<BillId> bills) => bills.Length > MaxBillsNamed
        ? $"Lead lobbyist on {Plural.Of(bills.Length, "bill")}"
        : $"Lead lobbyist on {string.Join(", ", bills.Select(bill => bill.Number))}";

    /// <summary>A group's page shows its lobbyist only while the account is active, so there is nothing to end.</summary>
    private async Task<List<string>> LobbyistSentences(MemberId member, Viewer viewer)
    {
        List<string> sentences = [];
        foreach (var row in await groups.All())
        {
            var group = (await topics.Read(row.Group, viewer)).View;
            if (group is { End: null } && group.Lobbyist?.Member == member)
                sentences.Add($"{row.Name} will have no lobbyist until you name one.");
        }

        return sentences;
    }

    /// <summary>From the groups themselves, since a list can be behind.</summary>
    private async Task<List<(GroupId Id, GroupFact Fact)>> GroupsOf(MemberId member)
    {
        List<(GroupId, GroupFact)> found = [];
        foreach (var row in await groups.All())
        {
            var group = await grains.FactOf(row.Group);
            if (group is not null && (group.Seats.ContainsKey(member.Value) || group.NextSeats.ContainsKey(member.Value)))
                found.Add((row.Group, group));
        }

        return found;
    }

    /// <summary>An election that has ended counts too, since its winners may have yet to take office.</summary>
    private async Task<List<(ElectionId Id, Election View)>> ElectionsOf(MemberId member, IEnumerable<GroupId> seatedIn, Viewer viewer)
    {
        var rows = (await elections.Unfinished()).Rows;
        foreach (var group in seatedIn)
            rows = rows.AddRange((await elections.Of(group)).Rows);
        List<(ElectionId, Election)> found = [];
        foreach (var id in rows.Select(row => row.Election).Distinct())
        {
            if ((await topics.Read(id, viewer)).View is not { } election)
                continue;
            if (election.Nominees.Any(nominee => nominee.Member == member) || Inspects(member, election))
                found.Add((id, election));
        }

        return found;
    }

    private static bool Inspects(MemberId member, Election election) =>
        election is { Report: null, Plan: { } plan } && plan.Inspectors.Contains(member);

    /// <summary>The hub can't choose an inspector, and a plan's inspectors are fixed once voting has opened.</summary>
    private static string InspectorSentence(Election election)
    {
        var plan = election.Plan!;
        var step = election switch
        {
            { IsFrozen: false } => "The hub can’t choose a successor. Name one in the election’s plan before voting opens.",
            _ when plan.IsSecret => "They can’t be replaced, since the ballots are encrypted with their key. The other two can count.",
            _ when plan.Inspectors.Length > 1 => "Inspectors can’t change once voting has opened. The other two can do the work.",
            _ => "Inspectors can’t change once voting has opened. If it needs paper ballots or a lot, end it and plan another.",
        };
        return $"They are an inspector of “{plan.Title}” in {election.GroupName}. {step}";
    }

    private static IEnumerable<string> SeatLines(MemberId member, GroupFact group)
    {
        if (group.Seats.GetValueOrDefault(member.Value) is { } seat)
        {
            var titles = group.Officers.Where(officer => officer.Member == member).Select(officer => officer.Title).ToList();
            if (group.Secretary == member)
                titles.Add("Secretary");
            var role = GroupWords.OfficeOf(member, seat.Role, group.Kind, group.Officers);
            yield return $"{group.Name}: {string.Join(", ", titles.Prepend(role).Distinct(StringComparer.OrdinalIgnoreCase))}";
        }

        if (group.NextSeats.GetValueOrDefault(member.Value) is { } next)
            yield return $"{group.Name}, next term: {GroupWords.Of(next.Role)}";
    }

    private static IEnumerable<string> CandidacyLines(MemberId member, Election election) =>
        from nominee in NominationRules.Withdrawable(election, member)
        select $"Nomination for {election.OfficeOf(nominee.Office).Title} of {election.GroupName}";

    private static string ApplicationLine(RoundRow round) =>
        round.Plan.IsForJoining() ? $"Request to join the {round.Plan.Title}" : $"Application for “{round.Plan.Title}”";

    private static IEnumerable<string> Consequences(MemberId member, GroupFact group)
    {
        var seat = group.Seats.GetValueOrDefault(member.Value);
        var others = group.Seats.Remove(member.Value).Values.ToList();
        if (seat is { Role: Role.Chair } && !others.Exists(other => other.Role == Role.Chair))
            yield return $"{group.Name} will have no chair until you seat one or it elects one.";
        if (seat is not { Role: Role.Delegate, By.IsCity: true })
            yield break;
        yield return others.Exists(other => other.By == seat.By)
            ? "An alternate can cast the city’s vote in meetings of the General Assembly. The city’s clerk is told."
            : "The city has no alternate, so it has no vote in the General Assembly until it names a delegate. The city’s clerk is told.";
    }

    private IEnumerable<string> Consequences(MemberId member, Election election)
    {
        if (Inspects(member, election))
            yield return InspectorSentence(election);

        var isStillToBegin = election.Report is null || election.Plan!.TermBegins > California.Day(clock.GetUtcNow());
        foreach (var nominee in election.Nominees.Where(one => one.Member == member && one.State != NomineeState.Withdrawn))
        {
            var office = $"{election.OfficeOf(nominee.Office).Title} of {election.GroupName}";
            if (nominee.State == NomineeState.Elected && isStillToBegin)
                yield return $"They were elected {office}, and won’t take that office.";
            else if (nominee.State == NomineeState.Accepted && election.Current is { State: RoundState.Closed })
                yield return $"Voting for {office} has closed. They can’t be declared elected, so if they won, that round must be voided.";
        }
    }
}
