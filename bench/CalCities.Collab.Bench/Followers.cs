using System.Text.Json;

namespace CalCities.Collab.Bench;

/// <summary>A post to all who follow: /hubs/live and its peers take turns, with the same clients.</summary>
internal static class Followers
{
    public const int Usual = 1_000;
    public const int Fewest = 10;
    public const int Most = 3_000;

    private const int Turns = 4;
    private const int PostsATurn = 200;

    /// <summary>About what a peer puts around a post.</summary>
    private const int Envelope = 48;

    private const string End = "\u001e";
    private const string Greeting = $$"""{"protocol":"json","version":1}{{End}}""";

    private static readonly TimeSpan PostEvery = TimeSpan.FromMilliseconds(50);

    public static async Task Measure(int followers)
    {
        using Peer socketIo = await Peer.OfSocketIo(), storingIo = await Peer.OfSocketIo("storing");
        using Peer bare = await Peer.OfThisProgram("bare-hub"), storing = await Peer.OfThisProgram("storing-hub");
        await using var hall = await Hall.Open(followers, 1);
        var thread = Hall.ThreadOf(1);
        await using Audience ofOurs = new(followers), ofBare = new(followers), ofStoring = new(followers);
        await using Audience ofSocketIo = new(followers), ofStoringIo = new(followers);
        var follow = $$"""{"type":4,"invocationId":"0","target":"Follow","arguments":["{{thread.Stream}}",2]}{{End}}""";
        await ofOurs.Gather(i => Line.Open(hall.Host.Address, "/hubs/live", hall.Cookies[i]), Greeting + follow, "\"current\"");
        Server[] servers =
        [
            new("`/hubs/live`", ofOurs, _ => hall.Post(thread), () => hall.Host.ProcessorTime),
            await SignalR("SignalR that stores", storing, ofStoring, ofOurs),
            await SocketIo("Socket.IO that stores", storingIo, ofStoringIo, ofOurs),
            await SignalR("bare SignalR hub", bare, ofBare, ofOurs),
            await SocketIo("bare Socket.IO", socketIo, ofSocketIo, ofOurs),
        ];
        for (var turn = 0; turn < Turns; turn++)
        {
            foreach (var server in servers)
                await server.TakeTurn(2 + (turn * PostsATurn));
        }

        var table = new Table($"{((double)followers).Whole()} followers, 20 posts a second of {ofOurs.PostBytes} bytes",
            "p50 of each turn, ms", "p99, ms", "server's processor in a turn of 10 s, s");
        foreach (var server in servers)
        {
            table.Row(server.Name, Each(turn => turn.Middle.Whole()), Each(turn => turn.Late.Whole()), Each(turn => turn.Spent.Ratio()));

            string Each(Func<Figures, string> figure) => string.Join(", ", server.Turns.Select(figure));
        }
    }

    /// <summary>How late each client of the storing SignalR hub had each post, in milliseconds, after as many posts to warm up.</summary>
    public static async Task<double[]> OfStoringPeer(int clients, int posts, TimeSpan every)
    {
        using var peer = await Peer.OfThisProgram("storing-hub");
        await using var audience = new Audience(clients);
        await audience.Gather(_ => Line.Open(peer.Address, "/hub", null), Greeting, "{}");
        await audience.Hear(1, posts, every / 10, Post);
        return await audience.Hear(1 + posts, posts, every, Post);

        Task Post(int number) => audience.Say(PostCall(JsonSerializer.Serialize(Hall.Body(number))));
    }

    private static string PostCall(string json) => $$"""{"type":1,"target":"Post","arguments":[{{json}}]}{{End}}""";

    private static async Task<Server> SignalR(string name, Peer peer, Audience audience, Audience ours)
    {
        await audience.Gather(_ => Line.Open(peer.Address, "/hub", null), Greeting, "{}");
        return new(name, audience, number => audience.Say(PostCall(Json(number, ours))), () => peer.ProcessorTime);
    }

    private static async Task<Server> SocketIo(string name, Peer peer, Audience audience, Audience ours)
    {
        await audience.Gather(
            _ => Line.Open(peer.Address, "/socket.io/?EIO=4&transport=websocket", null), "40", "40{", cue: "pingInterval");
        return new(name, audience, number => audience.Say($"""42["post",{Json(number, ours)}]"""), () => peer.ProcessorTime);
    }

    /// <summary>The post, filled up to the length of the hub's message, which also holds its plain text, author and time.</summary>
    private static string Json(int number, Audience ours) =>
        JsonSerializer.Serialize(Hall.Body(number).PadRight(ours.PostBytes - Envelope));

    private sealed record Figures(double Middle, double Late, double Spent);

    private sealed record Server(string Name, Audience Audience, Func<int, Task> Post, Func<TimeSpan> Processor)
    {
        public List<Figures> Turns { get; } = [];

        public async Task TakeTurn(int first)
        {
            var before = Processor();
            var lags = await Audience.Hear(first, PostsATurn, PostEvery, Post);
            var spent = Processor() - before;
            Turns.Add(new(lags.At(50), lags.At(99), spent.TotalSeconds));
        }
    }
}
