using System.Text.RegularExpressions;
using CalCities.Collab.Api.V1;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Feeds;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>
/// Random debates on the whole program. Every post holds a secret word of its own, which summaries, motions and briefs repeat. After each
/// stage, every way out is read by a member of the group, a member of another group and the public.
/// </summary>
public sealed partial class DebateLeakTests : IAsyncLifetime
{
    private const string Chair = "eq-chair", Staff = "staff", Reader = "eq-member-09", Outsider = "cs-member-02";

    private static readonly string[] Writers = [.. Enumerable.Range(1, 6).Select(number => $"eq-member-0{number}")];
    private static readonly BillId Bill = new("202520260SB594");
    private static readonly GroupId Eq = new("eq");

    /// <summary>A hub for each debate: the committee's docket would send a motion to another debate's meeting.</summary>
    private readonly SmallDemo hub = new();

    /// <summary>Wording that the chair sent stays on the agendas that it was posted on.</summary>
    private readonly HashSet<string> inSentWording = new(StringComparer.Ordinal);

    private ThreadId thread;
    private MeetingId meeting;
    private ThreadView view = null!;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, Effort.Of(2, 12))];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => hub.InitializeAsync();

    public ValueTask DisposeAsync() => hub.DisposeAsync();

    [Theory, MemberData(nameof(Seeds))]
    public async Task A_private_thread_or_a_hidden_post_reaches_nobody_else_but_in_a_text_that_the_chair_approved(int seed)
    {
        var random = new Random(seed);
        await Begin(seed, seed % 2 == 0 ? Readers.GroupOnly : Readers.AllMembers);
        for (var step = 0; step < 60; step++)
            await Act(random);
        await Check();

        await Do(Chair, thread, new ThreadCommand.Summarize(Citing(Standing()[0]), view.SummaryRevision, 0));
        await Do(Writers[0], thread, new ThreadCommand.Propose(null, new(Position.Watch, "", $"Last of {seed}")));
        await Send(view.Proposals[^1]);
        await hub.CaughtUp();
        await Do(Chair, meeting, new MeetingCommand.PostAgenda());
        Assert.NotEmpty(Approved());
        Assert.Superset(InBriefs(), Secrets(await Read(null)));
        await Check();

        await Do(Staff, thread, new ThreadCommand.Hide(view.Summary!.Cites[0], "Names a resident"));
        await Check();
        for (var step = 0; step < 30; step++)
            await Act(random);
        await Check();
    }

    private async Task Begin(int seed, Readers readers)
    {
        (thread, meeting) = (new($"leak-{seed}"), new($"leak-{seed}"));
        foreach (var follower in new[] { Reader, Outsider })
        {
            await Do(follower, FollowingId.Of(new MemberId(follower)), new FollowingCommand.Follow(SubjectId.Of(Bill.Stream)));
            await Do(follower, FollowingId.Of(new MemberId(follower)), new FollowingCommand.Follow(SubjectId.Of(Eq.Stream)));
        }

        var starts = TestClock.Now.AddDays(20 + seed);
        await Do(Chair, meeting, new MeetingCommand.Schedule(Eq, "Landfills", false, starts, new("1400 K Street", "", "", "", true)));
        await Do(Chair, thread, new ThreadCommand.Open(Eq, Bill, $"About secret{seed}x0z", readers));
        await Do(Reader, FollowingId.Of(new MemberId(Reader)), new FollowingCommand.Follow(SubjectId.Of(thread.Stream)));
        foreach (var (place, writer) in Writers.Index())
            await Do(writer, thread, Post(place < 3 ? Stance.For : Stance.Against, null));
    }

    /// <summary>Acts that are refused are part of the test.</summary>
    private async Task Act(Random random)
    {
        var (writer, post) = (Writers[random.Next(Writers.Length)], view.Posts[random.Next(view.Posts.Count)]);
        var proposal = view.Proposals.IsEmpty ? null : view.Proposals[random.Next(view.Proposals.Length)];
        var words = new MotionWords(Position.SupportIfAmended, $"{SecretOf(post)} {random.Next(1000)}", "");
        await (random.Next(16) switch
        {
            0 or 1 => Do(writer, thread, Post(random.Next(2) == 0 ? Stance.Question : Stance.None, post)),
            2 or 3 or 4 => AgreeAll(post),
            5 => Do(Staff, thread, new ThreadCommand.Summarize(Citing(post), view.SummaryRevision, post.Number)),
            6 or 7 => Do(writer, thread, new ThreadCommand.Propose(post.Id, words)),
            8 when proposal is not null => Do(writer, thread, new ThreadCommand.SuggestChange(
                proposal.Number, proposal.Version, proposal.Words with { Text = "And soon." }, proposal.Words.Condition)),
            9 when proposal is not null && random.Next(2) == 0 => Send(proposal),
            10 or 11 when Standing().Length > 3 => Do(Chair, thread, new ThreadCommand.Hide(post.Id, "Why")),
            12 => Do(Staff, thread, new ThreadCommand.Unhide(post.Id)),
            13 => Do(Chair, thread, new ThreadCommand.Pin(post.Id)),
            14 => Do(Chair, thread, new ThreadCommand.MarkAnswer(view.Posts[^1].Id, post.Id)),
            _ => Do(post.Author.Value, thread, new ThreadCommand.Edit(post.Id, $"{SecretOf(post)} again", [])),
        });
    }

    private async Task Check()
    {
        await hub.CaughtUp();
        var standing = Standing().Select(SecretOf).Concat(Secrets(view.Head!.Title)).ToHashSet(StringComparer.Ordinal);
        var mayRead = view.Head.Readers == Readers.AllMembers ? standing : [];
        var byReader = Secrets(await Read(Reader));
        Assert.Superset(standing, byReader);
        Assert.Empty(byReader.Except(standing.Concat(Approved()), StringComparer.Ordinal));
        Assert.Empty(Secrets(await Read(Outsider)).Except(mayRead.Concat(Approved()), StringComparer.Ordinal));
        Assert.Empty(Secrets(await Read(null)).Except(Approved(), StringComparer.Ordinal));
    }

    /// <summary>All that a persona, or the public, gets from pages, notices, feeds, the API and the live stream.</summary>
    private async Task<string> Read(string? persona)
    {
        string[] pages =
        [
            "/", "/inbox", $"/threads/{thread}", $"/bills/{Bill}", "/groups/eq", $"/meetings/{meeting}", $"/agendas/{meeting}",
                "/league/eq",
        ];
        using var browser = persona is null ? hub.Asker(null) : await hub.BrowserOf(persona);
        var read = await Get(browser, pages);
        if (persona is null)
            return read;

        var key = await hub.Services.GetRequiredService<FeedKeys>().Of(new MemberId(persona));
        read += await Get(browser, [$"/feeds/{key}/calendar.ics", $"/feeds/{key}/groups/eq.ics", $"/feeds/{key}/bills/{Bill}.atom"]);
        string[] ofThread = ["", "/posts", "/summary", "/motions", "/polls"];
        string[] api = ["/threads", $"/meetings/{meeting}", $"/bills/{Bill}/views", .. ofThread.Select(part => $"/threads/{thread}{part}")];
        using var program = await hub.ProgramOf(persona, mayWrite: false);
        read += await Get(program, api.Select(address => $"/api/v1{address}"));

        await using var client = await (await HubSession.SignIn(hub.Address, persona)).Connect(Cancel);
        foreach (var stream in new[] { thread.Stream, meeting.Stream, new StreamId("docket", Eq.Value) })
        {
            await foreach (var message in client.Follow(stream, 0, Cancel).TakeWhile(message => message.Type is "event" or "hidden"))
                read += message.Event?.Body.GetRawText();
        }

        return read;
    }

    private static async Task<string> Get(HttpClient client, IEnumerable<string> addresses)
    {
        var read = "";
        foreach (var address in addresses)
        {
            using var answer = await client.GetAsync(new Uri(address, UriKind.Relative), Cancel);
            Assert.True((int)answer.StatusCode < 500, address);
            read += await answer.Content.ReadAsStringAsync(Cancel);
        }

        return read;
    }

    /// <summary>The chair approves the draft as the page offers it.</summary>
    private async Task Send(Proposal proposal)
    {
        var brief = BriefDraft.Of(view, []);
        var title = BriefDraft.TitleOf(view.Head!);
        await Do(Chair, thread,
            new ThreadCommand.SendToAgenda(proposal.Number, proposal.Version, title, brief.Text, brief.Cites) { PublishesBrief = true });
        inSentWording.UnionWith(view.Submissions.SelectMany(sent => Secrets(sent.Words.InWords())));
    }

    private async Task AgreeAll(PostView post)
    {
        foreach (var writer in Writers)
            await Do(writer, thread, new ThreadCommand.Agree(post.Id));
    }

    private async Task Do<TCommand, TEvent>(string persona, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var id = new CommandId(Guid.NewGuid().ToString("N"));
        await hub.Services.GetRequiredService<ICommandDispatcher>().Execute(Caller.InProcess(new(persona)), to, id, command, Cancel);
        var log = await hub.Grains.GetGrain<IThreadGrain>(thread.Value).ReadAfter(view?.Version ?? 0);
        view = log.Events.Aggregate(view ?? ThreadView.Blank(thread.Stream), ThreadView.Fold);
    }

    private ThreadCommand.Post Post(Stance stance, PostView? answered)
    {
        var number = view.Posts.Count + 1;
        var quote = answered is null ? null : new Quote(answered.Id, 0, 0, SecretOf(answered).Length);
        var body = $"secret{thread.Value["leak-".Length..]}x{number}z is my view.";
        return new(new($"p{number}"), answered?.InReplyTo ?? answered?.Id, quote, stance, body, []);
    }

    private ImmutableArray<PostView> Standing() => [.. view.Posts.Where(post => post.State == PostState.Standing)];

    private HashSet<string> Approved() => [.. InBriefs(), .. inSentWording];

    /// <summary>An approval ends when a cited post is hidden, whatever the hub says of the brief.</summary>
    private HashSet<string> InBriefs() =>
    [
        .. from sent in view.Submissions
           where sent.Brief is { IsWithdrawn: false } && sent.Brief.Cites.All(post => view.Find(post)!.State == PostState.Standing)
           from secret in Secrets(sent.Brief!.Text)
           select secret,
    ];

    private static HashSet<string> Secrets(string text) => [.. Secret().Matches(text).Select(found => found.Value)];

    private static string Citing(PostView post) => $"As #{post.Number} says: {SecretOf(post)}.";

    private static string SecretOf(PostView post) => Secret().Match(post.Text!.Body).Value;

    [GeneratedRegex("secret[0-9]+x[0-9]+z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Secret();
}
