using System.Collections.Concurrent;
using CalCities.Collab.Api;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;

namespace CalCities.Collab;

/// <summary>Members who post through a fault, each in a thread of their own, and send what got no answer again with its id.</summary>
internal sealed class SteadyWriters : IDisposable
{
    private const int Members = 6;

    private readonly CancellationTokenSource over = new();
    private readonly List<(HubSession Session, ThreadId Thread, ConcurrentQueue<string> Acknowledged, Task Writing)> writers = [];

    public static async Task<SteadyWriters> Begin(Uri host)
    {
        var all = new SteadyWriters();
        for (var number = 1; number <= Members; number++)
        {
            var session = await HubSession.SignIn(host, $"eq-member-{number:00}");
            var (thread, acknowledged) = (await SmallDemo.OpenThread(host, "Through a fault"), new ConcurrentQueue<string>());
            all.writers.Add((session, thread, acknowledged, all.Write(session, thread, acknowledged)));
        }

        await all.GoOn();
        return all;
    }

    /// <summary>Waits until each has had more posts acknowledged than one that was under way.</summary>
    public Task GoOn()
    {
        var before = writers.ConvertAll(writer => writer.Acknowledged.Count);
        return Polling.Until("every member posts",
            () => Task.FromResult(writers.Zip(before).All(pair => pair.First.Acknowledged.Count > pair.Second + 1)));
    }

    /// <summary>Ends the writing; the threads, read at this host, hold what was acknowledged, once and in its order.</summary>
    public async Task FindEachPostOnce(Uri host)
    {
        await over.CancelAsync();
        foreach (var (session, thread, acknowledged, writing) in writers)
        {
            await writing.WaitAsync(Effort.Patience);
            await using var client = await session.ConnectTo(host);
            var told = client.Follow(thread.Stream, 0).Where(message => message.Type != TopicMessage.PassingType);
            var posts = told.Skip(1).Take(acknowledged.Count).Select(message => message.Event?.Body.GetProperty("body").GetString());
            Assert.Equal(acknowledged, await posts.ToListAsync());
            Assert.Equal(acknowledged.Count + 1, (await told.FirstAsync(message => message.Type == TopicMessage.CurrentType)).Version);
        }

        TestContext.Current.TestOutputHelper?.WriteLine($"{writers.Sum(writer => writer.Acknowledged.Count)} posts stand once each.");
    }

    public void Dispose()
    {
        over.Cancel();
        over.Dispose();
    }

    private async Task Write(HubSession session, ThreadId thread, ConcurrentQueue<string> acknowledged)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        var test = TestContext.Current.CancellationToken;
        var isUnanswered = false;
        while ((isUnanswered || !over.IsCancellationRequested) && await pace.WaitForNextTickAsync(test))
        {
            var name = $"post-{acknowledged.Count}";
            isUnanswered = !await Send(session, thread, name);
            if (!isUnanswered)
                acknowledged.Enqueue(name);
        }
    }

    private static async Task<bool> Send(HubSession session, ThreadId thread, string name)
    {
        try
        {
            await using var client = await session.Connect();
            var answer = await client.Execute(thread.Stream, name, new ThreadCommand.Post(new(name), null, null, Stance.None, name, []));
            Assert.False(answer.Outcome is ExecuteAnswer.Refused, answer.ToString());
            return answer.Outcome is ExecuteAnswer.Recorded;
        }
        catch (Exception failure) when (failure is not Xunit.Sdk.XunitException) // The host is frozen, or starts anew.
        {
            return false;
        }
    }
}
