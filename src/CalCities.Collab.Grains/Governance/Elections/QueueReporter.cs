namespace CalCities.Collab.Elections;

/// <summary>Tells each election how many of its ballots wait on this host: at every change, and over and over while any do.</summary>
internal sealed class QueueReporter(TimeProvider clock, Func<string, QueueNote, Task> send)
{
    public static readonly TimeSpan RepeatEvery = TimeSpan.FromSeconds(2);

    private readonly Guid host = Guid.NewGuid();
    private readonly Lock gate = new();
    private readonly Dictionary<string, (int Ballots, ITimer Repeat)> waiting = new(StringComparer.Ordinal);
    private long notes;

    /// <summary>Counts even if it throws, so <see cref="Leave"/> must always follow.</summary>
    public Task Join(string election) => Report(election, +1);

    public Task Leave(string election) => Report(election, -1);

    private async Task Report(string election, int change)
    {
        QueueNote note;
        lock (gate)
        {
            var isKnown = waiting.Remove(election, out var before);
            note = new(host, ++notes, before.Ballots + change);
            if (note.Ballots > 0)
                waiting[election] = (note.Ballots, isKnown ? before.Repeat : Repeat(election));
            else if (isKnown)
                before.Repeat.Dispose();
        }

        await send(election, note);
    }

    private ITimer Repeat(string election) => clock.CreateTimer(_ => Report(election, 0).Ignore(), null, RepeatEvery, RepeatEvery);
}
