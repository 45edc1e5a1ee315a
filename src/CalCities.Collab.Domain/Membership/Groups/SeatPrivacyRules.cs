using CalCities.Collab.Threads;

namespace CalCities.Collab.Groups;

/// <summary>How a caucus and its members hide and show seats. Only a member's own answer reveals a seat that was hidden.</summary>
internal static class SeatPrivacyRules
{
    /// <summary>Those who preside, were appointed or elected, or keep the record.</summary>
    public static ImmutableArray<string> OfficersOf(
        ImmutableSortedDictionary<string, Held> seats, MemberId? secretary, ImmutableArray<ElectedOfficer> elected) =>
    [
        .. from seat in seats
           where seat.Value is { Role: Role.Chair or Role.ViceChair } or { By: not null }
               || secretary?.Value == seat.Key || elected.Any(officer => officer.Member.Value == seat.Key)
           select seat.Key,
    ];

    /// <summary>After any event of a caucus.</summary>
    /// <param name="seatsBefore">Its seats before the event.</param>
    /// <param name="officers">Its officers after the event.</param>
    public static SeatPrivacy After(
        SeatPrivacy before, GroupEvent happened, ImmutableSortedDictionary<string, Held> seatsBefore, ImmutableArray<string> officers)
    {
        var after = happened switch
        {
            // Officers who are public already stay so.
            GroupEvent.RosterPrivacySet { IsPrivate: true } => before with
            {
                IsRosterPrivate = true,
                NamedOfficers = before.NamedOfficers.Union(officers.Where(officer => !before.Covers(new(officer)))),
            },
            GroupEvent.RosterPrivacySet => before with { IsRosterPrivate = false },
            GroupEvent.SeatPrivacySet e => before with
            {
                Hidden = With(before.Hidden, e.Member, e.IsHidden),
                NamedOfficers = e.IsHidden ? before.NamedOfficers.Remove(e.Member.Value) : before.NamedOfficers,
            },
            GroupEvent.OfficeShown e => before with { NamedOfficers = With(before.NamedOfficers, e.Member, e.IsShown) },
            GroupEvent.NamingAgreed e => before with { NamedInThreads = before.NamedInThreads.Add(SeatPrivacy.KeyOf(e.Member, e.Thread)) },
            GroupEvent.SeatFilled e when !seatsBefore.ContainsKey(e.Member.Value) => Seated(before, e.Member),
            GroupEvent.Appointed e when !seatsBefore.ContainsKey(e.Member.Value) => Seated(before, e.Member),
            _ => before,
        };
        return after with
        {
            NamedOfficers = after.NamedOfficers.Intersect(officers),
            HidesAnyone = after.IsRosterPrivate || after.Hidden.Any(after.EverSeated.Contains),
        };
    }

    /// <summary>What a caucus begins with. An upgrade gives it once to each caucus that an earlier version created.</summary>
    public static ImmutableArray<GroupEvent> Defaults(GroupFact caucus)
    {
        if (caucus.Kind != GroupKind.Caucus || caucus.HasPrivacyDefaults)
            return [];
        List<GroupEvent> events = [];
        if (!caucus.Privacy.IsRosterPrivate)
            events.Add(new GroupEvent.RosterPrivacySet(true));
        if (!caucus.NeedsApproval && !caucus.HasEnded)
            events.Add(new GroupEvent.ApprovalRequired(true));
        return [.. events, new GroupEvent.PrivacyDefaultsApplied()];
    }

    public static Decision<GroupEvent> SetRoster(GroupFact group, bool isPrivate)
    {
        if (group.Kind != GroupKind.Caucus)
            return GroupRefusals.OnlyCaucusesHide;
        return group.Privacy.IsRosterPrivate == isPrivate ? Decision<GroupEvent>.Accept() : new GroupEvent.RosterPrivacySet(isPrivate);
    }

    /// <summary>It takes no seat, so that someone can hide hers before she joins.</summary>
    public static Decision<GroupEvent> SetSeat(GroupFact group, MemberId member, bool isHidden)
    {
        if (group.Kind != GroupKind.Caucus)
            return GroupRefusals.OnlyCaucusesHide;
        if (group.Privacy.Hidden.Contains(member.Value) == isHidden)
            return Decision<GroupEvent>.Accept();
        return new GroupEvent.SeatPrivacySet(member, isHidden);
    }

    public static Decision<GroupEvent> ShowOffice(Body.Founded group, MemberId member, bool isShown)
    {
        if (group.Known.Kind != GroupKind.Caucus)
            return GroupRefusals.OnlyCaucusesHide;
        if (!OfficersOf(group.Seats, group.Known.Secretary, group.Officers).Contains(member.Value, StringComparer.Ordinal))
            return GroupRefusals.HoldsNoOffice;
        if (group.Known.Privacy.NamedOfficers.Contains(member.Value) == isShown)
            return Decision<GroupEvent>.Accept();
        return new GroupEvent.OfficeShown(member, isShown);
    }

    public static Decision<GroupEvent> AgreeToBeNamed(GroupFact group, MemberId member, ThreadId thread)
    {
        if (group.Kind != GroupKind.Caucus)
            return GroupRefusals.OnlyCaucusesHide;
        if (thread.Value is null || !thread.Stream.IsWellFormed())
            return GroupRefusals.NoSuchDiscussion;
        return group.Privacy.MustConfirmRevealing(member, thread)
            ? new GroupEvent.NamingAgreed(member, thread)
            : Decision<GroupEvent>.Accept();
    }

    /// <summary>Whoever joins a private roster stays hidden when it is opened.</summary>
    private static SeatPrivacy Seated(SeatPrivacy privacy, MemberId member) => privacy with
    {
        EverSeated = privacy.EverSeated.Add(member.Value),
        Hidden = privacy.IsRosterPrivate ? privacy.Hidden.Add(member.Value) : privacy.Hidden,
    };

    private static ImmutableSortedSet<string> With(ImmutableSortedSet<string> members, MemberId member, bool isIn) =>
        isIn ? members.Add(member.Value) : members.Remove(member.Value);
}
