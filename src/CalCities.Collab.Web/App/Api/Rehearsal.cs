using System.Globalization;
using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Live;
using CalCities.Collab.Members;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Api;

/// <summary>
/// Posts to a few followers on a second hub in this process, so that the runtime has compiled that path when people come. The second hub
/// has none of this one's settings, takes no requests, and its log is deleted.
/// </summary>
internal static class Rehearsal
{
    public const int Followers = 20;

    public const int Posts = 3 * PostsInARound;

    /// <summary>The runtime optimizes a method after 30 calls, but counts them only after a pause in which it met no new method.</summary>
    private const int PostsInARound = 60;

    /// <summary>So that indexes take the posts one at a time, as in a debate.</summary>
    private static readonly TimeSpan BetweenPosts = TimeSpan.FromMilliseconds(10);

    private static readonly Actor.Program Program = new("rehearsal");
    private static readonly GroupId Group = new("rehearsal");
    private static readonly ThreadId Debate = new("rehearsal");

    /// <summary>Returns how many posts reached a follower.</summary>
    /// <param name="afterRound">Waits for the compiler.</param>
    public static async Task<int> Run(Func<Task> afterRound, CancellationToken cancel)
    {
        var folder = Directory.CreateTempSubdirectory("collab-rehearsal-");
        try
        {
            using var host = Build(folder);
            await host.StartAsync(cancel);
            try
            {
                return await Play(host.Services, afterRound, cancel);
            }
            finally
            {
                await host.StopAsync(CancellationToken.None);
            }
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static IHost Build(DirectoryInfo folder)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { ContentRootPath = folder.FullName });
        builder.Configuration.AddInMemoryCollection(
        [
            new("ConnectionStrings:Hub", $"Data Source={Path.Combine(folder.FullName, "collab.db")}"),
            new("Limits:WritingPerMinute", Posts.ToString(CultureInfo.InvariantCulture)),
        ]);
        builder.Services.AddSingleton<IHostLifetime, NoSignals>();
        builder.AddEventLog();
        builder.AddCluster();
        builder.AddLive();
        return builder.Build();
    }

    private static async Task<int> Play(IServiceProvider services, Func<Task> afterRound, CancellationToken cancel)
    {
        var (door, topics) = (services.GetRequiredService<IDoor>(), services.GetRequiredService<LiveTopics>());
        var feed = services.GetRequiredService<IGrainFactory>().GetGrain<IFeedRunner>(IFeedRunner.Key);
        MemberId[] members = [.. Enumerable.Range(0, Followers).Select(i => new MemberId(FormattableString.Invariant($"member-{i}")))];
        var found = new GroupCommand.Found("Rehearsal", GroupKind.Caucus, "A rehearsal.");
        await feed.WaitFor(await Sent(door.Execute(Program, Group, new("found"), found, cancel)));
        await feed.WaitFor((await Task.WhenAll(members.Select(Seat))).Max());
        var open = new ThreadCommand.Open(Group, null, "Rehearsal", Readers.GroupOnly);
        await Sent(door.Execute(Caller.InProcess(members[0]), Debate, new("open"), open, cancel));

        HubStreams.OfTheHub.TryFind(Debate.Stream.ToString(), out var stream, out var threads);
        var heard = Task.WhenAll(members.Select(Follow));
        for (var number = 0; number < Posts; number++)
        {
            var id = string.Create(CultureInfo.InvariantCulture, $"post{number:0000000000000000}");
            var post = new ThreadCommand.Post(new(id), null, null, Stance.None, "A first line.\n\nAnd **a second**, with more words.", []);
            var body = JsonSerializer.Deserialize<JsonElement>(Kinds.Write(post));
            var author = Caller.InProcess(members[number % Followers]);
            var answer = await threads.Execute(door, stream, author, new(id), Kinds.OfTheHub.NameOf(post), body, cancel);
            if (answer.Outcome != ExecuteAnswer.Recorded)
                throw new InvalidOperationException($"A post was answered with {answer}.");
            await Task.Delay(BetweenPosts, cancel);
            if ((number + 1) % PostsInARound == 0)
                await afterRound();
        }

        return (await heard).Sum();

        async Task<long> Seat(MemberId member)
        {
            await Sent(door.Execute(Program, member, new("join"), new MemberCommand.Join("Staff", null, Duty.None), cancel));
            return await Sent(door.Execute(Program, Group, new(member.Value), new GroupCommand.FillSeat(member, Role.Member), cancel));
        }

        async Task<int> Follow(MemberId member)
        {
            var posts = 0;
            await foreach (var message in threads.Follow(topics, stream, member, after: 1, cancel))
            {
                var type = JsonSerializer.SerializeToElement(message).GetProperty("type").GetString();
                if (type == TopicMessage.EventType && ++posts == Posts)
                    break;
            }

            return posts;
        }
    }

    private static async Task<long> Sent(Task<Outcome> sending)
    {
        var outcome = await sending;
        return (outcome as Outcome.Recorded)?.Position ?? throw new InvalidOperationException($"A command was answered with {outcome}.");
    }

    /// <summary>Ctrl+C and SIGTERM are for the real hub.</summary>
    private sealed class NoSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
