using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Meetings;

/// <summary>
/// The seat holders who were excused from a meeting, and those who sent regrets. It belongs to the plan, so it is there before the roll
/// is opened and outlasts a roll that is closed again. Someone who comes after all stays listed: <see cref="Turnouts"/> sorts that out.
/// </summary>
[GenerateSerializer, Immutable, Alias("meetings.state.absences")]
public sealed record Absences(ImmutableArray<MemberId> Excused, ImmutableArray<MemberId> Regrets)
{
    public static Absences None { get; } = new([], []);

    internal Absences After(Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.Excused e => this with { Excused = Excused.Add(e.Seat) },
        MeetingEvent.ExcuseUndone e => this with { Excused = Excused.Remove(e.Seat) },
        MeetingEvent.RegretsSent e => this with { Regrets = Regrets.Add(e.Seat) },
        MeetingEvent.RegretsTakenBack e => this with { Regrets = Regrets.Remove(e.Seat) },
        _ => throw MeetingFold.CannotFollow(recorded),
    };
}
