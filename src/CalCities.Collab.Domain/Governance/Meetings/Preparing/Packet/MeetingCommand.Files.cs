namespace CalCities.Collab.Meetings;

public closed partial record MeetingCommand
{
    /// <summary>The hub sends it once two people have erased a file.</summary>
    [Kind("meetings.drop-erased-file")]
    public sealed record DropErasedFile(UploadKey File) : MeetingCommand;
}
