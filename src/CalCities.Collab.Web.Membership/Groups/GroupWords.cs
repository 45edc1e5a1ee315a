using System.Globalization;

namespace CalCities.Collab.Groups;

/// <summary>How groups, their powers and their seats are called on pages.</summary>
public static class GroupWords
{
    /// <summary>The heading over the groups of a kind.</summary>
    public static string Heading(GroupKind kind) => kind switch
    {
        GroupKind.PolicyCommittee => "Policy committees",
        GroupKind.Division => "Regional divisions",
        GroupKind.Department => "Municipal departments",
        GroupKind.Caucus => "Diversity caucuses",
        GroupKind.Board => "Board of Directors",
        GroupKind.Exchange => "Exchanges",
        GroupKind.ResolutionsCommittee => "Resolutions",
        GroupKind.GeneralAssembly => "General Assembly",
        GroupKind.Region => "Coastal regions",
        _ => "Other groups",
    };

    /// <summary>What the body does with positions.</summary>
    public static string Of(GroupPower power) => power switch
    {
        GroupPower.Recommends => "Recommends positions to the Board",
        GroupPower.Decides => "Decides positions",
        GroupPower.Shares => "Shares information; takes no votes",
        _ => "Takes no positions",
    };

    /// <summary>One group of a kind: "division".</summary>
    public static string? Of(GroupKind kind) => kind switch
    {
        GroupKind.PolicyCommittee or GroupKind.ResolutionsCommittee => "committee",
        GroupKind.Division => "division",
        GroupKind.Department => "department",
        GroupKind.Caucus => "caucus",
        GroupKind.Region => "region",
        _ => null,
    };

    public static string Of(Role role) => role switch
    {
        Role.Chair => "Chair",
        Role.ViceChair => "Vice chair",
        Role.Alternate => "Alternate",
        Role.SeatedAlternate => "Alternate, seated",
        Role.Partner => "Partner",
        Role.Clerk => "Clerk",
        Role.Guest => "Guest speaker",
        Role.Delegate => "Delegate",
        _ => "Member",
    };

    /// <summary>A role as a group of this kind calls it: a committee has a chair, and a caucus a president.</summary>
    public static string Of(Role role, GroupKind kind) => (role, kind) switch
    {
        (_, not (GroupKind.Board or GroupKind.GeneralAssembly or GroupKind.Division or GroupKind.Department or GroupKind.Caucus)) =>
            Of(role),
        (Role.Chair, _) => "President",
        (Role.ViceChair, _) => "Vice president",
        _ => Of(role),
    };

    /// <summary>The same for one member. A title that she was elected to stands for the role that it brought.</summary>
    public static string OfficeOf(MemberId member, Role role, GroupKind kind, IEnumerable<ElectedOfficer> officers) =>
        officers.FirstOrDefault(one => (one.Member, one.Role) == (member, role))?.Title ?? Of(role, kind);

    /// <summary>"61 cities" for a group that lists them, otherwise "42 members".</summary>
    public static string SizeOf(GroupRow group) => group switch
    {
        { Cities: > 0 } => Plural.Of(group.Cities, "city", "cities"),
        { Seats: > 0 } => Plural.Of(group.Seats, "member"),
        _ => "No members yet",
    };

    /// <summary>A group's last line in a list: its size, and its next meeting if one is scheduled.</summary>
    public static string Facts(string size, DateTimeOffset? next) => next is { } starts ? $"{size} · {NextMeeting(starts)}" : size;

    /// <summary>"Next meeting Jan 12".</summary>
    public static string NextMeeting(DateTimeOffset starts) =>
        string.Create(CultureInfo.InvariantCulture, $"Next meeting {California.Day(starts):MMM d}");

    /// <summary>What the guard does in this group's threads, for whoever sets it.</summary>
    public static string Of(GuardMode mode) => mode switch
    {
        GuardMode.Warn => "Warn: the member reads why it may break the law, and can continue.",
        GuardMode.Off => "Off: no warning. Use only if the discussion is not about a council’s own business.",
        _ => "Hold: a post that would bring in a council majority is blocked.",
    };

    /// <summary>An appointer's name; a group's own where it is known.</summary>
    public static string Of(Appointer appointer, IReadOnlyDictionary<string, GroupRow> groups) =>
        appointer == Appointer.President ? "The President"
        : appointer == Appointer.Officers ? "Officers"
        : appointer == Appointer.AtLarge ? "At large"
        : appointer == Appointer.TenLargest ? "Ten largest cities"
        : appointer == Appointer.NotRecorded ? "Not recorded"
        : appointer == Appointer.ACaucus ? "A caucus"
        : appointer == Appointer.PresidentOrCaucus ? "The President or a caucus"
        : appointer.IsCity ? CityList.All.FirstOrDefault(city => Appointer.Of(city.City) == appointer)?.Name ?? "Their city"
        : groups.TryGetValue(appointer.Value, out var group) ? group.Name
        : appointer.Value;
}
