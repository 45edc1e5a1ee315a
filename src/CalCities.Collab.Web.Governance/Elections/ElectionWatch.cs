using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Elections;

/// <summary>A page that watches the election in its address, with its group and meeting.</summary>
public abstract class ElectionWatch : LiveComponent
{
    private Watch<Election>? watch;
    private Watch<GroupView>? group;
    private Watch<MeetingView>? meeting;
    private (GroupId? Group, MeetingId? Meeting) followed;
    private bool looked;

    [Parameter, EditorRequired] public required string Id { get; set; }

    protected bool IsLoading => !looked || watch is { State: LiveState.Loading };

    protected bool IsLive => watch is { State: LiveState.Live };

    /// <summary>Null if there is no such election.</summary>
    protected ElectionRoom? Room => watch is { View: { Plan: not null } election, Viewer: { } viewer }
        ? new ElectionRoom(new(Id), election, viewer, (id, command) => Execute(new ElectionId(Id), id, command)) { Group = group?.View }
            .HeldIn(meeting?.View)
        : null;

    private (GroupId? Group, MeetingId? Meeting) Parents => (watch?.View?.Plan?.Group, watch?.View?.Plan?.Meeting);

    protected override async Task Follow()
    {
        var id = new ElectionId(Id);
        watch = id.Stream.IsWellFormed() ? await Watch(id) : null;
        followed = Parents;
        group = followed.Group is { } body ? await Watch(body) : null;
        meeting = followed.Meeting is { } heldIn ? await Watch(heldIn) : null;
        looked = true;
    }

    /// <summary>The plan may load late, or be corrected to name another meeting.</summary>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        await base.OnAfterRenderAsync(firstRender);
        if (followed != Parents)
            await FollowAgain();
    }
}
