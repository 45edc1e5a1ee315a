using CalCities.Collab.Api;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Xunit;

namespace CalCities.Collab;

/// <summary>The fixture of a <see cref="WholeHost"/> with its own copy of the small demonstration.</summary>
public sealed class SmallDemo() : WholeHost(Options)
{
    /// <summary>Pages are sent as soon as in production, because tests in a browser watch them load.</summary>
    public static WholeHostOptions Options { get; } = new() { IsSmallDemo = true, WaitsForWholePages = false };

    /// <summary>The same demonstration for a HostProcess. Tests write faster than people.</summary>
    public static IReadOnlyList<string> Settings { get; } =
        ["--Demo:Enabled=true", "--Limits:WritingPerMinute=1000000", "--Limits:OrdinaryPerMinute=1000000"];

    /// <summary>Opens a new thread in the Environmental Quality committee, on a topic of its own, as one of its members.</summary>
    public static async Task<ThreadId> OpenThread(Uri host, string title)
    {
        var cancel = TestContext.Current.CancellationToken;
        var member = await HubSession.SignIn(host, "eq-member-01");
        await using var client = await member.Connect(cancel);

        var thread = new ThreadId(Guid.NewGuid().ToString("N"));
        var open = new ThreadCommand.Open(new("eq"), null, title, Readers.GroupOnly);
        var answer = await client.Execute(thread.Stream, "open", open, cancel);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, answer.ToString());
        return thread;
    }
}
