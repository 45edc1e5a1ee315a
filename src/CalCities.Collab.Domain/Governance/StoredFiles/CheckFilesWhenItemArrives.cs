using CalCities.Collab.Meetings;

namespace CalCities.Collab.StoredFiles;

/// <summary>An item that waited on a docket, or that is put back, can bring a file that was erased meanwhile.</summary>
public sealed class CheckFilesWhenItemArrives : IPolicy<MeetingEvent, StoredFileCommand>
{
    public static string Name => "check-files-when-item-arrives";

    public static ImmutableArray<PolicyCommand<StoredFileCommand>> When(Recorded<MeetingEvent> recorded)
    {
        var meeting = new MeetingId(recorded.Stream.Key);
        var files = recorded.Event switch
        {
            MeetingEvent.ItemAdded e => e.Item.Text.AllFiles(),
            MeetingEvent.ItemTakenOver e => e.Item.Text.AllFiles(),
            _ => [],
        };
        var checks = files.Select(file => new StoredFileCommand.CheckCopy(file.Key(), meeting));
        return [.. checks.Select(check => new PolicyCommand<StoredFileCommand>(StoredFilesId.League.Stream, check))];
    }
}
