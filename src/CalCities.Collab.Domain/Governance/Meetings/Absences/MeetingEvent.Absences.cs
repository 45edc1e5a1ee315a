using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Meetings;

public abstract partial record MeetingEvent
{
    /// <summary>Name is what the seat's holder was called then.</summary>
    [GenerateSerializer, Immutable, Alias("meetings.excused.v1")]
    public sealed record Excused(MemberId Seat, string Name, Byline By) : MeetingEvent;

    /// <inheritdoc cref="Excused" />
    [GenerateSerializer, Immutable, Alias("meetings.excuse-undone.v1")]
    public sealed record ExcuseUndone(MemberId Seat, string Name, Byline By) : MeetingEvent;

    [GenerateSerializer, Immutable, Alias("meetings.regrets-sent.v1")]
    public sealed record RegretsSent(MemberId Seat, Byline By) : MeetingEvent;

    [GenerateSerializer, Immutable, Alias("meetings.regrets-taken-back.v1")]
    public sealed record RegretsTakenBack(MemberId Seat) : MeetingEvent;
}
