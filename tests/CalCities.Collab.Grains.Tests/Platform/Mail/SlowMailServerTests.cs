using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Mail;

/// <summary>In real seconds: the timeouts of sockets and of grain calls know no other clock.</summary>
[Long]
public sealed class SlowMailServerTests
{
    [Fact]
    public async Task A_mail_through_a_server_that_answers_after_half_a_minute_arrives_once()
    {
        var filter = new TaskCompletionSource();
        await using var server = new MailServer { Filter = filter.Task };
        await using var database = await KeptDatabase.New("SQLite");
        await using var hub = await GrainHost.Start(database.ConnectionString, settings: server.Settings);
        var outbox = hub.Services.GetRequiredService<IOutbox>();

        await outbox.Send(new(new("m-1"), "sign-in", "clerk@davis.example", "Sign in", "Text", DateTimeOffset.MaxValue));
        await server.Next();
        await using var answer = TestClock.Shared.CreateTimer(
            _ => filter.SetResult(), null, TimeSpan.FromSeconds(32), Timeout.InfiniteTimeSpan);
        await filter.Task;
        // The sender takes one after the other: when the next has arrived, it is done with the first.
        await outbox.Send(new(new("m-2"), "sign-in", "mayor@davis.example", "Sign in", "Text", DateTimeOffset.MaxValue));
        await server.Next();

        var first = (await outbox.Newest("sign-in"))[new("m-1")];
        Assert.Equal((MailState.Sent, 1), (first.State, first.Tries));
        Assert.Equal(["clerk@davis.example", "mayor@davis.example"], server.Offered);
    }
}
