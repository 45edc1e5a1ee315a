using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Meetings;

/// <summary>How far a meeting is, as lists show it; kept by number.</summary>
public enum MeetingStage
{
    Planned = 0,
    RollOpen = 1,
    InSession = 2,
    InRecess = 3,
    Adjourned = 4,
    Cancelled = 5,
}

/// <summary>A meeting in a list. Revision 0: its agenda is not posted; InTime: it was, before the notice hours.</summary>
public sealed record MeetingRow(
    MeetingId Meeting, GroupId Group, string GroupName, string Title, bool IsSpecial, DateTimeOffset Starts, string Place, MeetingStage Stage, int Revision, bool InTime)
{
    /// <summary>How often its time, place or name changed since it was scheduled, its cancelling too; and when last.</summary>
    public (int Count, DateTimeOffset Last) Changes { get; init; }

    /// <summary>The link to join by; empty where there is none.</summary>
    public string Video { get; init; } = "";

    /// <summary>The number to dial; empty where there is none.</summary>
    public string Telephone { get; init; } = "";

    /// <summary>Anyone may read its minutes.</summary>
    public bool HasPublicMinutes { get; init; }

    /// <summary>Whom a record from paper named last as presiding; empty if there never was one.</summary>
    public string LateOfficer { get; init; } = "";

    /// <summary>A vote is open.</summary>
    public bool IsVoting { get; init; }

    /// <summary>It is of a caucus with a private roster.</summary>
    public bool IsPrivate { get; init; }

    /// <summary>A null profile is the public's.</summary>
    public bool MayBeKnownTo(Profile? profile) => SeatRights.MayKnowOfMeetings(profile, Group, IsPrivate);

    /// <summary>There is no room to go to: its place names only the ways to join.</summary>
    public bool IsRemoteOnly => Place is "video" or "telephone" or "video, telephone";

    public bool IsLive => Stage is MeetingStage.RollOpen or MeetingStage.InSession or MeetingStage.InRecess;
}

/// <summary>Some meetings: those under way first, then those to come by their start, then the past ones, the last first.</summary>
public sealed record MeetingList(ImmutableArray<MeetingRow> Rows)
{
    /// <summary>Without the meetings of private caucuses that the viewer is outside of.</summary>
    public static MeetingList For(Viewer viewer, MeetingList all) => new(all.Rows.RemoveAll(row => !row.MayBeKnownTo(viewer.Profile)));

    /// <summary>Those under way, then those to come. A canceled one stays under its day until that is over: there people look.</summary>
    public IReadOnlyList<MeetingRow> Coming(DateTimeOffset now) =>
        [.. Rows.Where(row => !IsPast(row, now)).OrderByDescending(row => row.IsLive).ThenBy(row => row.Starts)];

    public IReadOnlyList<MeetingRow> Past(DateTimeOffset now) => [.. Rows.Where(row => IsPast(row, now))];

    private static bool IsPast(MeetingRow row, DateTimeOffset now) =>
        row.Stage == MeetingStage.Adjourned || (row.Stage == MeetingStage.Cancelled && California.Day(row.Starts) < California.Day(now));
}

/// <summary>Lists of meetings, from the Meetings index. Hand them out through <see cref="MeetingList.For"/>.</summary>
public sealed class MeetingQueries(IHubDatabase database, TimeProvider clock) : IAttendance
{
    /// <summary>The name of the index that these queries read.</summary>
    public const string Index = "meetings";

    /// <summary>Told when any meeting is scheduled, moved, posted, called to order or ended, and when a vote opens or closes in it.</summary>
    public const string TopicOfAll = "meetings/all";

    /// <summary>Those under way, those to come by their start, then the past ones, the last first.</summary>
    private const string CurrentFirst =
        "case when stage in (1, 2, 3) then 0 when stage = 0 then 1 else 2 end, case when stage < 4 then starts else -starts end, id";

    private const string IsPublished = "(publication = 2 or (publication = 1 and approved = 1 and awaits_corrections = 0))";

