using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Text;
using CalCities.Collab.Live.Watching;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Live;

/// <summary>One page of a broadcast, on a real pipe.</summary>
[Quick]
public sealed class SpectatorConnectionTests
{
    private readonly FakeTimeProvider clock = new();

    [Fact]
    public async Task A_slow_reader_is_busy_until_it_reads_and_then_gets_only_the_difference_to_the_latest()
    {
        var pipe = new Pipe(new(pauseWriterThreshold: 10, resumeWriterThreshold: 5));
        var watcher = new SpectatorConnection(pipe.Writer, who: null);
        Send(watcher, FrameOf(("title", "June"), ("count", "1"), ("speaker", "Davis")));
        Assert.True(watcher.IsBusy);

        Read(pipe);
        await MemoryLog.Until(() => !watcher.IsBusy);
        Send(watcher, FrameOf(("title", "June"), ("count", "900")));

        Assert.Equal("data: {\"isWhole\":false,\"parts\":{\"count\":\"900\",\"speaker\":null}}\n\n", Read(pipe));
    }

    [Fact]
    public void A_quiet_page_gets_a_heartbeat_every_five_seconds_and_hears_at_once_that_the_hub_is_behind()
    {
        var (pipe, frame) = (new Pipe(), FrameOf(("count", "1")));
        var watcher = new SpectatorConnection(pipe.Writer, who: null);
        Send(watcher, frame);
        Read(pipe);

        clock.Advance(SpectatorConnection.BeatEvery - TimeSpan.FromSeconds(1));
        Assert.False(Send(watcher, FrameOf(("count", "1"))));
        clock.Advance(TimeSpan.FromSeconds(1));
        Send(watcher, frame);
        Send(watcher, frame, isBehind: true);

        Assert.Equal("event: beat\ndata: live\n\nevent: beat\ndata: behind\n\n", Read(pipe));
    }

    [Theory]
    [InlineData("ana", OpenStreams.MaxForPerson), InlineData(null, OpenStreams.MaxForAddress)]
    public void A_person_and_an_address_have_only_so_many_streams(string? person, int most)
    {
        var streams = new OpenStreams();
        var open = Enumerable.Range(0, most).Select(_ => streams.TryOpen(person, IPAddress.Loopback)).ToList();

        Assert.DoesNotContain(null, open);
        Assert.Null(streams.TryOpen(person, IPAddress.Loopback));
        Assert.NotNull(streams.TryOpen("ben", IPAddress.IPv6Loopback));
        open[0]!.Dispose();
        Assert.NotNull(streams.TryOpen(person, IPAddress.Loopback));
    }

    private static Frame FrameOf(params (string Id, string Html)[] parts) => new(parts.ToDictionary());

    private static string Read(Pipe pipe)
    {
        Assert.True(pipe.Reader.TryRead(out var read));
        var text = Encoding.UTF8.GetString(read.Buffer.ToArray());
        pipe.Reader.AdvanceTo(read.Buffer.End);
        return text;
    }

    private bool Send(SpectatorConnection watcher, Frame frame, bool isBehind = false) =>
        watcher.Show(frame, isBehind, clock, clock.GetTimestamp());
}
