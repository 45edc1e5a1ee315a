using CalCities.Collab.Voting;

namespace CalCities.Collab.Weekly;

/// <summary>"This week at the league" for one member. The email, the week's page and Today all show these words.</summary>
/// <param name="Paragraph">Staff's own, or empty.</param>
public sealed record LeagueWeek(WeekPeriod Period, string Paragraph, WeekSection Positions, WeekSection Bills, WeekSection News)
{
    public const string Title = "This week at the league", Address = "/week";

    public WeekSection ToDos { get; init; } = new("to-do", "For your city to do", []);

    public WeekSection Hearings { get; init; } = new("hearings", "Hearings coming up", []);

    public WeekSection Events { get; init; } = new("events", "Meetings and briefings coming up", []);

    /// <summary>Those that have anything, in the order of reading.</summary>
    public IEnumerable<WeekSection> Sections =>
        new[] { ToDos, Positions, Bills, Hearings, Events, News }.Where(section => !section.Items.IsEmpty);

    /// <summary>Meetings and briefings send their own invitations, so they alone are no reason for an email.</summary>
    public bool IsEmpty => Paragraph.Length == 0 && Sections.All(section => section == Events);
}

/// <param name="Id">Of its heading on the week's page.</param>
public sealed record WeekSection(string Id, string Title, ImmutableArray<WeekItem> Items)
{
    /// <summary>The member asked for this list, so the email doesn't shorten it.</summary>
    public bool IsAskedFor { get; init; }

    /// <summary>A page that has more of its kind.</summary>
    public (string Text, string Address)? More { get; init; }
}

/// <summary>One row, which leads to its subject.</summary>
public sealed record WeekItem(string Title, string Address, ImmutableArray<string> Lines)
{
    public WeekPosition? Position { get; init; }

    /// <summary>What the bill does, in staff's words. Today has no room for it.</summary>
    public string Summary { get; init; } = "";

    /// <summary>The words of a to-do's button; null for anything else.</summary>
    public string? Action { get; init; }
}

/// <summary>The league's position on a bill.</summary>
/// <param name="Caveat">Why it may no longer hold, to follow it; mostly empty.</param>
public sealed record WeekPosition(Position Of, string Caveat)
{
    public string InWords => $"League’s position: {MotionText.Of(Of)}{Caveat}";
}
