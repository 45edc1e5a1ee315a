namespace CalCities.Collab.Meetings.Record.Minutes;

/// <summary>The form of one paragraph. Line and Part name it, or the block above a new one.</summary>
internal sealed record ParagraphInput(long Line, int Part, int Revision, bool IsNew, string Words, string Reason = "", string Do = "")
{
    public const string Remove = "remove";

    public MeetingCommand ToCommand() => this switch
    {
        { IsNew: true } => new MeetingCommand.AddParagraph(Line, Part, Words),
        { Do: Remove } => new MeetingCommand.RemoveParagraph(Line, Part, Revision, Reason),
        _ => new MeetingCommand.EditParagraph(Line, Part, Revision, Words, Reason),
    };
}
