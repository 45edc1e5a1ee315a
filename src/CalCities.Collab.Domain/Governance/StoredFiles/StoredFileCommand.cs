using CalCities.Collab.Meetings;

namespace CalCities.Collab.StoredFiles;

/// <summary>Everything that can be asked about uploads that are stored.</summary>
public closed record StoredFileCommand : ICommand
{
    /// <summary>Nobody gets the file from now on. It is erased once a second person confirms.</summary>
    [Kind("files.request-erasure")]
    public sealed record RequestErasure(UploadKey File, string Reason) : StoredFileCommand, ICommand
    {
        ImmutableArray<StreamId> ICommand.Needs => File?.IsWellFormed() is true && File.Meeting() is { } meeting ? [meeting.Stream] : [];
    }

    /// <param name="ListedIn">The meetings whose agendas have had the file. Each takes it off its items.</param>
    [Kind("files.confirm-erasure")]
    public sealed record ConfirmErasure(int Request, ImmutableArray<MeetingId> ListedIn) : StoredFileCommand;

    [Kind("files.cancel-erasure")]
    public sealed record CancelErasure(int Request) : StoredFileCommand;

    /// <summary>An item has brought this file to a meeting. Nothing happens unless the file is erased.</summary>
    [Kind("files.check-copy")]
    public sealed record CheckCopy(UploadKey File, MeetingId Meeting) : StoredFileCommand;

    /// <summary>Says that this meeting's public is meant to get the file's comments, tracked changes or other hidden parts.</summary>
    [Kind("files.clear-for-public")]
    public sealed record ClearForPublic(MeetingId Meeting, string Hash) : StoredFileCommand, ICommand
    {
        ImmutableArray<StreamId> ICommand.Needs => [Meeting.Stream];
    }
}
