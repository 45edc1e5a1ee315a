using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Threads;

/// <summary>
/// A thread in a list. LastBy and LastExcerpt are of its newest post (null without one; the excerpt also where that post's words may not be
/// read); LastVersion is the stream's version with it, which read marks count by; MovedAt when it was opened or last written in.
/// </summary>
public sealed record ThreadRow(
    ThreadId Thread, GroupId Group, string GroupName, BillId? Bill, string? BillNumber, string Title, Readers Readers, bool IsClosed,
    string OpenedBy, int Posts, string? LastBy, string? LastExcerpt, long LastVersion, DateTimeOffset MovedAt)
{
    public StanceTally Stances { get; init; }

    /// <summary>How many people have posted.</summary>
    public int Writers { get; init; }

    /// <summary>The names of the first few of them, one to a line.</summary>
    public string FirstWriters { get; init; } = "";
}

/// <summary>Threads of one list, the one last written in first.</summary>
public sealed record ThreadList(ImmutableArray<ThreadRow> Rows)
{
    /// <summary>Set by <see cref="ForBill"/>: groups with threads that the viewer may not read, and whether one is open.</summary>
    public ImmutableArray<(string Name, bool IsOpen)> OtherGroups { get; private init; } = [];

    /// <summary>As <see cref="For"/>, for one bill's threads. Of the others it tells the group's name, and no title or count.</summary>
    public static ThreadList ForBill(Viewer viewer, ThreadList list) => For(viewer, list) with
    {
        OtherGroups =
        [
            .. list.Rows.Where(row => !ThreadRights.MayRead(viewer.Profile, row.Group, row.Readers)).GroupBy(row => row.Group)
                .Select(rows => (Name: rows.First().GroupName, IsOpen: rows.Any(row => !row.IsClosed)))
                .OrderBy(one => one.Name, StringComparer.Ordinal),
        ],
    };

    /// <summary>What a viewer may know of: threads that they may read.</summary>
    public static ThreadList For(Viewer viewer, ThreadList list) =>
        list.Rows.All(row => ThreadRights.MayRead(viewer.Profile, row.Group, row.Readers))
            ? list
            : new(list.Rows.RemoveAll(row => !ThreadRights.MayRead(viewer.Profile, row.Group, row.Readers)));
}

/// <summary>A person who may be mentioned: "Mayor, Davis".</summary>
public sealed record Mentionable(MemberId Member, string Name);

/// <summary>Lists of threads, from the Threads index. They are uncut: pages watch them through <see cref="ThreadList.For"/>.</summary>
public sealed class ThreadQueries(IHubDatabase database)
{
    /// <summary>A page of a list. <see cref="ThreadListQueries"/> has the older pages.</summary>
    public const int PageSize = 25;

    /// <summary>A list that one chooses a name from while writing.</summary>
    public const int MaxMentionable = 8;

    /// <summary>Those who can be present in one thread and be named.</summary>
    public const int MaxNames = 500;

    /// <summary>Beyond this it is only "many".</summary>
    public const int MaxUnread = 100;

    /// <summary>Threads whose new posts are counted at once.</summary>
    public const int MaxCounted = 50;

    /// <summary>Told when any thread has moved.</summary>
    public const string TopicOfAll = "threads/all";

    private static readonly string IsOpenToAll = $"t.readers = {(int)Readers.AllMembers}";

    public static string TopicOf(BillId bill) => $"threads/bill/{bill}";
    public static string TopicOf(GroupId group) => $"threads/group/{group}";
    public static string TopicOf(MemberId member) => $"threads/member/{member}";

    public Task<ThreadList> On(BillId bill, CancellationToken cancel = default) =>
        List("t.bill = @key", bill.Value, int.MaxValue, cancel);

    /// <summary>A group's latest threads: a page and one more, both for its own people and for those who read only the open ones.</summary>
    public async Task<ThreadList> Of(GroupId group, CancellationToken cancel = default)
    {
        var all = await List("t.group_slug = @key", group.Value, PageSize + 1, cancel);
        if (all.Rows.Length <= PageSize)
            return all;
        var open = await List($"t.group_slug = @key and {IsOpenToAll}", group.Value, PageSize + 1, cancel);
        return new([.. all.Rows.UnionBy(open.Rows, row => row.Thread)]);
    }

    public Task<ThreadList> OpenIn(GroupId group, CancellationToken cancel = default) =>
        List("t.group_slug = @key and t.closed = 0", group.Value, int.MaxValue, cancel);

    /// <summary>All of a group's threads on bills.</summary>
    public Task<ThreadList> OnBills(GroupId group, CancellationToken cancel = default) =>
        List("t.group_slug = @key and t.bill is not null", group.Value, int.MaxValue, cancel);

    /// <summary>The latest threads that a member opened, wrote in or was mentioned in.</summary>
    public Task<ThreadList> Of(MemberId member, CancellationToken cancel = default) =>
        List("t.thread in (select thread from thread_people where member = @key)", member.Value, PageSize, cancel);

    /// <summary>The latest threads that all members read, of all groups.</summary>
    public Task<ThreadList> OpenToAll(CancellationToken cancel = default) => List(IsOpenToAll, "", PageSize, cancel);

