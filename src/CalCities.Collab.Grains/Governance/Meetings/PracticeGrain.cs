using System.Globalization;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings;

[Alias("meetings.IPracticeGrain")]
public interface IPracticeGrain : IEventSourcedGrain<MeetingCommand, MeetingEvent>;

/// <summary>
/// A practice meeting, which also plays its members: after each event it waits out the next cue's pause, and sends that through the
/// dispatcher.
/// The cue follows from the log, so after a restart they go on as soon as a page wakes the grain.
/// </summary>
[GrainType(StreamId.PracticeType)]
internal sealed class PracticeGrain(GrainLog log, TimeProvider clock, CommandDispatcher dispatcher)
    : EventSourcedGrain<PracticeDecider, PracticeMeeting, MeetingCommand, MeetingEvent>(log, clock), IPracticeGrain
{
    /// <summary>A cue whose outcome is unknown is sent again after this long.</summary>
    private static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(5);

    private (Cue Cue, long After)? next;
    private IGrainTimer? timer;

    protected override void OnCommitted(PracticeMeeting state, long version)
    {
        next = PlayedMembers.Next(state) is { } cue ? (cue, version) : null;
        var pause = next?.Cue.Pause ?? Timeout.InfiniteTimeSpan;
        if (timer is not null)
            timer.Change(pause, RetryAfter);
        else if (next is not null)
            timer = this.RegisterGrainTimer(Play, new GrainTimerCreationOptions(pause, RetryAfter) { Interleave = true });
    }

    private async Task Play(CancellationToken cancel)
    {
        if (next is not var (cue, after))
            return;
        var id = string.Create(CultureInfo.InvariantCulture, $"{CommandId.PolicyPrefix}{PracticeDecider.Rule}:{after}");
        var stream = new StreamId(StreamId.PracticeType, this.GetPrimaryKeyString());
        await dispatcher.Execute(new Actor.Policy(PracticeDecider.Rule, cue.By), stream, new CommandId(id), cue.Command, cancel);
    }
}
