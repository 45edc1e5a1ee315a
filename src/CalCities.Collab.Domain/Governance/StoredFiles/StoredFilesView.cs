using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.StoredFiles;

/// <summary>A request to erase a file. It waits for a second person until it is confirmed.</summary>
public sealed record Erasure(int Number, UploadKey File, GroupId? Group, MemberId Requester, Byline RequestedBy, string Reason)
{
    public ErasureConfirmation? Confirmed { get; init; }
}

public sealed record ErasureConfirmation(Byline By, DateTimeOffset At);

/// <summary>The erasures that wait or are done, oldest first, and the files that are cleared for a meeting's public.</summary>
public sealed record StoredFilesView(int LastRequest, ImmutableList<Erasure> Erasures, ImmutableHashSet<(MeetingId, string)> Cleared)
    : IView<StoredFilesView, StoredFileEvent>
{
    /// <summary>Every reader gets these, so that whatever hands out events can leave out their names.</summary>
    public ImmutableHashSet<UploadKey> Erased { get; private init; } = [];

    public static StoredFilesView Blank(StreamId stream) => StoredFileDecider.Initial;

    public static StoredFilesView Fold(StoredFilesView view, Recorded<StoredFileEvent> recorded) => recorded.Event switch
    {
        StoredFileEvent.ErasureRequested e => view with
        {
            LastRequest = e.Request,
            Erasures = view.Erasures.Add(new(e.Request, e.File, e.Group, recorded.Actor.Member!.Value, e.By, e.Reason)),
        },
        StoredFileEvent.ErasureCanceled e => view with { Erasures = view.Erasures.RemoveAll(one => one.Number == e.Request) },
        StoredFileEvent.Erased e => view.WithConfirmed(view.ErasureOf(e.File)!, new(e.By, recorded.Time)),
        StoredFileEvent.ErasedCopyFound => view,
        StoredFileEvent.ClearedForPublic e => view with { Cleared = view.Cleared.Add((e.Meeting, e.Hash)) },
    };

    public Erasure? ErasureOf(UploadKey file) => Erasures.Find(one => one.File == file);

    public bool IsCleared(MeetingId meeting, string hash) => Cleared.Contains((meeting, hash));

    private StoredFilesView WithConfirmed(Erasure erasure, ErasureConfirmation confirmed) => this with
    {
        Erasures = Erasures.Replace(erasure, erasure with { Confirmed = confirmed }),
        Erased = Erased.Add(erasure.File),
    };
}

/// <summary>An erasure and its reason are for those who could have asked for it.</summary>
public sealed class StoredFileVisibility : IActorVisibility<StoredFilesView, StoredFileEvent>
{
    public static StoredFilesView For(Actor? who, StoredFilesView view) => view with { Erasures = [] };

    public static StoredFilesView? For(Viewer viewer, StoredFilesView view) =>
        view with { Erasures = view.Erasures.FindAll(one => StoredFileRights.MayRequest(viewer.Profile, one.Group)) };

    public static Recorded<StoredFileEvent>? For(Viewer viewer, StoredFilesView view, Recorded<StoredFileEvent> recorded) => null;
}
