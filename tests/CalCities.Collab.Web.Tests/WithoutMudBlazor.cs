namespace CalCities.Collab;

/// <summary>Without a browser, MudBlazor's files never arrive, and the stage uses native dialogs.</summary>
internal sealed class WithoutMudBlazor : Shell.MudBlazorFiles
{
    protected override Task OnAfterRenderAsync(bool firstRender) => firstRender ? OnLoaded.InvokeAsync(false) : Task.CompletedTask;
}
