using System.Text.Json;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Search;

/// <summary>
/// Random people post, edit, hide, withdraw and change seats while the index is sometimes held back. After every step someone searches,
/// and all that comes back is compared with what the thread's own visibility rule hands them.
/// </summary>
public sealed class SearchPrivacyTests
{
    private static readonly BillNumber Cited = new("20252026", 0, "AB", 77);

    private readonly Random random = new(31);
    private readonly List<(ThreadId Thread, PostId Id, MemberId Author)> posts = [];
    private readonly List<string> secrets = [];
    private readonly Dictionary<ThreadId, GroupId> threads = [];
    private SearchSteps search = null!;
    private MemberId[] people = [];
    private MemberId staff;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task No_search_reveals_a_post_to_someone_who_may_not_read_it_now(string kind)
    {
        await using var database = await KeptDatabase.New(kind);
        await using var running = search = await SearchSteps.Start(database);
        await Begin();
        var (refused, shown, isHeld) = (0, 0, false);

        var steps = Effort.Of(gate: 30, full: 300);
        for (var step = 0; step < steps; step++)
        {
            if (random.Next(6) == 0)
                isHeld = !isHeld;
            if (isHeld)
                search.Hold();
            await Act();
            if (!isHeld)
                await search.Release();

            var viewer = await ViewerOf(Any(people));
            var readable = await ReadableBy(viewer);
            var secret = random.Next(2) == 0 ? Any(secrets) : Any(secrets[^4..]);
            // The word itself, its beginning, a misspelling of it, the word among others, and the word that every post has.
            foreach (var text in new[] { secret, secret[..6], secret[..^1] + "y", $"{secret} nowhere", "landfill" })
                await NothingElseIn(viewer, text, readable);

            var isFound = (await search.Queries.Find(viewer.Profile, new(secret) { IsExact = true }, Cancel)).Groups.Length > 0;
            if (!isHeld)
                Assert.Equal(readable.ContainsValue(secret), isFound);
            (refused, shown) = isFound ? (refused, shown + 1) : (refused + 1, shown);
        }

        Assert.True(Math.Min(refused, shown) > steps / 12, $"Only {refused} searches found nothing, and {shown} found a post.");
    }

    private async Task Begin()
    {
        GroupId[] groups = [await search.Hub.Found("eq", "Environmental Quality"), await search.Hub.Found("hced", "Housing")];
        staff = await search.Hub.Join("staff", "Lobbyist", null, Duty.Staff);
        people =
        [
            await search.Hub.Join("davis", "Mayor", "Davis", seats: (groups[0], Role.Member)),
            await search.Hub.Join("arcata", "Mayor", "Arcata", seats: (groups[1], Role.Member)),
            await search.Hub.Join("chico", "Mayor", "Chico", seats: (groups[0], Role.Guest)),
            await search.Hub.Join("follower", "Analyst", null, Duty.Follower),
            staff,
        ];
        foreach (var (group, readers) in groups.SelectMany(group => Enum.GetValues<Readers>().Select(readers => (group, readers))))
        {
            var thread = new ThreadId($"{group}-{(int)readers}");
            await search.Do(staff, thread, new ThreadCommand.Open(group, null, $"About {NewSecret()}", readers));
            threads.Add(thread, group);
            await Post(staff, thread);
        }

        await search.Hub.CaughtUp();
    }

    private async Task Act()
    {
        var (thread, post, author) = Any(posts);
        var (person, group) = (Any(people[..3]), Any([.. threads.Values]));
        await (random.Next(10) switch
        {
            0 or 1 => search.Send(staff, thread, new ThreadCommand.Hide(post, "Off topic")),
            2 => search.Send(staff, thread, new ThreadCommand.Unhide(post)),
            3 => search.Send(author, thread, new ThreadCommand.Withdraw(post)),
            4 => search.Send(author, thread, new ThreadCommand.Edit(post, NewBody(), [])),
            5 => search.Send(null, group, new GroupCommand.VacateSeat(person)),
            6 => search.Send(null, group, new GroupCommand.FillSeat(person, Role.Member)),
            _ => Post(Any([person, staff]), Any([.. threads.Keys])),
        });
    }

