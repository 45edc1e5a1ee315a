using CalCities.Collab.BillLists;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Notices;
using CalCities.Collab.Threads;
using static CalCities.Collab.Threads.ThreadNotices;

namespace CalCities.Collab.Inbox;

public sealed class InboxRowTests
{
    private static readonly GroupId Eq = new("eq");
    private static readonly ImmutableDictionary<ThreadId, Versions> NoThreads = ImmutableDictionary<ThreadId, Versions>.Empty;

    public static TheoryData<string, Duty, Role?, Readers, bool> WhoReads => new()
    {
        { "a member of the group", Duty.None, Role.Member, Readers.GroupOnly, true },
        { "someone whose seat has gone", Duty.None, null, Readers.GroupOnly, false },
        { "staff", Duty.Staff, null, Readers.GroupOnly, true },
        { "an admin with a seat", Duty.Admin, Role.Member, Readers.GroupOnly, false },
        { "a follower", Duty.Follower, null, Readers.GroupOnly, false },
        { "anyone, where all members read", Duty.None, null, Readers.AllMembers, true },
        { "a follower, where all members read", Duty.Follower, null, Readers.AllMembers, true },
    };

    [Theory, MemberData(nameof(WhoReads))]
    public void What_one_may_not_read_is_not_in_ones_inbox(string who, Duty duty, Role? role, Readers readers, bool reads)
    {
        var viewer = new Viewer(new("davis"), new Profile("Mayor", "Davis", duty, role is { } held ? [new Seat(Eq, held)] : []));
        InboxKind[] ofThreads = [InboxKind.Threads, InboxKind.Mentions, InboxKind.Replies];
        NoticeType[] others =
        [
            BillListNotices.Assigned, PolicyAreas.BillReviewNotices.Assigned, StatementNotices.Statement,
            CorrectionNotices.OfYourName,
        ];
        foreach (var news in NoticeTypes.ByName.Values.Except(others).Where(type => ofThreads.Contains(type.Kind)))
            Assert.True(reads == (InboxList.For(viewer, new([Post(1, news, readers)])).Rows.Length == 1), $"{who}: {news}");
    }

    [Fact]
    public void A_thread_of_which_nobody_knows_who_reads_it_is_nobodys()
    {
        var viewer = new Viewer(new("davis"), new Profile("Staff", null, Duty.Staff, []));
        var post = Post(1, Posted);
        Assert.Empty(InboxList.For(viewer, new([post with { Notice = post.Notice with { Group = null } }])).Rows);
    }

    [Fact]
    public void New_posts_of_a_thread_are_one_entry_and_what_asks_for_an_answer_stands_alone()
    {
        ImmutableArray<InboxRow> rows =
        [
            Post(9, Posted), Post(8, Mentioned), Post(7, Posted), Bill(6), Post(5, Mentioned), Bill(4), Post(3, Replied), Post(2, Posted),
        ];

        var entries = InboxEntry.Of(new(rows), InboxMarks.None, NoThreads);

        Assert.Equal([[9, 7, 2], [8], [6, 4], [5], [3]], entries.Select(entry => entry.Rows.Select(row => row.Position)));
        Assert.Equal((9, 2, true), (entries[0].Newest.Position, entries[0].Oldest.Position, entries.All(entry => entry.IsUnread)));
    }

    [Fact]
    public void What_is_read_goes_apart_from_what_is_not()
    {
        ImmutableArray<InboxRow> rows = [Post(9, Posted), Post(7, Posted), Bill(6), Post(2, Posted)];

        var entries = InboxEntry.Of(new(rows), new InboxMarks(2, InboxMarks.None.Things.Add(rows[1].ReadKey, 7)), NoThreads);

        Assert.Equal([(9, 1, true), (7, 2, false), (6, 1, true)], entries.Select(entry => (entry.Newest.Position, entry.Rows.Length, entry.IsUnread)));
    }

    [Fact]
    public void A_mark_reads_its_own_entry_and_nothing_else_of_the_thread_or_meeting()
    {
        ImmutableArray<InboxRow> rows =
        [
            Meeting(9, MeetingNotices.Result), Post(8, Mentioned), Post(7, Replied), Post(6, Mentioned), Post(5, Posted),
            Meeting(4, MeetingNotices.AgendaPosted),
        ];
        var marks = rows[..2].Aggregate(InboxMarks.None, (read, row) => read with { Things = read.Things.Add(row.ReadKey, row.Position) });

        Assert.Equal([7, 6, 5, 4], InboxEntry.Of(new(rows), marks, NoThreads).Where(entry => entry.IsUnread).Select(entry => entry.Newest.Position));
    }

    [Fact]
    public void What_was_read_in_the_thread_itself_is_read()
    {
        var threads = NoThreads.Add(new("rates"), Versions.UpTo(70));
        Assert.False(InboxMarks.None.HasRead(Post(9, Posted) with { Version = 71 }, threads));
        Assert.True(InboxMarks.None.HasRead(Post(7, Posted) with { Version = 70 }, threads));
        Assert.True(InboxMarks.None.HasRead(Post(6, Opened) with { Version = 1 }, threads));
        Assert.False(InboxMarks.None.HasRead(Post(6, Opened) with { Version = 1 }, NoThreads));
    }

    /// <summary>Members' marks are stored under these keys.</summary>
    [Theory]
    [InlineData("agenda-posted agenda-revised meeting-changed meeting-canceled", "x/Meetings")]
    [InlineData("vote-result", "x/Results")]
    [InlineData("mentioned", "x/Mentions/7")]
    [InlineData("replied", "x/Replies/7")]
    [InlineData("posted", "x/Threads")]
    [InlineData("thread-opened", "x/Threads/7")]
    [InlineData("bill-changed position-taken", "x/Bills")]
    [InlineData("seat-given seat-ended", "x/Seats/7")]
    [InlineData("application-waits", "x/Seats")]
    [InlineData("bill-outcome", "x/Outcomes")]
    [InlineData("action-alert", "x/Alerts")]
    [InlineData("application-step", "x/Applications")]
    public void Notices_that_released_versions_sent_keep_their_read_key_and_cover_the_whole_log(string types, string key) =>
        Assert.All(types.Split(' ').Select(name => NoticeTypes.ByName[name]), type =>
            Assert.Equal((key, true), (InboxRow.ReadKeyOf(new(type, new("x"), "", "", ""), 7), type.CoversWholeLog)));

    private static InboxRow Post(long position, NoticeType type, Readers readers = Readers.AllMembers) =>
        Row(position, new(type, new("thread/rates"), "Rates", "", "") { Group = Eq, IsForGroupOnly = readers == Readers.GroupOnly });

    private static InboxRow Meeting(long position, NoticeType type) => Row(position, new(type, new("meeting/june"), "June", "", ""));

    private static InboxRow Bill(long position) => Row(position, new(BillNotices.Changed, new("bill/202520260AB831"), "AB 831", "", ""));

    private static InboxRow Row(long position, Notice notice) => new(position, 0, position, By.Start, notice);
}
