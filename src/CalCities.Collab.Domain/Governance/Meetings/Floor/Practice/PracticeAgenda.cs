using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What a practice meeting is about. It names no bill, so that nothing in it reads as a position of the league.</summary>
public static class PracticeAgenda
{
    public const string Title = "Practice meeting";

    /// <summary>The number of the item that is debated and amended.</summary>
    public const int ActionItem = 4;

    public static readonly Place Place = new("Practice City Hall", "", "", "", HasCaptions: false);

    private const string Planned = "two workshops", Amended = "three workshops";

    private static readonly ItemText Welcome = new(ItemKind.Informational, "Welcome and announcements", null, null, []);

    /// <summary>A body that votes on nothing hears a report instead.</summary>
    public static ImmutableArray<ItemText> For(GroupPower power) => power == GroupPower.Shares
        ? [Welcome, new(ItemKind.Informational, "Report on workshops for new council members", null, null, [])]
        :
        [
            Welcome,
            Item(ItemKind.Consent, "Next year’s meeting dates", "Approve next year’s meeting dates"),
            Item(ItemKind.Consent, "Annual report", "Receive and file the annual report"),
            Item(ItemKind.Action, "Workshops for new council members", $"Hold {Planned} for new council members next year"),
        ];

    /// <summary>The played amendment to a motion, which the chair may have entered in words of her own.</summary>
    public static MotionWords Amend(MotionWords words)
    {
        if (IsAboutWorkshops(words))
            return words with { Text = words.Text.Replace(Planned, Amended, StringComparison.Ordinal) };
        return words with { Text = $"{words.Text.TrimEnd('.')}, with a report in six months".TrimStart(',', ' ') };
    }

    public static bool IsAboutWorkshops(MotionWords? words) => words?.Text.Contains(Planned, StringComparison.Ordinal) == true;

    private static ItemText Item(ItemKind kind, string title, string motion) => new(kind, title, null, new(null, "", motion), []);
}