    private const string IsPrivate = "group_slug in (select group_slug from meeting_private_groups)";

    /// <summary>Told when a meeting of this group is.</summary>
    public static string TopicOf(GroupId group) => $"meetings/group/{group.Value}";

    /// <summary>All that have not ended, and those that ended or were canceled but don't lie before yesterday.</summary>
    public Task<MeetingList> Current(CancellationToken cancel = default) => Since(TimeSpan.FromDays(2), cancel);

    /// <summary>All that have not ended, and the others back to some time ago.</summary>
    public Task<MeetingList> Since(TimeSpan ago, CancellationToken cancel = default) => List(
        "where id in (select id from meetings_list where stage < 4 union select id from meetings_list where starts >= @since) "
        + $"order by {CurrentFirst}", new { since = (clock.GetUtcNow() - ago).ToUnixTimeMilliseconds() }, cancel);

    /// <summary>A stretch of all meetings that a reader may know of, or of one group's.</summary>
    public Task<MeetingList> Page(Profile reader, GroupId? group, int skip, int take, CancellationToken cancel = default)
    {
        var seats = reader.Seats.Select(seat => seat.Group).Where(own => SeatRights.MaySeeHidden(reader, own));
        var isOwn = Dialect.Among(database.IsPostgres, "group_slug", "@seats");
        return List(
            $"""
            where (@seesAll = 1 or not {IsPrivate} or {isOwn}) {(group is null ? "" : "and group_slug = @slug")}
            order by {CurrentFirst} limit @take offset @skip
            """,
            new
            {
                seesAll = SeatRights.MaySeeAllHidden(reader) ? 1 : 0,
                seats = seats.Select(own => own.Value).ToArray(),
                slug = group?.Value,
                skip,
                take,
            }, cancel);
    }

    /// <summary>A stretch of the past meetings of these groups, or of all others, the last first.</summary>
    /// <param name="withPrivate">Whether private caucuses' meetings are among them.</param>
    public Task<MeetingList> Past(
        IEnumerable<GroupId> groups, bool ofOthers, bool withPrivate, DateOnly today, int skip, int take, CancellationToken cancel) => List(
        $"""
        where (stage = 4 or (stage = 5 and starts < @today)) {(withPrivate ? "" : $"and not {IsPrivate}")}
            and {(ofOthers ? "not" : "")} ({Dialect.Among(database.IsPostgres, "group_slug", "@slugs")})
        order by starts desc, id limit @take offset @skip
        """, new { slugs = groups.Select(group => group.Value).ToArray(), today = StartOf(today), skip, take }, cancel);

    /// <summary>A stretch of the meetings that were or are being held, in these groups or with these ids, the last first.</summary>
    public Task<MeetingList> Held(
        IEnumerable<GroupId> groups, IEnumerable<MeetingId> meetings, int skip, int take, CancellationToken cancel) => List(
        $"""
        where stage between 1 and 4
            and ({Dialect.Among(database.IsPostgres, "group_slug", "@slugs")} or {Dialect.Among(database.IsPostgres, "id", "@ids")})
        order by starts desc, id limit @take offset @skip
        """,
        new { slugs = groups.Select(one => one.Value).ToArray(), ids = meetings.Select(one => one.Value).ToArray(), skip, take }, cancel);

    /// <summary>A stretch of a group's meetings that have ended and have a public agenda or public minutes, the last first.</summary>
    public Task<MeetingList> HeldInPublic(GroupId group, int skip, int take, CancellationToken cancel) => List(
        $"""
        where group_slug = @Value and stage = 4 and ((revision > 0 and not {IsPrivate}) or {IsPublished})
        order by starts desc, id limit @take offset @skip
        """, new { group.Value, skip, take }, cancel);

    public Task<MeetingList> Of(GroupId group, CancellationToken cancel = default) => List("where group_slug = @key", group.Value, cancel);

