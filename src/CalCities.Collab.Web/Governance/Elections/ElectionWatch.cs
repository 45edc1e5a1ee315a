using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Elections;

/// <summary>A page that watches the election in its address.</summary>
public abstract class ElectionWatch : LiveComponent
{
    private Watch<Election>? watch;
    private bool looked;

    [Parameter, EditorRequired] public required string Id { get; set; }

    protected bool IsLoading => !looked || watch is { State: LiveState.Loading };

    protected bool IsLive => watch is { State: LiveState.Live };

    /// <summary>Null if there is no such election.</summary>
    protected ElectionRoom? Room => watch is { View: { Plan: not null } election, Viewer: { } viewer }
        ? new(new(Id), election, viewer, (id, command) => Execute(new ElectionId(Id), id, command))
        : null;

    protected override async Task Follow()
    {
        var id = new ElectionId(Id);
        watch = id.Stream.IsWellFormed() ? await Watch(id) : null;
        looked = true;
    }
}
