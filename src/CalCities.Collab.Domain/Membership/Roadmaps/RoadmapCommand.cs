using System.Text.Json.Serialization;

namespace CalCities.Collab.Roadmaps;

/// <summary>Everything that can be asked of a roadmap.</summary>
public closed record RoadmapCommand : ICommand
{
    /// <summary>Trained: the day of their latest ethics training, if any.</summary>
    [Kind("roadmaps.set-dates")]
    public sealed record SetDates(DateOnly TookOffice, DateOnly? Trained) : RoadmapCommand
    {
        /// <summary>The day of their latest fiscal and financial training, if any.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? FiscalTrained { get; init; }
    }

    /// <summary>They have the room of a committee open while it is in session.</summary>
    [Kind("roadmaps.watch-meeting")]
    public sealed record WatchMeeting : RoadmapCommand;
}
