namespace CalCities.Collab.Elections;

/// <summary>How many of one election's ballots a host has yet to check. Notes can overtake each other, so they are numbered.</summary>
[GenerateSerializer, Immutable, Alias("elections.queue-note")]
public sealed record QueueNote(Guid Host, long Number, int Ballots);

/// <summary>What an election's grain knows of all hosts' queues. This is never in the log.</summary>
internal sealed class WaitingBallots(TimeProvider clock)
{
    /// <summary>A host that has been silent this long is gone, and its queue with it.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromMinutes(1);

    /// <summary>Time for every host to repeat its note.</summary>
    private static readonly TimeSpan RollCall = 5 * QueueReporter.RepeatEvery;

    private readonly Dictionary<Guid, (QueueNote Note, long At)> latest = [];
    private long? forgotAt;

    public bool MayBeThere => (forgotAt is { } at && clock.GetElapsedTime(at) < RollCall)
        || latest.Values.Any(one => one.Note.Ballots > 0 && clock.GetElapsedTime(one.At) < Silence);

    /// <summary>An earlier activation may have had notes.</summary>
    public void AwaitNotes() => forgotAt = clock.GetTimestamp();

    public void Take(QueueNote note)
    {
        if (!latest.TryGetValue(note.Host, out var before) || before.Note.Number < note.Number)
            latest[note.Host] = (note, clock.GetTimestamp());
    }
}