    /// <summary>Unread posts of others, at most <see cref="MaxUnread"/> a thread, in the first <see cref="MaxCounted"/> threads.</summary>
    public Task<ImmutableDictionary<ThreadId, int>> Unread(
        MemberId member, IReadOnlyCollection<(ThreadId Thread, Versions Read)> marks, CancellationToken cancel = default) =>
        marks.Count == 0 ? Task.FromResult(ImmutableDictionary<ThreadId, int>.Empty) : database.Read(async connection =>
        {
            var parameters = new DynamicParameters(new { member = member.Value, limit = MaxUnread });
            var counts = new List<string>();
            foreach (var (i, (thread, read)) in marks.Take(MaxCounted).Index())
            {
                parameters.Add($"t{i}", thread.Value);
                var unread = $"thread = @t{i} and author <> @member";
                foreach (var (j, run) in read.Runs.Index())
                {
                    parameters.Add($"a{i}_{j}", run.After);
                    parameters.Add($"u{i}_{j}", run.UpTo);
                    // A run from the start is a bound that the key can seek to.
                    unread += run.After == 0 ? $" and version > @u{i}_{j}" : $" and (version <= @a{i}_{j} or version > @u{i}_{j})";
                }
                var posts = $"select 1 from thread_posts where {unread} limit @limit";
                counts.Add($"select cast(@t{i} as text), (select count(*) from ({posts}) as posts)");
            }

            var rows = await connection.QueryAsync<(string Thread, long Posts)>(new CommandDefinition(string.Join(" union all ", counts), parameters, cancellationToken: cancel));
            return rows.Where(row => row.Posts > 0).ToImmutableDictionary(row => new ThreadId(row.Thread), row => (int)row.Posts);
        }, cancel);

    /// <summary>People who may read a thread of a group and whose name holds the text, those of the group first, at most eight.</summary>
    public Task<ImmutableArray<Mentionable>> Mentionable(GroupId group, Readers readers, string text, CancellationToken cancel = default) =>
        database.Read(async connection =>
        {
            var parameters = new DynamicParameters(new
            {
                group = group.Value,
                all = readers == Readers.AllMembers ? 1 : 0,
                staff = (int)Duty.Staff,
                clerk = (int)Duty.Clerk,
                follower = (int)Duty.Follower,
                admin = (int)Duty.Admin,
                guest = (int)Role.Guest,
                limit = MaxMentionable,
            });
            var rows = await connection.QueryAsync<(string Member, string? Name, string Office, string? City)>(new CommandDefinition(
                $"""
                select m.member, m.name, m.office, m.city
                from members_list m left join seats_list s on s.member = m.member and s.group_slug = @group
                where m.suspended = 0 and (@all = 1 or m.duty in (@staff, @clerk) or (s.member is not null and s.role <> @guest and m.duty not in (@follower, @admin)))
                    and {LikePattern.EveryWord("m.words", text, parameters)}
                order by case when s.member is null then 1 else 0 end, m.city, m.office, m.member limit @limit
                """, parameters, cancellationToken: cancel));
            return rows.Select(row => new Mentionable(new(row.Member), NameOf(row.Name, row.Office, row.City))).ToImmutableArray();
        }, cancel);

    /// <summary>The titles of those of these threads that someone may read, by the threads' ids.</summary>
    public Task<ImmutableDictionary<string, string>> Titles(Profile reader, IEnumerable<ThreadId> threads, CancellationToken cancel) =>
        database.Read(async connection =>
        {
            var isAsked = Dialect.Among(database.IsPostgres, "thread", "@ids");
            var sql = $"select thread, title, group_slug, readers from threads_list where {isAsked}";
            var rows = await connection.QueryAsync<(string Thread, string Title, string Group, int Readers)>(
                new CommandDefinition(sql, new { ids = threads.Select(thread => thread.Value).ToArray() }, cancellationToken: cancel));
            return rows.Where(row => ThreadRights.MayRead(reader, new(row.Group), (Readers)row.Readers))
                .ToImmutableDictionary(row => row.Thread, row => row.Title, StringComparer.Ordinal);
        }, cancel);

    /// <summary>How these people are named now; those unknown are missing.</summary>
    public Task<ImmutableDictionary<MemberId, string>> Names(IReadOnlyCollection<MemberId> members, CancellationToken cancel = default) =>
        members.Count == 0 ? Task.FromResult(ImmutableDictionary<MemberId, string>.Empty) : database.Read(async connection =>
        {
            var ids = members.Distinct().Take(MaxNames).Select(member => member.Value).ToArray();
            var rows = await connection.QueryAsync<(string Member, string? Name, string Office, string? City)>(new CommandDefinition(
                $"select member, name, office, city from members_list where {Dialect.Among(database.IsPostgres, "member", "@ids")}",
                new { ids }, cancellationToken: cancel));
            return rows.ToImmutableDictionary(row => new MemberId(row.Member), row => NameOf(row.Name, row.Office, row.City));
        }, cancel);

    private Task<ThreadList> List(string where, string key, int limit, CancellationToken cancel) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<ThreadListed>(new CommandDefinition(
            $"""
            {ThreadListed.Select} and {where} order by t.moved desc limit @limit
            """, new { key, limit }, cancellationToken: cancel));
        return new ThreadList([.. rows.Select(row => row.ToThreadRow())]);
    }, cancel);

    private static string NameOf(string? name, string office, string? city) => string.Join(", ", new[] { name, office, city }.OfType<string>());
}
