using CalCities.Collab.Live;

namespace CalCities.Collab.Roadmaps;

/// <summary>Stands unseen in the room of a committee in session, and checks that step off the member's roadmap.</summary>
public sealed class NoteWatching : LiveComponent
{
    protected override Task Follow() =>
        IsPrerendering ? Task.CompletedTask : Execute(RoadmapId.Of(Me), new("watched"), new RoadmapCommand.WatchMeeting());
}
