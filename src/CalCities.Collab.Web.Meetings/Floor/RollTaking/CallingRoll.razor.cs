using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Floor.Actions;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Meetings.Floor.RollTaking;

/// <summary>The names on the stage during a roll call. It stays on the page between votes, to show entries that came too late.</summary>
public sealed partial class CallingRoll : ScriptComponent
{
    /// <summary>So many names fit on a laptop. A longer roll scrolls, and has a search.</summary>
    internal const int InSight = 45;

    private ElementReference root;
    private bool hasScriptFailed;

    [Parameter, EditorRequired] public required Room Room { get; set; }

    /// <summary>Null until somebody has voted, so that nobody marks the whole body as silent.</summary>
    private MeetingAction? RecordSilent => Room.Role.HasScript && SharedTally.Of(Room.View).Awaited < Room.Session!.Attending
        ? VoteActions.RecordSilent(Room)
        : null;

    /// <summary>A clerk begins at the first name. A chair, whose members may all vote on their phones, begins with a tap on one.</summary>
    internal static bool BeginsAtOnce(Room room) =>
        room.RollCallToEnter is { } vote && (room.Role.IsClerkOrSecretary || vote.TakenOnPaper is not null);

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        try
        {
            await StartScript("./roll-call.js", "start", root, new { stream = Room.View.Meeting.Stream.ToString() });
        }
        catch (JSException)
        {
            hasScriptFailed = true;
            StateHasChanged();
        }
    }
}
