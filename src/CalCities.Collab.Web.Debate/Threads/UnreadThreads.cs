using CalCities.Collab.Following;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Threads;

/// <summary>Counts a member's unread posts, the same way for every list and for the side bar.</summary>
public static class UnreadThreads
{
    /// <summary>Read marks aren't in the index, so unread posts are looked for in a member's latest discussions.</summary>
    public const int MostCounted = 200;

    /// <summary>Unread posts by thread; a thread without any is left out.</summary>
    public static async Task<ImmutableDictionary<ThreadId, int>> CountUnread(
        this ThreadQueries threads, IGrainFactory grains, MemberId member, ImmutableArray<ThreadRow> rows, CancellationToken cancel)
    {
        if (rows.IsEmpty)
            return [];
        var marks = await grains.GetGrain<IDraftsAndMarksGrain>(member.Value).ReadIn([.. rows.Select(row => row.Thread)]);
        ImmutableDictionary<ThreadId, int> counts = [];
        foreach (var some in rows.Chunk(ThreadQueries.MaxCounted))
            counts = counts.AddRange(await threads.Unread(member, [.. some.Select(row => (row.Thread, marks[row.Thread]))], cancel));
        return counts;
    }

    /// <summary>A member's latest discussions and those of her groups. Today, the side bar and the inbox all count these.</summary>
    public static Task<ImmutableArray<ThreadRow>> Own(this ThreadListQueries lists, Viewer viewer, CancellationToken cancel) =>
        lists.Page(viewer, ThreadScope.MineOrMyGroups, 0, MostCounted, cancel);

    public static void MapUnread(this WebApplication app) => app.MapGet("/me/unread", ByAddress).ExcludeFromDescription();

    /// <summary>How many discussions have unread posts, for each link of the side bar (places.js).</summary>
    private static async Task<IResult> ByAddress(HttpContext http, ThreadListQueries lists, ThreadQueries threads, IGrainFactory grains)
    {
        http.Response.Headers.CacheControl = "no-store";
        Dictionary<string, int> counts = [];
        if (await http.Viewer() is not { } viewer)
            return Results.Json(counts);
        var rows = await lists.Own(viewer, http.RequestAborted);
        var unread = await threads.CountUnread(grains, viewer.Member, rows, http.RequestAborted);
        counts = rows.Where(row => unread.ContainsKey(row.Thread)).CountBy(row => $"/groups/{row.Group}").ToDictionary();
        counts["/threads"] = unread.Count;
        return Results.Json(counts);
    }
}

internal sealed class UnreadDiscussions(ThreadListQueries lists, ThreadQueries threads, IGrainFactory grains) : Inbox.IUnreadPosts
{
    public async Task<Func<Task>> MarkAllRead(Viewer viewer, IReadOnlySet<SubjectId> spared, CancellationToken cancel)
    {
        var rows = (await lists.Own(viewer, cancel)).RemoveAll(row => spared.Contains(SubjectId.Of(row.Thread.Stream)));
        var marks = grains.GetGrain<IDraftsAndMarksGrain>(viewer.Member.Value);
        var unread = await threads.CountUnread(grains, viewer.Member, rows, cancel);
        var before = await marks.ReadIn([.. unread.Keys]);
        foreach (var row in rows.Where(row => unread.ContainsKey(row.Thread)))
            await marks.MarkRead(row.Thread, Versions.UpTo(row.LastVersion));
        return () => Task.WhenAll(before.Select(read => marks.SetRead(read.Key, read.Value)));
    }
}
