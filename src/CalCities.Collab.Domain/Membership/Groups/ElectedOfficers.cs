using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Groups;

/// <param name="IsSole">One person holds this office, so the winner relieves whoever had its title.</param>
[GenerateSerializer, Immutable, Alias("groups.elected-officer")]
public sealed record ElectedOfficer(MemberId Member, Role Role, string Title, bool IsSole);

/// <summary>Seats the winners of an election. Their predecessors stay members, and nobody loses a seat.</summary>
internal static class ElectedOfficers
{
    /// <summary>A winner who has left the group since is passed over, and their predecessor goes on.</summary>
    public static Decision<GroupEvent> Seat(Body.Founded body, GroupCommand.SeatElected c)
    {
        var winners = c.Officers.RemoveAll(one => body.Seats.GetValueOrDefault(one.Member.Value) is not { Counts: true });
        var relieved = body.Seats.Where(seat => !winners.Any(one => one.Member.Value == seat.Key) && IsRelieved(body, seat.Key, winners))
            .Select(seat => new MemberId(seat.Key)).ToList();
        var roles = relieved.Select(member => (Member: member, Role: Role.Member)).Concat(winners.Select(one => (one.Member, one.Role)));
        // In the General Assembly a seat is a city's vote, which an office must not replace.
        var changes = from one in roles
                      let held = body.Seats[one.Member.Value]
                      where held.Role != one.Role && held.Role != Role.Delegate
                      select held.By is { } appointer
                          ? new GroupEvent.Appointed(one.Member, one.Role, appointer, null)
                          : (GroupEvent)new GroupEvent.SeatFilled(one.Member, one.Role);
        var officers = body.Officers.RemoveAll(one => relieved.Contains(one.Member) || winners.Any(won => won.Member == one.Member));
        var missed = c.Officers.RemoveRange(winners);
        return Decision<GroupEvent>.Accept([.. changes, new GroupEvent.OfficersSeated(c.Election, officers.AddRange(winners), missed)]);
    }

    /// <summary>A title lasts while its holder has a seat in the role that came with it.</summary>
    public static ImmutableArray<ElectedOfficer> Serving(
        ImmutableArray<ElectedOfficer> officers, ImmutableSortedDictionary<string, Held> seats) => officers.RemoveAll(one =>
            seats.GetValueOrDefault(one.Member.Value)?.Role is not { } role || (role != one.Role && role != Role.Delegate));

    private static bool IsRelieved(Body.Founded body, string member, ImmutableArray<ElectedOfficer> winners)
    {
        var role = body.Seats[member].Role;
        if (role == Role.Chair && winners.Any(one => one.Role == Role.Chair))
            return true;
        var titled = Serving(body.Officers, body.Seats);
        if (titled.FirstOrDefault(one => one.Member.Value == member) is { } held)
            return winners.Any(one => one.IsSole && SearchText.Of(one.Title) == SearchText.Of(held.Title));
        // Vice chairs whom staff entered have no titles. If fewer were elected than there are, nobody can tell whom they follow.
        var untitled = body.Seats.Count(seat => seat.Value.Role == Role.ViceChair
            && !titled.Concat(winners).Any(one => one.Member.Value == seat.Key));
        return role == Role.ViceChair && untitled <= winners.Count(one => one.Role == Role.ViceChair);
    }
}
