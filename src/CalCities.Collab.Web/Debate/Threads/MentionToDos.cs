using CalCities.Collab.Kernel;
using CalCities.Collab.Today;

namespace CalCities.Collab.Threads;

/// <summary>Unread posts that mention the member.</summary>
internal sealed class MentionToDos(ThreadQueries threads, IGrainFactory grains) : IToDoSource
{
    /// <summary>The inbox has the others.</summary>
    private const int Most = 5;

    private MentionList? seen;
    private MentionRow[] unread = [];

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var (me, queries) = (viewer.Member, threads);
        var list = await page.List(ThreadQueries.TopicOf(me), "mentions", cancel => queries.MentionsOf(me, cancel), MentionList.For);
        if (list is not { Rows.IsEmpty: false })
            yield break;
        if (seen?.Rows.SequenceEqual(list.Rows) != true)
        {
            var marks = await grains.GetGrain<IDraftsAndMarksGrain>(me.Value).ReadIn([.. list.Rows.Select(row => row.Thread)]);
            (seen, unread) = (list, [.. list.Rows.Where(row => !marks[row.Thread].Contains(row.Version)).Take(Most)]);
        }

        foreach (var row in unread)
        {
            yield return new($"mention/{row.Thread}/{row.Post}", row.Title, $"{row.SaidBy} mentioned you", "Read",
                $"/threads/{row.Thread}#post-{row.Post}");
        }
    }
}
