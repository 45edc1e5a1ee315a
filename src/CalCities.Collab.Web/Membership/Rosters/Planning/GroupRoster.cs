using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Members;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A seat as a line says it; without a state it is vacated.</summary>
internal sealed record SaidSeat(int Line, SeatState? State);

/// <summary>What a file says of one group's seats in one term, by member, held against those that it has. Pure.</summary>
internal sealed class GroupRoster(
    GroupView view, string? term, Dictionary<string, SaidSeat> said, RosterKnown known, RosterFindings findings)
{
    private const string Together = "together";

    private readonly ImmutableSortedDictionary<string, Held> held = term is null ? view.Seats : view.Next!.Seats;

    /// <summary>Those of the file in its order, then the others who sit.</summary>
    private IEnumerable<string> Everyone => said.Keys.Union(held.Keys, StringComparer.Ordinal);

    /// <summary>Whole: the group has the seats that the file lists, and no others.</summary>
    public IEnumerable<SeatChange> Changes(bool whole, Func<MemberId, string> nameOf)
    {
        var after = held.Where(seat => !whole && !said.ContainsKey(seat.Key))
            .ToDictionary(seat => seat.Key, seat => SeatState.Of(seat.Value), StringComparer.Ordinal);
        foreach (var (member, seat) in said.Where(seat => seat.Value.State is not null))
            after[member] = seat.State!;

        CheckAllotments(after);
        CheckAlternates(after);
        ChooseChair(after, nameOf);
        return from member in Everyone
               let then = after.GetValueOrDefault(member)
               where Before(member) != then
               select new SeatChange(said.GetValueOrDefault(member)?.Line ?? 0, view.Group, term, new(member), Before(member), then);
    }

    private SeatState? Before(string member) => held.GetValueOrDefault(member) is { } seat ? SeatState.Of(seat) : null;

    private IEnumerable<int> LinesOf(IEnumerable<string> members) => members.Where(said.ContainsKey).Select(one => said[one].Line).Order();

    private void CheckAllotments(Dictionary<string, SeatState> after)
    {
        var counted = after.Where(seat => seat.Value is { Counts: true, By: not null });
        foreach (var seats in counted.GroupBy(seat => seat.Value.By!, seat => seat.Key, StringComparer.Ordinal))
        {
            var (allotted, filled) = (view.Allotments.GetValueOrDefault(seats.Key), seats.Count());
            if (filled > allotted && LinesOf(seats.Where(member => Before(member) != after[member])).LastOrDefault() is > 0 and var line)
                findings.Problem(line, "appointer", $"{known.NameOf(seats.Key)} fills {allotted} seats of {view.Name}, "
                    + $"and with this line {filled}. Vacate one, or take this one out.");
        }
    }

    private void CheckAlternates(Dictionary<string, SeatState> after)
    {
        foreach (var (member, (line, seat)) in said)
        {
            if (seat is not { For: { } whose } || seat == Before(member))
                continue;
            if (after.GetValueOrDefault(whose) is not { Counts: true } holder || holder.By != seat.By)
                findings.Problem(line, "alternate_for",
                    "An alternate stands in for someone with the same appointer. That person has no such seat.");
        }
    }

    /// <summary>Asked only where the file makes someone chair: two who chair together already are left alone.</summary>
    private void ChooseChair(Dictionary<string, SeatState> after, Func<MemberId, string> nameOf)
    {
        var chairs = Everyone.Where(member => after.GetValueOrDefault(member)?.Role == Role.Chair).ToList();
        if (chairs.Count < 2 || chairs.TrueForAll(member => Before(member)?.Role == Role.Chair))
            return;
        var question = new RosterQuestion($"chair:{view.Group}:{term}:{string.Join(',', chairs)}",
            $"{view.Name} would have {chairs.Count} chairs. Who chairs it? Anyone else is a member.",
            [.. chairs.Select(member => new RosterOption(member, nameOf(new(member)))), new(Together, "They chair it together")]);
        if (findings.Ask(question, LinesOf(chairs)) is not { } chosen || chosen == Together)
            return;
        foreach (var member in chairs.Where(member => member != chosen))
            after[member] = after[member] with { Role = Role.Member };
    }
}
