using CalCities.Collab.Following;

namespace CalCities.Collab.Inbox;

/// <summary>Discussions keep their own read marks, which "Mark all read" must move too.</summary>
public interface IUnreadPosts
{
    /// <summary>Returns what undoes it.</summary>
    /// <param name="spared">Subjects with news that the member hasn't been shown yet.</param>
    Task<Func<Task>> MarkAllRead(Viewer viewer, IReadOnlySet<SubjectId> spared, CancellationToken cancel);
}
