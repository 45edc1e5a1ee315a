namespace CalCities.Collab.Meetings.Record;

/// <summary>What the first so many steps of a <see cref="Journal"/> fold to.</summary>
internal sealed record Checkpoint<T>(int Steps, T State);

internal sealed record Refolded<T>(T State, Checkpoints<T> Checkpoints);

/// <summary>A fold as it stood after each closed vote, so that a correction folds again only from the last one before it.</summary>
internal sealed record Checkpoints<T>(ImmutableList<Checkpoint<T>> All)
{
    public static Checkpoints<T> None { get; } = new([]);

    /// <param name="steps">How many steps there are with this one.</param>
    public Checkpoints<T> After(Recorded<MeetingEvent> step, int steps, T state) =>
        step.Event is MeetingEvent.VoteClosed ? new(All.Add(new(steps, state))) : this;

    /// <summary>Folds steps of which the first <paramref name="unchanged"/> are as they were.</summary>
    public Refolded<T> Refold(
        ImmutableList<Recorded<MeetingEvent>> steps, int unchanged, T initial, Func<T, Recorded<MeetingEvent>, T> fold)
    {
        var kept = new Checkpoints<T>(All.RemoveAll(one => one.Steps > unchanged));
        var (done, state) = kept.All.LastOrDefault() ?? new(0, initial);
        foreach (var step in steps.GetRange(done, steps.Count - done))
        {
            state = fold(state, step);
            kept = kept.After(step, ++done, state);
        }

        return new(state, kept);
    }
}
