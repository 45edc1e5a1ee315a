using CalCities.Collab.Groups;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Threads;
using static CalCities.Collab.Live.MemoryLog;

namespace CalCities.Collab.Live;

/// <summary>Reading a stream's view once, as requests do.</summary>
[Quick]
public sealed class ReadTests
{
    private static readonly GroupId Eq = new("eq");
    private static readonly Viewer Chair = new(new("eq-chair"), new Profile("Mayor", "Davis", Duty.None, [new(Eq, Role.Chair)]));
    private static readonly Viewer Outsider = new(new("outsider"), new Profile("Mayor", "Lodi", Duty.None, []));

    private readonly MemoryLog log = new();
    private readonly MemoryStream<GroupEvent> group;

    public ReadTests()
    {
        group = log.Of<GroupEvent>(Eq.Stream);
        group.Append(Chair.Member, new GroupEvent.Founded("Environmental Quality", GroupKind.PolicyCommittee, "Air, water and climate."));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_read_holds_what_was_acknowledged_although_the_host_has_not_heard_of_it()
    {
        await using var page = await Page();
        log.OnNotice = _ => { };
        var acknowledged = group.Append(Chair.Member, new GroupEvent.SeatFilled(Chair.Member, Role.Chair));
        Assert.Empty(page.View!.Seats);

        var seen = await Read(Chair);

        Assert.Equal(["eq-chair"], seen.View!.Seats.Keys);
        Assert.Equal((acknowledged.Version, log.Clock.GetUtcNow()), (seen.Version, seen.ChangedAt));
    }

    [Fact]
    public async Task A_reader_who_keeps_following_can_catch_up_in_the_same_way()
    {
        await using var page = await Page();
        log.OnNotice = _ => { };
        group.Append(Chair.Member, new GroupEvent.SeatFilled(Chair.Member, Role.Chair));

        await page.CatchUp(Cancel);

        Assert.Equal(["eq-chair"], page.View!.Seats.Keys);
    }

    [Fact]
    public async Task Reads_get_the_very_view_that_pages_share_and_read_no_event_again()
    {
        await using var page = await Page();
        group.Append(Chair.Member, new GroupEvent.SeatFilled(Chair.Member, Role.Chair));
        await page.CatchUp(Cancel);
        var before = (group.Reads, group.Follows);

        var reads = await Task.WhenAll(Enumerable.Range(0, 100).Select(_ => Read(Outsider)));

        Assert.All(reads, seen => Assert.Same(page.View, seen.View));
        Assert.Equal(before, (group.Reads, group.Follows));
    }

    [Fact]
    public async Task A_stream_that_no_page_shows_is_folded_once_for_reads_in_a_row()
    {
        Assert.Same((await Read(Chair)).View, (await Read(Outsider)).View);
        Assert.Equal((1, 1), (group.Reads, group.Follows));
    }

    [Fact]
    public async Task What_a_viewer_may_not_see_reads_like_what_does_not_exist()
    {
        var wildfire = new ThreadId("wildfire");
        log.Of<ThreadEvent>(wildfire.Stream).Append(Chair.Member, new ThreadEvent.Opened(
            new("Mayor", "Davis", null, Duty.None), Eq, "Environmental Quality", null, null, "Wildfire", Readers.GroupOnly));

        Assert.Equal("Wildfire", (await ReadThread(wildfire, Chair)).View!.Head!.Title);
        Assert.Equal(default, await ReadThread(wildfire, Outsider));
        Assert.Equal(default, await ReadThread(wildfire, null));
        Assert.Equal(default, await ReadThread(new ThreadId("none"), Chair));
    }

    [Fact]
    public async Task The_public_gets_a_groups_name_and_not_its_seats()
    {
        group.Append(Chair.Member, new GroupEvent.SeatFilled(Chair.Member, Role.Chair));

        var view = await log.Topics.ReadAs(Eq, who: null, Cancel);

        Assert.Equal(["Environmental Quality"], view.Names);
        Assert.Empty(view.Seats);
    }

    [Theory]
    [InlineData("none")]
    [InlineData("no such/key")]
    public async Task A_made_up_address_leaves_nothing_to_follow(string key)
    {
        var view = await log.Topics.ReadAs(new GroupId(key), who: null, Cancel);

        Assert.Equal(("", 0, 0), (view.Name, log.Topics.Count, log.References));
    }

    [Fact]
    public async Task A_read_that_cannot_catch_up_fails_rather_than_show_an_old_view()
    {
        await Read(Chair);
        var calls = 0;
        log.OnNotice = _ => { };
        group.Append(Chair.Member, new GroupEvent.SeatFilled(Chair.Member, Role.Chair));
        log.BeforeCall = () => Interlocked.Increment(ref calls) == 1 ? Task.CompletedTask : throw new IOException("The database is away.");

        var read = Read(Chair);
        await Until(() =>
        {
            log.Clock.Advance(TimeSpan.FromSeconds(5));
            return read.IsCompleted;
        });

        await Assert.ThrowsAsync<TimeoutException>(() => read);
    }

    private Task<Seen<GroupView>> Read(Viewer viewer) => log.Topics.Read(Eq, viewer, Cancel);

    private Task<Seen<ThreadView>> ReadThread(ThreadId thread, Viewer? viewer) => log.Topics.Read(thread, viewer, Cancel);

    private Task<StreamWatch<GroupVisibility, GroupView, GroupEvent>> Page() =>
        log.Topics.Open(Eq, log.Join("reader"), _ => Task.CompletedTask, announcePresence: false, Cancel);
}
