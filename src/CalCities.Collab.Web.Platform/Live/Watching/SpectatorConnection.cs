using System.IO.Pipelines;
using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Live.Watching;

/// <summary>
/// The event stream of one page of a broadcast. Nothing is queued for it: while it has not taken the last event it is skipped, and then
/// it gets the difference to the latest frame.
/// </summary>
internal sealed class SpectatorConnection(PipeWriter output, Actor? who) : IHtmlChannel
{
    /// <summary>watch.js gives a line up after twelve seconds of silence.</summary>
    public static readonly TimeSpan BeatEvery = TimeSpan.FromSeconds(5);

    private static readonly byte[] LiveBeat = [.. "event: beat\ndata: live\n\n"u8], BehindBeat = [.. "event: beat\ndata: behind\n\n"u8];

    private readonly TaskCompletionSource<string> ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock gate = new();
    private Task flushing = Task.CompletedTask;
    private Frame? shown;
    private long lastSent;
    private bool wasBehind;

    public Actor? Who { get; set; } = who;

    public bool IsNew => shown is null;

    public bool IsBusy => !flushing.IsCompleted;

    /// <summary>What its own part showed when that was last sent.</summary>
    public object? OwnShows { get; set; }

    /// <summary>Completes with the name of the last event for the page.</summary>
    public Task<string> Ended => ended.Task;

    /// <summary>Nothing is written after this.</summary>
    public void End(string lastEvent)
    {
        lock (gate)
            ended.TrySetResult(lastEvent);
    }

    public void Send(HtmlPatch patch) => Write(patch.ServerSentEvent);

    /// <summary>Sends what the page lacks of a frame, or a heartbeat if one is due. False if there was nothing to send.</summary>
    public bool Show(Frame frame, bool isBehind, TimeProvider clock, long now)
    {
        var hasChanged = frame != shown && frame.Since(shown) is { IsWhole: true } or { Parts.Count: > 0 };
        var beats = isBehind != wasBehind || (!hasChanged && clock.GetElapsedTime(lastSent, now) >= BeatEvery);
        if (hasChanged)
            Send(frame.Since(shown));
        if (beats)
            Write(isBehind ? BehindBeat : LiveBeat);
        (shown, wasBehind, lastSent) = (frame, isBehind, hasChanged || beats ? now : lastSent);
        return hasChanged || beats;
    }

    private void Write(byte[] bytes)
    {
        lock (gate)
        {
            if (!ended.Task.IsCompleted)
                flushing = WriteAfterLast(bytes);
        }
    }

    private async Task WriteAfterLast(byte[] bytes)
    {
        try
        {
            await flushing.WaitAsync(CancellationToken.None);
            if (!ended.Task.IsCompleted)
                await output.WriteAsync(bytes);
        }
        catch (Exception gone) when (gone is IOException or OperationCanceledException or InvalidOperationException)
        {
            End(Broadcasts.Again);
        }
    }
}
