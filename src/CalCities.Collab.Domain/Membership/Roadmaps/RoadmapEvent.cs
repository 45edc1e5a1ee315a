using System.Text.Json.Serialization;

namespace CalCities.Collab.Roadmaps;

/// <summary>Everything that can have happened on a roadmap. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record RoadmapEvent
{
    [Kind("roadmaps.dates-set.v1")]
    public sealed record DatesSet(DateOnly TookOffice, DateOnly? Trained) : RoadmapEvent
    {
        /// <summary>The day of their latest fiscal and financial training, if any.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? FiscalTrained { get; init; }
    }

    /// <summary>Only the first: the hub keeps no list of who watches what.</summary>
    [Kind("roadmaps.meeting-watched.v1")]
    public sealed record MeetingWatched : RoadmapEvent;
}
