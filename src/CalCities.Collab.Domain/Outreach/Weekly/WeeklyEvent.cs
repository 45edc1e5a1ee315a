namespace CalCities.Collab.Weekly;

public closed record WeeklyEvent
{
    /// <summary>The text is empty where staff removed it.</summary>
    [Kind("weekly.paragraph-written.v1")]
    public sealed record ParagraphWritten(DateOnly Monday, string Text) : WeeklyEvent;
}
