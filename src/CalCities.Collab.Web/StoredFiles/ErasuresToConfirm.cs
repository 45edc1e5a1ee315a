using CalCities.Collab.ToDos;

namespace CalCities.Collab.StoredFiles;

/// <summary>A request to erase a file stays before everyone who can confirm it, until one of them answers.</summary>
internal sealed class ErasuresToConfirm : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (!StoredFileRights.MayConfirm(viewer.Profile) || await page.View(StoredFilesId.League) is not { } files)
            yield break;
        foreach (var request in files.Erasures.Where(one => one.Confirmed is null && one.Requester != viewer.Member))
        {
            var key = FormattableString.Invariant($"erasure/{request.Number}");
            var details = $"{request.RequestedBy.DisplayName} asks to erase it for good.";
            yield return new(key, "A file waits to be erased", details, "Review", request.File.Address())
            {
                Replaces = [StoredFileNotices.Requested],
            };
        }
    }
}
