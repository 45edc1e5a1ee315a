using CalCities.Collab.Meetings;

namespace CalCities.Collab.StoredFiles;

/// <summary>An erased file leaves every agenda that lists it, so that its name goes too.</summary>
public sealed class DropFileWhenErased : IPolicy<StoredFileEvent, MeetingCommand>
{
    public static string Name => "drop-file-when-erased";

    public static ImmutableArray<PolicyCommand<MeetingCommand>> When(Recorded<StoredFileEvent> recorded) => recorded.Event switch
    {
        StoredFileEvent.Erased e => [.. e.ListedIn.Select(meeting => Drop(e.File, meeting))],
        StoredFileEvent.ErasedCopyFound e => [Drop(e.File, e.Meeting)],
        _ => [],
    };

    private static PolicyCommand<MeetingCommand> Drop(UploadKey file, MeetingId meeting) =>
        new(meeting.Stream, new MeetingCommand.DropErasedFile(file));
}
