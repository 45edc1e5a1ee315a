using System.Text.Json.Serialization;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A seat on the roll: its holder, the alternates named for them, the role, and who appointed it.</summary>
public sealed record RollSeat(MemberId Holder, Role Role, Appointer? By, ImmutableArray<MemberId> Alternates)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSecretary { get; init; }

    /// <summary>A city without a delegate keeps its seat under the name of one of its alternates, who doesn't outrank the other.</summary>
    public bool HasOnlyAlternates() => Role == Role.Alternate;

    public bool ReadsAs(RollSeat? other) => other is not null
        && (Holder, Role, By, IsSecretary) == (other.Holder, other.Role, other.By, other.IsSecretary)
        && Alternates.SequenceEqual(other.Alternates);
}

/// <summary>A city's seat is known by its delegate, or without one by an alternate.</summary>
public sealed record RenamedSeat(MemberId From, MemberId To);

/// <summary>A seat on the roll, who sits in it, and how they are named.</summary>
public sealed record MeetingSeat(RollSeat Seat, Attendance Attendance, bool IsRemote, MemberId? Occupant, Byline? Name)
{
    /// <summary>
    /// How the seat is called on the roll: who sits there, or (where cities vote) the city and then by whom; null before they checked in.
    /// </summary>
    public string? Called =>
        Name is { City: { } city } of && Seat.By is { IsCity: true } ? $"{city} ({of.Name ?? of.Office})" : Name?.DisplayName;

    public MemberId Holder => Seat.Holder;

    public bool IsPresent => Attendance == Attendance.Present;

    /// <summary>Whoever sits here, or sat here last, is an alternate.</summary>
    public bool HasAlternateIn() => Occupant is { } sits && (sits != Holder || Seat.HasOnlyAlternates());

    /// <summary>Present, or only stepped out.</summary>
    public bool IsOccupied => Attendance is Attendance.Present or Attendance.SteppedOut;

    internal static MeetingSeat Empty(RollSeat seat) => new(seat, Attendance.Absent, false, null, null);
}

public enum Attendance
{
    Absent = 0,
    Present = 1,
    SteppedOut = 2,
    /// <summary>Gone for good, unless they check in anew.</summary>
    Left = 3,
}

/// <summary>Who entered what a member said: they did, or another in their name.</summary>
public enum EnteredBy
{
    Themselves = 0,
    Clerk = 1,
    Chair = 2,

    /// <summary>The clerk, from paper, after the meeting.</summary>
    Later = 3,

    /// <summary>The clerk or the league's president, before the General Assembly is called to order. The log can't tell which.</summary>
    Desk = 4,

    Secretary = 5,
}

/// <summary>A person's recusal from an item: how they were called then, and how many votes had ended.</summary>
public sealed record Recusal(string Name, int Votes);

/// <summary>Someone who named an interest in an item when it was under way already.</summary>
public sealed record LateRecusal(MemberId Member, string Name, int Item, string Interest);

public static class EnteredByText
{
    /// <summary>Follows the name of someone who did not enter it themselves.</summary>
    public static string Suffix(this EnteredBy by) => by switch
    {
        EnteredBy.Themselves => "",
        EnteredBy.Clerk => " (entered by the clerk)",
        EnteredBy.Chair => " (entered by the chair)",
        EnteredBy.Secretary => " (entered by the secretary)",
        EnteredBy.Desk => " (entered at the desk)",
        EnteredBy.Later => " (entered later)",
        _ => throw new System.Diagnostics.UnreachableException($"No words for {by}."),
    };
}
