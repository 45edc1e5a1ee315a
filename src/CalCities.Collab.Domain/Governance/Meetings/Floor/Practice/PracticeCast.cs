using System.Globalization;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The made-up people of a practice meeting. None has an account: no member's id can hold a space of any kind.</summary>
public static class PracticeCast
{
    /// <summary>With the chair they are nine: a roll call is over in seconds, and a few can vote No.</summary>
    private const int FewestPlayed = 8;

    /// <summary>One for each of California's cities, whatever number a body has named as its quorum.</summary>
    private const int MostPlayed = 500;

    /// <summary>Pages show an empty seat's id, so it has to read as a name. Unlike a space, this is allowed in an HTML id.</summary>
    private const char NoBreakSpace = '\u00A0';

    public static readonly MemberId Maker = Seat(1), Seconder = Seat(2), Amender = Seat(3), Questioner = Seat(4), Announcer = Seat(5);

    /// <summary>Counts a show of hands.</summary>
    internal static readonly MemberId Clerk = new($"Practice{NoBreakSpace}Clerk");

    internal static MemberId Seat(int number) =>
        new(string.Create(CultureInfo.InvariantCulture, $"Practice{NoBreakSpace}City{NoBreakSpace}{number}"));

    public static bool IsPlayed(MemberId member) => member.Value?.Contains(NoBreakSpace, StringComparison.Ordinal) == true;

    /// <summary>A played member as the rules see any person: "Member, Practice City 3".</summary>
    public static Actor.Person Person(MemberId played, GroupId group) => played == Clerk
        ? new(played, new("Practice Clerk", null, Duty.None, [new(group, Role.Clerk)]))
        : new(played, new("Member", played.Value.Replace(NoBreakSpace, ' '), Duty.None, [new(group, Role.Member)]));

    /// <summary>The group with its real rules, and with nobody in it but the chair and enough played members for a quorum.</summary>
    internal static GroupFact InPlaceOf(GroupFact real, MemberId chair, Role role)
    {
        var needed = real.Rules.Quorum.Needed(FewestPlayed + 1, FewestPlayed + 1);
        var played = Enumerable.Range(1, Math.Clamp(needed, FewestPlayed, MostPlayed));
        var seats = played.ToImmutableSortedDictionary(
            number => Seat(number).Value, _ => new Held(Role.Member, null, null), StringComparer.Ordinal);
        return real with { Name = $"{real.Name} (practice)", Seats = seats.Add(chair.Value, new(role, null, null)), Vacancies = 0 };
    }
}
