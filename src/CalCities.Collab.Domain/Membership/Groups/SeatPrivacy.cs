using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Groups;

/// <summary>Which seats of a caucus only its members and the league's own people may know of.</summary>
/// <param name="Hidden">
/// Who is hidden even while the roster is open: by choice, or for having joined while it was private. It outlasts a seat, so that the
/// group's past doesn't name someone who has left.
/// </param>
[GenerateSerializer, Immutable, Alias("groups.seat-privacy")]
public sealed record SeatPrivacy(bool IsRosterPrivate, ImmutableSortedSet<string> Hidden)
{
    public static SeatPrivacy None { get; } = new(false, ImmutableSortedSet.Create<string>(StringComparer.Ordinal));

    public bool Covers(MemberId member) => IsRosterPrivate || Hidden.Contains(member.Value);

    internal bool CoversAnyOf(ImmutableSortedDictionary<string, Held> seats) => IsRosterPrivate || Hidden.Any(seats.ContainsKey);

    /// <summary>After any event of a group, given its seats before that event.</summary>
    internal SeatPrivacy After(GroupEvent happened, ImmutableSortedDictionary<string, Held> seats) => happened switch
    {
        GroupEvent.RosterPrivacySet e => this with { IsRosterPrivate = e.IsPrivate },
        GroupEvent.SeatPrivacySet e => With(e.Member, e.IsHidden),
        GroupEvent.SeatFilled e when IsRosterPrivate && !seats.ContainsKey(e.Member.Value) => With(e.Member, isHidden: true),
        GroupEvent.Appointed e when IsRosterPrivate && !seats.ContainsKey(e.Member.Value) => With(e.Member, isHidden: true),
        _ => this,
    };

    internal static Decision<GroupEvent> SetRoster(Body.Founded group, bool isPrivate)
    {
        if (group.Known.Kind != GroupKind.Caucus)
            return GroupRefusals.OnlyCaucusesHide;
        return group.Privacy.IsRosterPrivate == isPrivate ? Decision<GroupEvent>.Accept() : new GroupEvent.RosterPrivacySet(isPrivate);
    }

    /// <summary>It takes no seat, so that someone can hide hers before she joins.</summary>
    internal static Decision<GroupEvent> SetSeat(Body.Founded group, MemberId member, bool isHidden)
    {
        if (group.Known.Kind != GroupKind.Caucus)
            return GroupRefusals.OnlyCaucusesHide;
        if (group.Privacy.Hidden.Contains(member.Value) == isHidden)
            return Decision<GroupEvent>.Accept();
        return new GroupEvent.SeatPrivacySet(member, isHidden);
    }

    private SeatPrivacy With(MemberId member, bool isHidden) =>
        this with { Hidden = isHidden ? Hidden.Add(member.Value) : Hidden.Remove(member.Value) };
}
