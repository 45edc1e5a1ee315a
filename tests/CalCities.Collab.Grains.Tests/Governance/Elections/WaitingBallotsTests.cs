using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Elections;

/// <summary>What an election knows of the ballots in the hosts' queues.</summary>
[Quick]
public sealed class WaitingBallotsTests
{
    private readonly FakeTimeProvider clock = new();

    [Fact]
    public async Task A_ballot_is_waited_for_as_long_as_its_queue_takes()
    {
        var waiting = new WaitingBallots(clock);
        var host = new QueueReporter(clock, (_, note) =>
        {
            waiting.Take(note);
            return Task.CompletedTask;
        });

        await host.Join("president");
        await host.Join("president");
        await host.Leave("president");
        for (var minute = 0; minute < 5; minute++)
        {
            clock.Advance(TimeSpan.FromMinutes(1));
            Assert.True(waiting.MayBeThere);
        }

        await host.Leave("president");
        Assert.False(waiting.MayBeThere);
    }

    [Fact]
    public void An_overtaken_note_changes_nothing_and_a_silent_host_is_given_up()
    {
        var (waiting, one, other) = (new WaitingBallots(clock), Guid.NewGuid(), Guid.NewGuid());

        waiting.Take(new(one, 2, Ballots: 0));
        waiting.Take(new(one, 1, Ballots: 1));
        Assert.False(waiting.MayBeThere);

        waiting.Take(new(other, 1, Ballots: 1));
        waiting.Take(new(one, 3, Ballots: 0));
        Assert.True(waiting.MayBeThere);
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.False(waiting.MayBeThere);
    }

    [Fact]
    public void A_new_activation_gives_the_hosts_ten_seconds_to_report()
    {
        var waiting = new WaitingBallots(clock);

        waiting.AwaitNotes();
        clock.Advance(TimeSpan.FromSeconds(9));
        Assert.True(waiting.MayBeThere);
        clock.Advance(TimeSpan.FromSeconds(1));
        Assert.False(waiting.MayBeThere);
    }
}
