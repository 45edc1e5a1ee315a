using System.Text.Json.Serialization;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Meetings;

public abstract partial record MeetingEvent
{
    /// <summary>By: who presides from then on.</summary>
    [GenerateSerializer, Immutable, Alias("meetings.called-to-order.v1")]
    public sealed record CalledToOrder(Byline By) : MeetingEvent
    {
        /// <summary>Null where the officer did it on their own device.</summary>
        [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ForOfficer? Entered { get; init; }
    }

    [GenerateSerializer, Immutable, Alias("meetings.chair-taken.v1")]
    public sealed record ChairTaken(Byline By) : MeetingEvent
    {
        /// <inheritdoc cref="CalledToOrder.Entered" />
        [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ForOfficer? Entered { get; init; }
    }
}

/// <summary>The clerk entered that this officer presides.</summary>
[GenerateSerializer, Immutable, Alias("meetings.for-officer")]
public sealed record ForOfficer(MemberId Officer, Byline Clerk);
