using System.Data.Common;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Notices;
using Dapper;

namespace CalCities.Collab.Inbox;

/// <summary>A member's notices, before rights are checked: hand them out through <see cref="InboxList.For"/>.</summary>
public sealed class InboxQueries(IHubDatabase database)
{
    /// <summary>Entries on one page of the inbox, for bills and again for everything else.</summary>
    public const int PageSize = 100;

    /// <summary>Events loaded for one entry. A busier thread reads "500+ new posts".</summary>
    public const int MaxEventsInEntry = 500;

    private const string Columns =
        """
        i.position as Position, i.item as Item, n.type as Type, n.subject as Subject, n.path as Path, n.title as Title,
        n.sentence as Sentence, n.excerpt as Excerpt, n.address as Address, n.group_slug as GroupSlug, n.group_only as GroupOnly,
        n.due as Due, n.version as Version, n.at as At, n.claim as Claim, n.withdrawal as Withdrawal, i.replaces as Replaces,
        i.corrects as Corrects, i.done as Done
        """;

    private const string IsShown =
        "i.position = n.position and i.member = @member and i.notice = n.number and n.retracted = 0 and n.replaced = 0";

    /// <summary>The notices that were read last, by their positions. The length is a prime.</summary>
    private readonly Notice?[] recent = new Notice?[2_039];

    /// <summary>Changes when this member's notices do.</summary>
    public static string TopicOf(MemberId member) => $"inbox/{member.Value}";

    /// <summary>The first page of a member's inbox.</summary>
    public Task<InboxList> Of(MemberId member, CancellationToken cancel = default) => Of(member, page: 1, cancel);

    /// <summary>
    /// The notices on one page of a member's inbox, newest first. Bills are paged apart, since a committee may act on hundreds in a day.
    /// </summary>
    public Task<InboxList> Of(MemberId member, int page, CancellationToken cancel = default) => database.Read(async connection =>
    {
        var values = new
        {
            member = member.Value,
            bills = (int)InboxKind.Bills,
            size = PageSize,
            newer = (page - 1L) * PageSize,
            skip = MaxEventsInEntry - 1,
        };
        // "Cross join" keeps SQLite from reordering the tables, and "materialized" from finding an entry's cutoff once per row.
        var rows = await Read(connection,
            $"""
            with entries as materialized (
                select read_key, coalesce((
                    select distinct position from inbox_notices n where n.read_key = e.read_key order by position desc limit 1 offset @skip
                ), 0) as cutoff
                from (select * from ({Entries("=")} limit @size offset @newer) bills
                    union all select * from ({Entries("<>")} limit @size offset @newer) others) e)
            select {Columns}, e.cutoff as Cutoff from entries e cross join inbox_notices n cross join inbox i
            where n.read_key = e.read_key and n.position >= e.cutoff and {IsShown} order by i.position desc, i.item desc
            """, values, cancel);
        var hasOlder = await connection.ExecuteScalarAsync<bool>(new CommandDefinition(
            $"select exists ({Entries("=")} limit 1 offset @newer + @size) or exists ({Entries("<>")} limit 1 offset @newer + @size)",
            values, cancellationToken: cancel));
        var oldest = rows.Where(row => row.HasEarlier).Reverse().DistinctBy(row => row.ReadKey, StringComparer.Ordinal).ToHashSet();
        return new InboxList([.. rows.Select(row => row.HasEarlier && !oldest.Contains(row) ? row with { HasEarlier = false } : row)])
        {
            HasOlder = hasOlder,
        };

        static string Entries(string isBills) =>
            $"select read_key from inbox_entries where member = @member and kind {isBills} @bills order by position desc";
    }, cancel);

    /// <summary>A member's notices after one position and up to another, oldest first, for emails.</summary>
    internal Task<InboxList> Between(MemberId member, long after, long until, CancellationToken cancel = default) =>
        database.Read(async connection => new InboxList(await Read(connection,
            $"""
            select {Columns} from inbox i cross join inbox_notices n
            where {IsShown} and i.position > @after and i.position <= @until order by i.position, i.item
            """, new { member = member.Value, after, until }, cancel)), cancel);

    /// <summary>A member's newest notices, those that are only emailed included.</summary>
    public Task<InboxList> Latest(MemberId member, int count, CancellationToken cancel = default) =>
        database.Read(async connection => new InboxList(await Read(connection,
            $"select {Columns} from inbox i cross join inbox_notices n where {IsShown} order by i.position desc limit @count",
            new { member = member.Value, count }, cancel)), cancel);

    /// <summary>A member's notices from one position to another, oldest first; null while a rebuild has not reached them.</summary>
    public async Task<InboxList?> Within(MemberId member, long first, long last, CancellationToken cancel = default) =>
        await Reached(cancel) >= last ? await Between(member, first - 1, last, cancel) : null;

