using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;

namespace CalCities.Collab.StoredFiles;

/// <summary>Those who can confirm an erasure hear of its request, and whoever asked hears that it is done.</summary>
public sealed class StoredFileNotices : INoticeRules<StoredFileEvent, StoredFilesView>
{
    public static readonly NoticeType Requested =
        new("erasure-requested", InboxKind.Reviews, (profile, _) => StoredFileRights.MayConfirm(profile)) { StandsAlone = true };

    public static readonly NoticeType Done = new("erasure-done", InboxKind.Reviews, NoticeType.AnyMember) { StandsAlone = true };

    private const string Title = "Uploaded files";

    /// <summary>No earlier event is affected, so no inbox needs rebuilding.</summary>
    public static int Version => 0;

    public static IEnumerable<NoticeAction> When(Recorded<StoredFileEvent> recorded, StoredFilesView view)
    {
        var subject = SubjectId.Of(recorded.Stream);
        switch (recorded.Event)
        {
            case StoredFileEvent.ErasureRequested e:
                var asks = $"{e.By.DisplayName} asks to erase a file for good. A second person must confirm it.";
                var request = new Notice(Requested, subject, Title, asks, e.File.Address()) { Key = KeyOf(e.Request) };
                yield return new NoticeAction.Notify(Audiences.Staff.Plus(Audiences.Clerks), request);
                break;
            case StoredFileEvent.ErasureCanceled e:
                yield return new NoticeAction.Retract(subject, KeyOf(e.Request));
                break;
            case StoredFileEvent.Erased e:
                yield return new NoticeAction.Retract(subject, KeyOf(e.Request));
                var done = new Notice(Done, subject, Title, "The file that you asked to erase is erased.", e.File.Address());
                yield return new NoticeAction.Notify(Audience.Of(view.ErasureOf(e.File)!.Requester), done);
                break;
        }
    }

    private static string KeyOf(int request) => FormattableString.Invariant($"erasure/{request}");
}
