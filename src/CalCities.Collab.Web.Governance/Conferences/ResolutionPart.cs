using CalCities.Collab.Live.Presses;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Conferences;

/// <summary>A part of a resolution's page that sends commands. The page watches the conference and hands it down.</summary>
public abstract class ResolutionPart : ReadingComponent
{
    [Parameter, EditorRequired] public required ResolutionRoom Room { get; set; }

    protected Sending Sending { get; } = new();

    protected ConferenceResolution Resolution => Room.Resolution;

    protected ConferencePlan Plan => Room.Conference.Plan!;

    protected Profile Profile => Room.Viewer.Profile;

    protected Task<bool> Send(ConferenceCommand command, string done) => Sending.Send(command, Room.Execute, done);
}

/// <summary>A resolution as one viewer sees it now, and the way to act on it.</summary>
public sealed record ResolutionRoom(
    ConferenceId Id, Conference Conference, ConferenceResolution Resolution, Viewer Viewer, DateTimeOffset Now,
    Func<CommandId, ConferenceCommand, Task<Outcome>> Execute)
{
    public ResolutionRoute Route { get; } = ResolutionRoute.Of(Conference, Resolution);

    public DateTimeOffset Deadline => Conference.Plan!.Deadline(Resolution.Draft.IsPetition);

    public bool IsStaff => ConferenceRights.MayRun(Viewer.Profile);

    public bool MayEdit => ConferenceRights.MayEdit(Viewer.Member, Viewer.Profile, Resolution);
}
