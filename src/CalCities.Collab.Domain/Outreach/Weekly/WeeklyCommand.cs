namespace CalCities.Collab.Weekly;

public closed record WeeklyCommand : ICommand
{
    /// <summary>Sets the paragraph of the week that has this day. An empty text removes it.</summary>
    [Kind("weekly.write-paragraph")]
    public sealed record WriteParagraph(DateOnly Day, string Text) : WeeklyCommand;
}
