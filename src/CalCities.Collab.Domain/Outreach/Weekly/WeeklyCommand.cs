namespace CalCities.Collab.Weekly;

public abstract record WeeklyCommand : ICommand
{
    private WeeklyCommand() { }

    /// <summary>Sets the paragraph of the week that has this day. An empty text removes it.</summary>
    [Kind("weekly.write-paragraph")]
    public sealed record WriteParagraph(DateOnly Day, string Text) : WeeklyCommand;
}