    public async Task<MeetingRow?> Find(MeetingId meeting, CancellationToken cancel = default) =>
        (await List("where id = @key", meeting.Value, cancel)).Rows.FirstOrDefault();

    /// <summary>The meetings whose rolls are not open yet.</summary>
    public Task<MeetingList> Planned(CancellationToken cancel = default) => List("where stage = 0", "", cancel);

    /// <summary>The meetings that are under way, from the opening of the roll.</summary>
    public Task<MeetingList> Live(CancellationToken cancel = default) => List("where stage between 1 and 3", "", cancel);

    /// <summary>The meetings whose minutes were approved as corrected, and are not final yet.</summary>
    public Task<MeetingList> AwaitingCorrections(CancellationToken cancel = default) => List("where awaits_corrections = 1", "", cancel);

    /// <summary>The meetings whose record from paper waits for the chair.</summary>
    public Task<MeetingList> AwaitingConfirmation(CancellationToken cancel = default) =>
        List("where awaits_confirmation = 1 and approved = 0", "", cancel);

    /// <summary>The meetings with a correction that waits for a second officer.</summary>
    public Task<MeetingList> WithProposedCorrections(CancellationToken cancel = default) =>
        List("where proposed > 0 and (approved = 0 or awaits_corrections = 1)", "", cancel);

    /// <inheritdoc />
    public Task<bool> IsCheckedIn(MemberId member, CancellationToken cancel = default) => database.Read(async connection =>
        await connection.ExecuteScalarAsync<long>(new CommandDefinition("select count(*) from meeting_present where member = @member", new { member = member.Value }, cancellationToken: cancel)) > 0, cancel);

    private static long StartOf(DateOnly day) => California.EndOf(day.AddDays(-1)).ToUnixTimeMilliseconds();

    private Task<MeetingList> List(string where, string key, CancellationToken cancel) =>
        List($"{where} order by {CurrentFirst}", new { key }, cancel);

    private Task<MeetingList> List(string clauses, object values, CancellationToken cancel) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<Row>(new CommandDefinition(
            $"""
            select id as Id, group_slug as GroupSlug, group_name as GroupName, title as Title, special as Special, starts as Starts, place as Place, stage as Stage,
                revision as Revision, case when noticed <= planned then 1 else 0 end as InTime, changes as Changes, changed as Changed,
                voting as Voting, video as Video, telephone as Telephone, late_officer as LateOfficer,
                case when {IsPublished} then 1 else 0 end as Published, case when {IsPrivate} then 1 else 0 end as Private
            from meetings_list {clauses}
            """, values, cancellationToken: cancel));
        return new MeetingList([.. rows.Select(row => row.ToMeetingRow())]);
    }, cancel);

    private sealed class Row
    {
        public string Id { get; init; } = "";
        public string GroupSlug { get; init; } = "";
        public string GroupName { get; init; } = "";
        public string Title { get; init; } = "";
        public int Special { get; init; }
        public long Starts { get; init; }
        public string Place { get; init; } = "";
        public int Stage { get; init; }
        public int Revision { get; init; }
        public int InTime { get; init; }
        public int Changes { get; init; }
        public long Changed { get; init; }
        public int Voting { get; init; }
        public string Video { get; init; } = "";
        public string Telephone { get; init; } = "";

        public string LateOfficer { get; init; } = "";
        public int Published { get; init; }
        public int Private { get; init; }

        public MeetingRow ToMeetingRow() => new(new(Id), new(GroupSlug), GroupName, Title, Special == 1, DateTimeOffset.FromUnixTimeMilliseconds(Starts), Place, (MeetingStage)Stage, Revision, InTime == 1)
        {
            Changes = (Changes, DateTimeOffset.FromUnixTimeMilliseconds(Changed)),
            IsVoting = Voting == 1,
            HasPublicMinutes = Published == 1,
            IsPrivate = Private == 1,
            LateOfficer = LateOfficer,
            Video = Video,
            Telephone = Telephone,
        };
    }
}
