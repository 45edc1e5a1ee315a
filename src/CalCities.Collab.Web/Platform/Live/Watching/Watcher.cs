using System.IO.Pipelines;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Live;

/// <summary>
/// One open page of a broadcast. Nothing is queued for it: while it has not taken the last event it is passed over, and then it gets
/// the difference to the latest frame.
/// </summary>
internal sealed class Watcher(PipeWriter output, Actor? who)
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

    /// <summary>Sends what the page lacks, or a heartbeat if one is due. False if there was nothing to send.</summary>
    public bool Send(Frame frame, byte[] own, bool isBehind, TimeProvider clock, long now)
    {
        var changes = frame == shown ? [] : frame.Since(shown);
        var isQuiet = changes.Length == 0 && own.Length == 0;
        var beats = isBehind != wasBehind || (isQuiet && clock.GetElapsedTime(lastSent, now) >= BeatEvery);
        (shown, wasBehind) = (frame, isBehind);
        if (isQuiet && !beats)
            return false;
        lastSent = now;
        if (beats)
            Write([.. changes, .. own, .. isBehind ? BehindBeat : LiveBeat]);
        else
            Write(own.Length == 0 ? changes : [.. changes, .. own]);
        return true;
    }

    private void Write(byte[] events)
    {
        lock (gate)
        {
            if (!ended.Task.IsCompleted)
                flushing = Flush(events);
        }
    }

    private async Task Flush(byte[] events)
    {
        try
        {
            await output.WriteAsync(events);
        }
        catch (Exception gone) when (gone is IOException or OperationCanceledException or InvalidOperationException)
        {
            End(Broadcasts.Again);
        }
    }
}
