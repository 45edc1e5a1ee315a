using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Threads;

public sealed class DraftsAndMarksGrainTests(GrainHost shared) : IClassFixture<GrainHost>
{
    private readonly string chair = new OwnIds()["eq-chair"];
    private GrainHost hub = shared;

    private IDraftsAndMarksGrain Desk => hub.Grains.GetGrain<IDraftsAndMarksGrain>(chair);

    [Fact]
    public async Task A_draft_and_a_read_mark_are_there_after_the_host_was_started_again()
    {
        var draft = Of("bins", 1, "Half a post") with { Stance = Stance.IfAmended, InReplyTo = new("p1"), Quote = new(new("p1"), 0, 2, 5), Mentions = [new MemberId("eq-member-01")] };
        await using var database = await KeptDatabase.New("SQLite");
        await using (hub = await GrainHost.Start(database.ConnectionString))
        {
            Assert.True(await Desk.Save(draft));
            await Desk.MarkRead(new("bins"), Versions.UpTo(7));
            await Desk.MarkRead(new("bins"), Versions.UpTo(12));
        }

        await using var restarted = hub = await GrainHost.Start(database.ConnectionString);
        Assert.Equal(Text(draft), Text(await Desk.Draft("bins")));
        Assert.Equal(12, await ReadUpTo("bins"));
        Assert.Null(await hub.Grains.GetGrain<IDraftsAndMarksGrain>("eq-member-01").Draft("bins"));
    }

    [Fact]
    public async Task The_latest_revision_of_a_draft_stays_whatever_the_order_of_arrival()
    {
        await Desk.Save(Of("bins", 5, "five"));
        await Desk.Save(Of("bins", 4, "four"));
        Assert.Equal(Text(Of("bins", 5, "five")), Text(await Desk.Draft("bins")));
        await Desk.Save(Of("bins", 6, "six"));
        Assert.Equal(Text(Of("bins", 6, "six")), Text(await Desk.Draft("bins")));
    }

    [Fact]
    public async Task A_draft_that_is_emptied_is_put_away_but_an_answer_without_words_is_kept()
    {
        await Desk.Save(Of("bins", 1, "one"));
        await Desk.Save(Of("bins", 2, ""));
        Assert.Null(await Desk.Draft("bins"));
        await Desk.Save(Of("bins", 3, "") with { InReplyTo = new("p1") });
        Assert.NotNull(await Desk.Draft("bins"));
    }

    [Fact]
    public async Task Only_the_draft_of_the_command_that_was_sent_is_put_away()
    {
        await Desk.Save(Of("bins", 1, "one"));
        await Desk.Delete("bins", new CommandId("another"));
        Assert.NotNull(await Desk.Draft("bins"));
        await Desk.Delete("bins", new CommandId("c-bins"));
        Assert.Null(await Desk.Draft("bins"));
    }

    [Fact]
    public async Task A_desk_holds_twenty_drafts_and_the_oldest_goes()
    {
        for (var i = 1; i <= DraftsAndMarksGrain.MaxDrafts + 1; i++)
            Assert.True(await Desk.Save(Of($"t{i}", i, "text")));
        Assert.Null(await Desk.Draft("t1"));
        Assert.NotNull(await Desk.Draft("t2"));
        Assert.NotNull(await Desk.Draft($"t{DraftsAndMarksGrain.MaxDrafts + 1}"));
    }

    [Fact]
    public async Task A_draft_may_be_as_long_as_four_posts_and_no_longer()
    {
        Assert.True(await Desk.Save(Of("bins", 1, new string('x', IDraftsAndMarksGrain.MaxTextLength))));
        Assert.False(await Desk.Save(Of("bins", 2, new string('x', IDraftsAndMarksGrain.MaxTextLength + 1))));
        Assert.False(await Desk.Save(Of(new string('p', DraftsAndMarksGrain.MaxPlaceLength + 1), 1, "x")));
        Assert.False(await Desk.Save(Of("", 1, "x")));
        Assert.False(await Desk.Save(Of("bins", 2, "x") with { Mentions = [.. Enumerable.Range(0, ThreadDecider.MaxMentions + 1).Select(i => new MemberId($"m{i}"))] }));
    }

    [Fact]
    public async Task A_read_mark_never_goes_back()
    {
        await Desk.MarkRead(new("bins"), Versions.UpTo(12));
        await Desk.MarkRead(new("bins"), Versions.UpTo(7));
        Assert.Equal(12, await ReadUpTo("bins"));
        Assert.Equal(0, await ReadUpTo("fires"));
        await Desk.MarkRead(new("bins"), new([new(20, 22)]));
        Assert.Equal([new(0, 12), new VersionRun(20, 22)], (await Desk.ReadIn([new("bins")]))[new("bins")].Runs);
    }

    [Fact]
    public async Task A_desk_holds_five_hundred_marks_and_the_one_least_recently_read_goes()
    {
        for (var i = 1; i <= DraftsAndMarksGrain.MaxMarks; i++)
            await Desk.MarkRead(new($"t{i}"), Versions.UpTo(1));
        await Desk.MarkRead(new("t1"), Versions.UpTo(2));
        await Desk.MarkRead(new("one-more"), Versions.UpTo(1));
        Assert.Equal((2, 0, 1), (await ReadUpTo("t1"), await ReadUpTo("t2"), await ReadUpTo("one-more")));
    }

    private static Draft Of(string place, long revision, string text) =>
        new(place, revision, new CommandId($"c-{place}"), new PostId("p"), text, Stance.None, null, null, ImmutableArray<MemberId>.Empty);

    private static string Text(Draft? draft) => draft is null ? "" : Kinds.Write(draft);

    private async Task<long> ReadUpTo(string thread) =>
        (await Desk.ReadIn([new(thread)]))[new(thread)].Runs.SingleOrDefault()?.UpTo ?? 0;
}
