using CalCities.Collab.Bills;
using CalCities.Collab.Live;

namespace CalCities.Collab.Threads.Passages;

/// <summary>A post that quotes a bill, and where its passage stands in the version that is shown: nowhere, if it was removed.</summary>
public sealed record PassagePost(ThreadId Thread, string GroupName, PostView Post, Stretch? Stretch, PassageFate Fate);

/// <summary>Finds the discussion of a bill's text, as one viewer may read it.</summary>
internal sealed class DiscussedPassages(ThreadQueries threads, LiveTopics topics, PassageReader passages)
{
    private static readonly Memo<ImmutableList<PostView>, PostView[]> Quoting = new(1);

    /// <summary>The posts that quote this version or an earlier one, in the text's order, without hidden and withdrawn ones.</summary>
    public async Task<ImmutableArray<PassagePost>> In(BillView bill, BillPrint print, Viewer viewer, CancellationToken cancel)
    {
        var versions = bill.Prints.Where(other => other.Order >= print.Order).Select(other => other.Id).ToHashSet(StringComparer.Ordinal);
        List<PassagePost> found = [];
        foreach (var row in ThreadList.For(viewer, await threads.On(bill.Number!.Id, cancel)).Rows)
        {
            if ((await topics.Read(row.Thread, viewer, cancel)).View is not { } view)
                continue;
            var posts = Quoting.Get(view.Posts, static all => [.. all.Where(QuotesBill)]);
            foreach (var post in posts.Where(post => versions.Contains(post.Passage!.Version)))
            {
                if (await passages.Follow(post.Passage!, print.Text, cancel) is { } change)
                    found.Add(new(row.Thread, row.GroupName, post, change.Now, change.Fate));
            }
        }

        return [.. found.OrderBy(one => one.Stretch?.Start).ThenBy(one => one.Post.At)];
    }

    private static bool QuotesBill(PostView post) => post is { State: PostState.Standing, Passage: not null };
}
