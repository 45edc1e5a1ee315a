using CalCities.Collab.Backups;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Admin;

/// <summary>Reminds admins that a restored hub sends no email.</summary>
internal sealed class RestoreToDos(RecoveryQueries recovery) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (AdminRights.MayOperate(viewer.Profile) && await recovery.RestoredTo() is { } restored)
        {
            yield return new(FormattableString.Invariant($"restore/{restored.ToUnixTimeSeconds()}"), "Email is held after a restore",
                $"The hub was restored to {California.DateAndTime(restored)}", "Review", "/admin");
        }
    }
}
