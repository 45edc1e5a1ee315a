namespace CalCities.Collab.Weekly;

public static class WeeklyRefusals
{
    public static readonly Refusal OnlyStaff = new("OnlyStaff", "Only league staff can add to the weekly email.");
    public static readonly Refusal WeekIsOver = new("WeekIsOver", "That week is over. Write for this week or the next one.");
    public static readonly Refusal TooLong = new("TooLong", $"Shorten the paragraph to {WeeklyDecider.MaxLength} characters.");
}
