using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Elections;

/// <summary>A part of an election's page that sends commands. The page watches the election and hands it down.</summary>
public abstract class ElectionPart : ScriptComponent
{
    [Parameter, EditorRequired] public required ElectionRoom Room { get; set; }

    protected Sending Sending { get; } = new();

    protected Election Election => Room.Election;

    protected ElectionPlan Plan => Room.Election.Plan!;

    protected Task<bool> Send(ElectionCommand command, string done) => Sending.Send(command, Room.Execute, done);
}

/// <summary>An election as one viewer sees it now, and the way to act in it.</summary>
public sealed record ElectionRoom(ElectionId Id, Election Election, Viewer Viewer, Func<CommandId, ElectionCommand, Task<Outcome>> Execute)
{
    public bool MayRun => ElectionRights.MayRun(Viewer.Standing, Election.Plan!.Group);

    public bool MayInspect => ElectionRights.MayInspect(Viewer.Member, Viewer.Standing, Election.Plan!);

    public bool MayHoldKey => ElectionRights.MayHoldKey(Viewer.Member, Viewer.Standing, Election.Plan!);
}
