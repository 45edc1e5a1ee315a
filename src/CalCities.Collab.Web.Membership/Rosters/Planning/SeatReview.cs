using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A seat that its holder keeps in a new office or city.</summary>
/// <param name="Key">Of the answer that ends it.</param>
/// <param name="Doubt">Why it may belong to the old office or city; null if the hub knows no reason.</param>
public sealed record SeatToReview(string Key, string Seat, string? Doubt)
{
    /// <summary>The answer that ends it.</summary>
    public const string End = "end";

    public override string ToString() => Doubt is null ? $"{Seat}." : $"{Seat}. {Doubt}";
}

/// <summary>Finds the seats in the league's groups of people who move, and ends those that staff chose to end. Pure.</summary>
internal sealed class SeatReview(RosterKnown known, RosterFindings findings)
{
    private readonly List<GroupView> groups =
        [.. known.Views.Values.OrderBy(group => group.Kind).ThenBy(group => group.Name, SearchText.Alphabetical)];

    /// <summary>The plan with the seats that staff ended, and the seats that are left.</summary>
    public (RosterPlan Plan, ImmutableArray<SeatToReview> Left) Of(RosterPlan plan)
    {
        var changes = plan.Seats.ToList();
        var vacated = changes.Where(change => change.After is null).Select(PlaceOf).ToHashSet();
        List<SeatToReview> left = [];
        foreach (var person in plan.People.Where(change => change.HasMoved))
        {
            foreach (var (group, term, held) in SeatsOf(person.Member))
            {
                var (place, doubt) = ((group.Group, term, person.Member), Doubt(person.Before!, person.After, group, held));
                if (vacated.Contains(place) || (doubt is null && IsNewTitleOnCouncil(person.Before!, person.After)))
                    continue;
                var name = term is null ? group.Name : $"{group.Name} ({term})";
                var seat = new SeatToReview($"seat:{group.Group}:{term}:{person.Member}",
                    $"{person.After.DisplayName}, as {RosterWords.Of(held.Role)} of {name}", doubt);
                if (findings.Said(seat.Key) != SeatToReview.End)
                {
                    left.Add(seat);
                    continue;
                }
                // Asked, so that it stands among the answers and can be changed there.
                findings.Ask(new(seat.Key, $"{seat.Seat}.", [new(SeatToReview.End, "End this seat")]));
                changes.RemoveAll(change => PlaceOf(change) == place);
                changes.Add(new(person.Line, group.Group, term, person.Member, SeatState.Of(held), null));
            }
        }
        return (plan with { Seats = [.. changes] }, [.. left.OrderBy(seat => seat.Doubt is null)]);
    }

    private static (GroupId, string?, MemberId) PlaceOf(SeatChange change) => (change.Group, change.Term, change.Member);

    /// <summary>Councils rotate their mayors every year, which is no reason to look at hundreds of seats.</summary>
    private static bool IsNewTitleOnCouncil(PersonState before, PersonState after) =>
        before.Home == after.Home && after.Seat is { Name: LocalBody.Council } && before.Seat == after.Seat;

    private IEnumerable<(GroupView Group, string? Term, Held Held)> SeatsOf(MemberId member)
    {
        foreach (var group in groups)
        {
            if (group.Seats.GetValueOrDefault(member.Value) is { } held)
                yield return (group, null, held);
            if (group.Next?.Seats.GetValueOrDefault(member.Value) is { } next)
                yield return (group, group.Next.Name, next);
        }
    }

    private string? Doubt(PersonState before, PersonState after, GroupView group, Held held)
    {
        if (held.By is { IsCity: true } city)
            return before.Home == after.Home ? null : $"{known.NameOf(city.Value)} named them to it.";
        if (held.By == Appointer.TenLargest)
            return "It is for the mayor of one of the ten largest cities, or whom that mayor names.";
        if (NoLongerFor(group, before, after) is { } reason)
            return $"The group {reason}.";
        if (held.By is { IsList: false } by && known.Views.GetValueOrDefault(by.Group) is { } appointer
            && NoLongerFor(appointer, before, after) is { } why)
            return $"{appointer.Name} appointed them, and {why}.";
        return null;
    }

    /// <summary>Why a group that was for this person no longer is; null if it still is.</summary>
    private string? NoLongerFor(GroupView group, PersonState before, PersonState after)
    {
        bool HasCity(PersonState person) => known.Cities.Of(person.Home) is { } city && group.Eligibility.Includes(city.City)
            && (group.Kind != GroupKind.Division || city.Division == group.Group);
        if (Joining.MayBeOpen(group.Kind) && HasCity(before) && !HasCity(after))
            return after.City is null ? "is for city officials" : $"doesn’t include {after.City}";
        if (group.Eligibility.IncludesOffice(before.Office) && !group.Eligibility.IncludesOffice(after.Office))
            return $"isn’t for the office of {after.Office}";
        return null;
    }
}