    [Fact]
    public async Task A_post_is_found_by_its_writer_s_city_and_a_word()
    {
        await using var database = await KeptDatabase.New("SQLite");
        await using var running = search = await SearchSteps.Start(database);
        await Begin();
        var viewer = await ViewerOf(staff);
        var writer = (await ViewerOf(people[0])).Profile;
        var thread = threads.First(one => writer.RoleIn(one.Value) is not null).Key;
        await search.Send(people[0], thread, new ThreadCommand.Post(new("hers"), null, null, Stance.None, "Zymurgy pays.", []));
        await search.Send(staff, thread, new ThreadCommand.Post(new("other"), null, null, Stance.None, "Zymurgy costs.", []));
        await search.Release();

        var found = await search.Queries.Find(viewer.Profile, new($"{writer.City} zymurgy", SearchKind.Discussion), Cancel);

        Assert.Equal([$"/threads/{thread}#post-hers"], found.Groups.SelectMany(group => group.Hits).Select(hit => hit.Address));
    }

    private async Task Post(MemberId author, ThreadId thread)
    {
        var id = new PostId($"p{secrets.Count}");
        if (await search.Send(author, thread, new ThreadCommand.Post(id, null, null, Stance.None, NewBody(), [])) is Outcome.Recorded)
            posts.Add((thread, id, author));
    }

    private async Task NothingElseIn(Viewer viewer, string text, Dictionary<string, string> readable)
    {
        var found = await search.Queries.Find(viewer.Profile, new(text, SearchKind.Discussion), Cancel);
        var suggested = await search.Queries.Suggest(viewer.Profile, text, Cancel);
        var mentions = MentioningThreads.For(viewer, await search.Queries.Mentions(Cited, Cancel));

        var hits = found.Groups.SelectMany(group => group.Hits).Concat(suggested).ToList();
        var addresses = hits.Select(hit => hit.Address).Concat(mentions.Rows.Select(row => row.Address));
        Assert.Empty(addresses.Except(readable.Keys, StringComparer.Ordinal));
        Assert.InRange(found.Groups.Sum(group => group.Count), 0, readable.Count);
        var told = JsonSerializer.Serialize(new { hits, mentions, corrected = found.Reading.IsCorrected ? found.Reading.Query.Text : "" });
        var unreadable = secrets.Except(readable.Values, StringComparer.Ordinal);
        Assert.DoesNotContain(unreadable, secret => told.Contains(secret, StringComparison.Ordinal));
    }

    /// <summary>The secret word of each title and standing post that the thread's page shows this person, by its address.</summary>
    private async Task<Dictionary<string, string>> ReadableBy(Viewer viewer)
    {
        Dictionary<string, string> readable = new(StringComparer.Ordinal);
        foreach (var thread in threads.Keys)
        {
            if (ThreadVisibility.For(viewer, await View<ThreadView, ThreadEvent>(thread.Stream)) is not { } seen)
                continue;
            readable.Add($"/threads/{thread}", seen.Head!.Title.Split(' ')[^1]);
            foreach (var post in seen.Posts.Where(post => post.State == PostState.Standing))
                readable.Add($"/threads/{thread}#post-{post.Id}", post.Revisions[^1].Body.Split(' ')[^1]);
        }

        return readable;
    }

    private async Task<Viewer> ViewerOf(MemberId member) => new(member, (await View<MemberView, MemberEvent>(member.Stream)).Profile!);

    private async Task<TView> View<TView, TEvent>(StreamId stream) where TView : class, IView<TView, TEvent> where TEvent : class
    {
        var log = search.Hub.Services.GetRequiredService<IEventStore>();
        var (view, version) = (TView.Blank(stream), 0L);
        while (await log.ReadAfter(stream, version, Cancel) is { IsEmpty: false } page)
            (view, version) = (page.Select(stored => stored.Read<TEvent>(Kinds.OfTheHub)).Aggregate(view, TView.Fold), page[^1].Version);
        return view;
    }

    private string NewBody() => $"The landfill in AB 77 is {NewSecret()}";

    private string NewSecret()
    {
        secrets.Add(new(random.GetItems<char>("bcdfghjkmnpqrtvwxz", 10)));
        return secrets[^1];
    }

    private T Any<T>(IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];
}
