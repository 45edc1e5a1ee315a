namespace CalCities.Collab.Threads;

/// <summary>
/// Threads by bill, by group and by the people who take part (opened, wrote, were mentioned), each with its last post; and what is new in
/// them. Topics: <see cref="ThreadQueries"/>.
/// </summary>
internal sealed class ThreadIndex : IIndex
{
    /// <summary>Two lines of a list on a phone.</summary>
    public const int MaxExcerptLength = 200;

    public string Name => "threads";
    public int Version => 7;
    public IReadOnlyList<string> Tables => ["threads_list", "thread_people", "thread_posts", "thread_stances"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        if (recorded.Event is not ThreadEvent happened)
            return;
        var thread = recorded.Stream.Key;
        switch (happened)
        {
            case ThreadEvent.Opened e:
                batch.Run(
                    """
                    insert into threads_list (thread, group_slug, group_name, bill, bill_number, title, readers, opened_by, opened_at, moved_at, moved)
                    values (@thread, @group, @groupName, @bill, @number, @title, @readers, @by, @at, @at, @position)
                    """,
                    new
                    {
                        thread,
                        group = e.Group.Value,
                        groupName = e.GroupName,
                        bill = e.Bill?.Value,
                        number = e.BillNumber,
                        title = e.Title,
                        readers = (int)e.Readers,
                        by = e.By.DisplayName,
                        at = recorded.Time.ToUnixTimeMilliseconds(),
                        position = recorded.Position,
                    });
                ReceiveTextPart(recorded.Actor.Member?.Value);
                break;

            case ThreadEvent.Posted e:
                batch.Run(
                    """
                    update threads_list set posts = posts + 1, last_post = @post, last_by = @by, last_excerpt = @excerpt, last_removed = 0,
                        last_version = @version, moved_at = @at, moved = @position where thread = @thread
                    """,
                    new
                    {
                        thread,
                        post = e.Post.Value,
                        by = e.By.DisplayName,
                        excerpt = ExcerptOf(e.Body),
                        version = recorded.Version,
                        at = recorded.Time.ToUnixTimeMilliseconds(),
                        position = recorded.Position,
                    });
                ReceiveTextPart(recorded.Actor.Member?.Value);
                batch.Run("insert into thread_posts (thread, version, author, post) values (@thread, @version, @author, @post)",
                    new { thread, version = recorded.Version, author = recorded.Actor.Member?.Value ?? "", post = e.Post.Value });
                Mention(e.Mentions);
                break;

            case ThreadEvent.Edited e:
                batch.Run("update threads_list set last_excerpt = @excerpt where thread = @thread and last_post = @post",
                    new { thread, post = e.Post.Value, excerpt = ExcerptOf(e.Body) });
                Mention(e.Mentions);
                break;

            case ThreadEvent.Withdrawn e:
                Remove(e.Post, 1);
                break;
            case ThreadEvent.Hidden e:
                Remove(e.Post, 1);
                break;
            case ThreadEvent.Unhidden e:
                Remove(e.Post, 0);
                break;

            case ThreadEvent.TextWithheld e:
                var withheld = new { thread, post = e.Post.Value };
                batch.Run("update threads_list set last_excerpt = null where thread = @thread and last_post = @post", withheld);
                StoredCopies.DeleteEmail(batch, e.Post);
                break;
            case ThreadEvent.FileErased e:
                StoredCopies.DeleteFile(batch, new(thread), e.Hash);
                StoredCopies.DeleteEmail(batch, e.Post);   // it names the file
                return;

            case ThreadEvent.Retitled e:
                batch.Run("update threads_list set title = @Title where thread = @thread", new { thread, e.Title });
                break;
            case ThreadEvent.ReadersSet e:
                batch.Run("update threads_list set readers = @readers where thread = @thread", new { thread, readers = (int)e.Readers });
                break;
            case ThreadEvent.BillSet e:
                batch.Run("update threads_list set bill = @bill, bill_number = @BillNumber where thread = @thread",
                    new { thread, bill = e.Bill?.Value, e.BillNumber });
                batch.Touch($"bill/{e.Before}");
                break;
            case ThreadEvent.Moved e:
                batch.Run("update threads_list set group_slug = @slug, group_name = @GroupName where thread = @thread",
                    new { thread, slug = e.Group.Value, e.GroupName });
                batch.Touch($"group/{e.Before}");
                break;
            case ThreadEvent.Removed:
                batch.Run("update threads_list set closed = 2 where thread = @thread", new { thread });
                break;
            case ThreadEvent.Closed:
                batch.Run("update threads_list set closed = 1 where thread = @thread", new { thread });
                break;
            case ThreadEvent.Reopened:
                batch.Run("update threads_list set closed = 0 where thread = @thread", new { thread });
                break;

            case ThreadEvent.StanceSet:
                break;

            default:
                return;
        }

        ThreadTurnout.Project(recorded, batch);
        batch.Touch("all");
        batch.TouchFound(
            """
            select 'group/' || group_slug from threads_list where thread = @key
            union all select 'bill/' || bill from threads_list where thread = @key and bill is not null
            union all select 'member/' || member from thread_people where thread = @key
            """, thread);

        void ReceiveTextPart(string? member) =>
            batch.Run("insert into thread_people (thread, member) values (@thread, @member) on conflict (thread, member) do nothing", new { thread, member });

        void Mention(ImmutableArray<Mention> mentions)
        {
            foreach (var mention in mentions)
                ReceiveTextPart(mention.Member.Value);
        }

        void Remove(PostId post, int removed) =>
            batch.Run("update threads_list set last_removed = @removed where thread = @thread and last_post = @post",
                new { thread, post = post.Value, removed });
    }

    /// <summary>The start of a post's words on one line.</summary>
    internal static string ExcerptOf(string body) => PostWords.Short(body, MaxExcerptLength);
}
