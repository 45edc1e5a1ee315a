using System.Text.Json.Serialization;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

public abstract partial record MeetingEvent
{
    [GenerateSerializer, Immutable, Alias("meetings.item-finished.v1")]
    public sealed record ItemFinished(int Item) : MeetingEvent
    {
        [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ItemEnding? Ending { get; init; }

        [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Direction { get; init; }
    }

    [GenerateSerializer, Immutable, Alias("meetings.recessed.v1")]
    public sealed record Recessed(Byline By) : MeetingEvent
    {
        [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? ClosedSessionOn { get; init; }
    }

    [GenerateSerializer, Immutable, Alias("meetings.resumed.v1")]
    public sealed record Resumed(Byline By) : MeetingEvent
    {
        [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Report { get; init; }
    }
}

/// <summary>How an item ends that no vote has decided.</summary>
[GenerateSerializer, Alias("meetings.item-ending")]
public enum ItemEnding
{
    Received = 0,

    /// <summary>The body gave direction by consensus.</summary>
    Consensus = 1,

    /// <summary>It waits for the next meeting.</summary>
    Continued = 2,
    Withdrawn = 3,
}
