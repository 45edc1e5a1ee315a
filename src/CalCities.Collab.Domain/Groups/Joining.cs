using CalCities.Collab.Cities;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Groups;

/// <summary>The rules of groups that officials join and leave by themselves.</summary>
public static class Joining
{
    /// <summary>The others are filled by appointment.</summary>
    public static bool MayBeOpen(GroupKind kind) =>
        kind is GroupKind.Division or GroupKind.Department or GroupKind.Caucus or GroupKind.Exchange;

    /// <summary>Only what could be taken again by joining.</summary>
    public static bool MayLeave(GroupFact group, Held seat) => group.IsOpen && seat is { Role: Role.Member, By: null };

    internal static Decision<GroupEvent> SetOpen(GroupFact group, bool isOpen)
    {
        if (!MayBeOpen(group.Kind))
            return GroupRefusals.NeverOpen;
        return group.IsOpen == isOpen ? Decision<GroupEvent>.Accept() : new GroupEvent.OpenSet(isOpen);
    }

    internal static Decision<GroupEvent> Join(Body.Founded group, Actor.Person official, CityFact? city)
    {
        if (!group.Known.IsOpen)
            return GroupRefusals.NotOpen;
        if (city is not { IsMember: true })
            return GroupRefusals.OnlyOfficials;
        if (group.Known.Kind == GroupKind.Division && city.Division != group.Id)
            return GroupRefusals.OtherDivision;
        if (group.Seats.ContainsKey(official.Member.Value))
            return Decision<GroupEvent>.Accept();
        if (group.Seats.Count >= GroupDecider.MaxSeats)
            return GroupRefusals.Full;
        return new GroupEvent.SeatFilled(official.Member, Role.Member);
    }

    internal static Decision<GroupEvent> Leave(Body.Founded group, MemberId member)
    {
        if (!group.Seats.TryGetValue(member.Value, out var seat))
            return Decision<GroupEvent>.Accept();
        return MayLeave(group.Known, seat) ? new GroupEvent.SeatVacated(member) : GroupRefusals.AskToLeave;
    }
}
