using System.Text.Json.Serialization;

namespace CalCities.Collab.Legislators;

public enum CommitteeRole
{
    Member = 0,
    Chair = 1,
    ViceChair = 2,

    /// <summary>Only in a correction.</summary>
    NotAMember = 3,
}

/// <param name="Legislator">Null for someone whom the Legislature's extract didn't have yet. They count toward the size.</param>
public sealed record CommitteeMember(LegislatorId? Legislator, string Name, CommitteeRole Role);

public sealed record LegislativeCommittee(Chamber Chamber, string Name, ImmutableArray<CommitteeMember> Members)
{
    /// <summary>The session whose members these are, by <see cref="CommitteeDating"/>. Null before any extract.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Years { get; init; }

    /// <summary>The list may lack seats, as when it lost members and gained none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUnconfirmed { get; init; }

    /// <summary>The same for "Water, Parks, and Wildlife" and "Committee on Water, Parks &amp; Wildlife".</summary>
    public static string KeyOf(Chamber chamber, string name) =>
        $"{chamber} {string.Join(' ', SearchText.Of(name).Split(' ').Where(word => word is not ("" or "and" or "committee" or "on")))}";

    public string Key => KeyOf(Chamber, Name);

    /// <summary>True if it lists someone whom the earlier list doesn't. A member's spelling or link may have changed in between.</summary>
    internal bool HasGainedSince(LegislativeCommittee earlier) =>
        Members.Any(member => !earlier.Members.Any(other => AreOnePerson(member, other)));

    internal bool HasMembersOf(LegislativeCommittee earlier) => Members.Length == earlier.Members.Length && !HasGainedSince(earlier);

    private static bool AreOnePerson(CommitteeMember one, CommitteeMember other) =>
        (one.Legislator is not null && one.Legislator == other.Legislator) || SearchText.Of(one.Name) == SearchText.Of(other.Name);
}

/// <summary>Staff's word on whether a committee's list is whole for a session. It holds until an import changes the members.</summary>
/// <param name="Committee">A <see cref="LegislativeCommittee.Key"/>.</param>
public sealed record CommitteeCheck(string Committee, string Years, bool IsConfirmed);

/// <summary>Staff's word on a legislator's seat in a committee, which goes before any import of its session.</summary>
public sealed record SeatCorrection(Chamber Chamber, string Committee, LegislatorId Legislator, CommitteeRole Role)
{
    /// <summary>The hub's latest session when it was made.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Years { get; init; }

    public string Key => LegislativeCommittee.KeyOf(Chamber, Committee);
}
