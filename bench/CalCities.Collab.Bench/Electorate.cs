using System.Diagnostics;
using System.Globalization;
using System.Net;
using CalCities.Collab.Api;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bench;

/// <summary>An assembly with a roll call open, made in this process; its electors and guests are signed in.</summary>
internal sealed record Electorate(OpenVote Room, IReadOnlyList<CookieContainer> Electors, IReadOnlyList<CookieContainer> Guests)
{
    private static readonly ParallelOptions SomeAtOnce = new() { MaxDegreeOfParallelism = 32 };

    public static Task<GrainHost> Hub(string connectionString) =>
        GrainHost.Start(connectionString, null, ("Cluster:SiloPort", $"{Ports.Reserve()}"));

    public static Task<MeasuredHost> Host(string connectionString) =>
        MeasuredHost.Start($"--ConnectionStrings:Hub={connectionString}");

    public static async Task<Electorate> Assemble(GrainHost hub, int electors, int guests)
    {
        var room = await OpenVote.InSession(hub, electors);
        await room.Put();
        var cookies = new CookieContainer[guests];
        await Parallel.ForAsync(0, guests, SomeAtOnce, async (i, cancel) =>
        {
            var guest = new MemberId(string.Create(CultureInfo.InvariantCulture, $"guest-{i:0000}"));
            var joins = new MemberCommand.Join("Council Member", "Davis", Duty.Follower);
            if (await hub.Dispatcher.Execute(new Actor.Program("bench"), guest, new("join"), joins, cancel) is not Outcome.Recorded)
                throw new InvalidOperationException($"{guest} was not let in.");
            cookies[i] = await hub.Cookies(guest);
        });
        await hub.CaughtUp();
        return new(room, [.. await hub.Cookies(room.Electors)], cookies);
    }

    /// <summary>Something of its own for each who is signed in, in their order: a connection, a page.</summary>
    public static async Task<T[]> Open<T>(MeasuredHost host, IReadOnlyList<CookieContainer> people, Func<HubSession, Task<T>> open)
    {
        var opened = new T[people.Count];
        await Parallel.ForAsync(0, people.Count, SomeAtOnce,
            async (i, _) => opened[i] = await open(HubSession.With(host.Address, people[i])));
        return opened;
    }

    public static Task Close(IEnumerable<IAsyncDisposable> opened) => Parallel.ForEachAsync(opened, (one, _) => one.DisposeAsync());

    /// <summary>The moment (<see cref="Stopwatch"/>) at which the ballot is acknowledged.</summary>
    public async Task<long> Cast(HubClient client, int elector, int round, Choice choice)
    {
        var id = string.Create(CultureInfo.InvariantCulture, $"ballot-{round}");
        var answer = await client.Execute(Room.Meeting.Stream, id, Room.Cast(Room.Electors[elector], choice));
        return answer.Outcome is ExecuteAnswer.Recorded
            ? Stopwatch.GetTimestamp()
            : throw new InvalidOperationException($"The hub answered {answer}.");
    }

    public static double Milliseconds(long from, long to) => Math.Max(0, Stopwatch.GetElapsedTime(from, to).TotalMilliseconds);

    public static string Percentile(List<double> numbers, int percent) =>
        numbers.Count == 0 ? "–" : numbers.Order().ElementAt(Math.Min(numbers.Count - 1, numbers.Count * percent / 100)).Whole();
}