    /// <summary>How many notices of one type and subject a member got up to a position, shown or not.</summary>
    public Task<int> Count(MemberId member, SubjectId subject, NoticeType type, long until) => database.Read(async connection =>
        (int)await connection.ExecuteScalarAsync<long>(
            """
            select count(*) from inbox i cross join inbox_notices n
            where i.member = @member and i.position <= @until and n.position = i.position and n.number = i.notice
                and n.subject = @subject and n.type = @type
            """, new { member = member.Value, subject = subject.Value, type = type.Name, until }));

    /// <summary>Who got a notice between two positions, and the position of their first.</summary>
    internal Task<ImmutableArray<(MemberId Member, long First)>> Told(long after, long until, CancellationToken cancel = default) =>
        database.Read(async connection =>
        {
            var rows = await connection.QueryAsync<(string Member, long First)>(new CommandDefinition(
                "select member, min(position) from inbox where position > @after and position <= @until group by member",
                new { after, until }, cancellationToken: cancel));
            return rows.Select(row => (new MemberId(row.Member), row.First)).ToImmutableArray();
        }, cancel);

    /// <summary>Who got a notice of a type that is pushed, or one that may correct a push, between two positions.</summary>
    internal Task<ImmutableArray<MemberId>> ToPush(long after, long until) => database.Read(async connection =>
    {
        var types = NoticeTypes.ByName.Values.Where(type => type.IsPushed).Select(type => type.Name).ToArray();
        var isPushed = Dialect.Among(database.IsPostgres, "n.type", "@types");
        var members = await connection.QueryAsync<string>(
            $"""
            select distinct i.member from inbox_notices n cross join inbox i
            where n.position > @after and n.position <= @until and ({isPushed} or n.claim is not null)
                and i.position = n.position and i.notice = n.number and ({isPushed} or i.replaces = 1)
            """, new { after, until, types });
        return members.Select(member => new MemberId(member)).ToImmutableArray();
    });

    /// <summary>The position up to which the inbox is built; null before it has begun.</summary>
    internal Task<long?> Reached(CancellationToken cancel = default) =>
        database.Read(connection => connection.QuerySingleOrDefaultAsync<long?>(new CommandDefinition(
            "select position from checkpoints where name = 'index:inbox' and version = @version",
            new { version = InboxIndex.CurrentVersion }, cancellationToken: cancel)), cancel);

    private async Task<ImmutableArray<InboxRow>> Read(DbConnection connection, string sql, object values, CancellationToken cancel)
    {
        var rows = await connection.QueryAsync<Row>(new CommandDefinition(sql, values, cancellationToken: cancel));
        Func<long, Notice, Notice> shared = Shared;
        return [.. rows.Select(row => row.ToInboxRow(shared))];
    }

    /// <summary>All who follow a debate hold its notices while a page is open. Copies would slow each garbage collection.</summary>
    private Notice Shared(long position, Notice notice)
    {
        var place = position % recent.Length;
        return recent[place] is { } known && known == notice ? known : recent[place] = notice;
    }

    private sealed class Row
    {
        public long Position { get; init; }
        public int Item { get; init; }
        public string Type { get; init; } = "";
        public string Subject { get; init; } = "";
        public string Path { get; init; } = "";
        public string Title { get; init; } = "";
        public string Sentence { get; init; } = "";
        public string Excerpt { get; init; } = "";
        public string Address { get; init; } = "";
        public string? GroupSlug { get; init; }
        public int GroupOnly { get; init; }
        public long? Due { get; init; }
        public long Version { get; init; }
        public long At { get; init; }
        public long Cutoff { get; init; }
        public string? Claim { get; init; }
        public int Withdrawal { get; init; }
        public int Replaces { get; init; }
        public int Corrects { get; init; }
        public int Done { get; init; }

        public InboxRow ToInboxRow(Func<long, Notice, Notice> shared)
        {
            var notice = new Notice(NoticeTypes.ByName[Type], new SubjectId(Subject), Title, Sentence, Address)
            {
                Excerpt = Excerpt,
                Key = Path[Subject.Length..].TrimStart('/'),
                Group = GroupSlug is null ? null : new GroupId(GroupSlug),
                IsForGroupOnly = GroupOnly == 1,
                Due = Due is { } due ? DateTimeOffset.FromUnixTimeMilliseconds(due) : null,
            };
            if (Withdrawal == 1)
                notice = notice.AsWithdrawal();
            else if (Corrects == 1 && Claim is not null)
                notice = notice.AsCorrection();
            return new(Position, Item, Version, DateTimeOffset.FromUnixTimeMilliseconds(At), shared(Position, notice))
            {
                HasEarlier = Cutoff > 0,
                Claim = Claim is null ? null : new(Claim, Sentence),
                IsReplacement = Replaces == 1,
                IsWithdrawal = Withdrawal == 1,
                IsDone = Done == 1,
            };
        }
    }
}
