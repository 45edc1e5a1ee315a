using System.Runtime.InteropServices;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// A meeting's events as they stand after all corrections. Its state is the fold of these steps. A line is a step's version, which a
/// step that a correction added shares with the step after it, or a recusal with the call or check-in before it.
/// </summary>
/// <param name="LastMotion">The highest number given so far. A late second or ballot must not reach another motion or vote.</param>
public sealed record Journal(ImmutableList<Recorded<MeetingEvent>> Steps, int LastMotion, int LastVote)
{
    private static readonly Memo<ImmutableList<Recorded<MeetingEvent>>, ILookup<long, Recorded<MeetingEvent>>> Lines = new(1);

    private static readonly Memo<(long After, int DaysMoved), Refolded<Meeting>> Folds = new(1);

    public static Journal Empty { get; } = new([], 0, 0);

    internal Checkpoints<Meeting> Checkpoints { get; init; } = Checkpoints<Meeting>.None;

    public Recorded<MeetingEvent>? At(long line) => StepAt(Lines.Get(Steps, steps => steps.ToLookup(step => step.Version))[line], line);

    /// <summary>The step that a line is named for.</summary>
    internal static Recorded<MeetingEvent>? StepAt(IEnumerable<Recorded<MeetingEvent>> steps, long line) =>
        steps.Where(step => step.Version == line).OrderBy(step => step.Event is ItemCalled).LastOrDefault();

    internal Journal After(Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        RecordCorrected e => this with { Steps = Corrected(e).Add(recorded with { Event = e with { Changes = [] } }) },
        Moved e => this with { Steps = Steps.Add(recorded), LastMotion = e.Motion },
        CandidatePut e => this with { Steps = Steps.Add(recorded), LastMotion = e.Motion },
        VoteOpened e => this with { Steps = Steps.Add(recorded), LastVote = e.Vote },
        _ => this with { Steps = Steps.Add(recorded) },
    };

    /// <summary>How many of the first steps the others share with these.</summary>
    internal int SameAtStart(List<Recorded<MeetingEvent>> others) =>
        Steps.Zip(others).TakeWhile(pair => ReferenceEquals(pair.First, pair.Second)).Count();

    /// <summary>How many of the first steps a correction leaves as they are.</summary>
    internal int UnchangedBy(RecordCorrected e)
    {
        var lines = e.Changes.Select(change => change.Line).ToHashSet();
        return e.DaysMoved == 0 ? Steps.TakeWhile(step => !lines.Contains(step.Version)).Count() : 0;
    }

    /// <summary>Folds the steps as a correction leaves them. The decider, the grain and each view on a host share the result.</summary>
    internal Refolded<Meeting> FoldCorrected(RecordCorrected e, ImmutableList<Recorded<MeetingEvent>> corrected)
    {
        // All empty arrays are one object, which would be shared between meetings.
        var correction = e.Changes.IsEmpty ? (object)e : ImmutableCollectionsMarshal.AsArray(e.Changes)!;
        return Folds.Get(correction, (Steps[^1].Version, e.DaysMoved),
            _ => Checkpoints.Refold(corrected, UnchangedBy(e), MeetingDecider.Initial, MeetingDecider.FoldStep));
    }

    /// <summary>What turns these steps into the others.</summary>
    internal ImmutableArray<JournalChange> ChangesTo(List<Recorded<MeetingEvent>> others)
    {
        var same = SameAtStart(others);
        var lines = Steps.Skip(same).Concat(others.Skip(same)).Select(step => step.Version).ToHashSet();
        var now = others.Where(step => lines.Contains(step.Version)).ToLookup(step => step.Version);
        return
        [
            .. from line in Steps.Where(step => lines.Contains(step.Version)).GroupBy(step => step.Version)
               where !line.SequenceEqual(now[line.Key], ReferenceEqualityComparer.Instance)
               select new JournalChange(line.Key, [.. now[line.Key].Select(step => new CorrectedStep(step.Actor, step.Time, step.Event))]),
        ];
    }

    private ImmutableList<Recorded<MeetingEvent>> Corrected(RecordCorrected e)
    {
        var changes = e.Changes.ToDictionary(change => change.Line, change => change.Steps);
        var unchanged = UnchangedBy(e);
        var steps = Steps.Skip(unchanged).GroupBy(step => step.Version).SelectMany(line => changes.TryGetValue(line.Key, out var changed)
            ? changed.Select(step => line.Last() with { Actor = step.By, Time = step.At, Event = step.Event })
            : line);
        return Steps.GetRange(0, unchanged).AddRange(e.DaysMoved == 0 ? steps : MovedBy(e.DaysMoved, [.. steps]));
    }

    /// <summary>A record from paper keeps the day on which it was confirmed.</summary>
    private static IEnumerable<Recorded<MeetingEvent>> MovedBy(int days, List<Recorded<MeetingEvent>> steps)
    {
        var fromPaper = steps.Where(step => step.Event is LateRecordConfirmed).Select(step => step.Command).ToHashSet();
        return steps.Select(step => step.Event switch
        {
            LateRecordConfirmed e => step with { Event = e with { Began = Move(e.Began), Ended = Move(e.Ended) } },
            VoteOpened { TakenOnPaper: { } taken } e => step with { Event = e with { TakenOnPaper = Move(taken) } },
            var e when MeetingDecider.IsOfTheSession(e) && !fromPaper.Contains(step.Command) => step with { Time = Move(step.Time) },
            _ => step,
        });

        DateTimeOffset Move(DateTimeOffset time) => California.At(California.Day(time).AddDays(days), California.TimeOf(time));
    }
}
