using CalCities.Collab.Cities;
using CalCities.Collab.Counts;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Alerts;

/// <summary>Whom staff choose: officials of single cities, of a division's member cities, and whoever sits in a group. The league's own people are never asked.</summary>
internal sealed class AlertAudience(GroupQueries groups, CityQueries cities, MemberQueries members)
{
    /// <summary>The member cities in a list such as "Davis, City of Ojai, CA", and the names that mean none.</summary>
    public async Task<(ImmutableHashSet<CityId> Cities, ImmutableArray<string> Unknown)> Named(string names)
    {
        var matcher = new CityMatcher([.. (await cities.All()).Where(city => city.IsMember)], new());
        var asked = names.Split([',', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(name => Kernel.TypedName.Key(name) is not ("ca" or "calif" or "california"))
            .Select(name => (Name: name, matcher.Sure(name)?.City)).ToList();
        return ([.. asked.Select(one => one.City).OfType<CityId>()], [.. asked.Where(one => one.City is null).Select(one => one.Name)]);
    }

    public async Task<(ImmutableArray<string> To, ImmutableArray<AskedMember> Members)> Of(IReadOnlySet<GroupId> chosen, IReadOnlySet<CityId> single)
    {
        var all = (await cities.All()).ToDictionary(city => city.City);
        var known = await groups.All();
        var names = known.ToDictionary(row => row.Group, row => row.Name);
        var divisions = known.Where(row => row.Kind == GroupKind.Division).Select(row => row.Group).ToList();
        var isToAll = divisions.Count > 1 && chosen.IsSupersetOf(divisions);
        var seated = (await Task.WhenAll(chosen.Select(groups.Roster))).SelectMany(roster => roster).Where(row => row.Role is not Role.Guest and not Role.Clerk).Select(row => row.Member).ToHashSet();
        return
        (
            [.. chosen.Select(one => isToAll && divisions.Contains(one) ? "All member cities" : names.GetValueOrDefault(one, one.Value))
                .Distinct(StringComparer.Ordinal).Concat(single.Select(city => all[city].Name)).Order(Kernel.SearchText.Alphabetical)],
            [.. from member in (await members.Everyone()).Values.OrderBy(row => row.Member.Value, StringComparer.Ordinal)
                let home = member.Home is { } city ? all.GetValueOrDefault(city) : null
                where !member.IsSuspended && member.Duty is Duty.None or Duty.CityClerk
                where (seated.Contains(member.Member) && home is not { IsMember: false }) || (home is { IsMember: true } && (single.Contains(home.City) || chosen.Contains(home.Division)))
                select new AskedMember(member.Member, home is null ? "" : names.GetValueOrDefault(home.Division, ""))]
        );
    }

    /// <summary>Those of them who have a legislator in this committee or house, each with whom to call.</summary>
    public async Task<ImmutableArray<AskedMember>> Calling(ImmutableArray<AskedMember> asked, Legislature legislature, Venue venue)
    {
        var roster = venue.IsFloor ? legislature.Floor(venue.Chamber) : legislature.Committee(venue.Chamber, venue.Name);
        var voters = (roster?.Members ?? []).Select(member => member.Legislator).ToHashSet();
        var people = await members.Everyone();
        return [.. asked.Select(one => one with { Calls = TargetsOf(people[one.Member].Home) }).Where(one => one.Calls?.Length > 0)];

        ImmutableArray<CallTarget> TargetsOf(CityId? home) =>
        [
            .. from person in home is { } city ? legislature.Representing(city) : []
               where voters.Contains(person.Id)
               select new CallTarget(person.Id, person.TitledName),
        ];
    }

    /// <summary>The officials of these cities, each with their own city's legislators to call.</summary>
    public async Task<ImmutableArray<AskedMember>> Calling(Dictionary<CityId, ImmutableArray<CallTarget>> calls)
    {
        var (_, asked) = await Of(ImmutableHashSet<GroupId>.Empty, calls.Keys.ToHashSet());
        var people = await members.Everyone();
        return [.. asked.Select(one => one with { Calls = calls[people[one.Member].Home!.Value] })];
    }
}
