using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Elections;

/// <summary>A part whose secrets stay in the browser. Its controls have no handlers, and are disabled until its script runs.</summary>
public abstract class EncryptingPart : ElectionPart
{
    protected const string NoScript = "This browser can’t run the encryption. Reload the page, or use another browser.";

    protected ElementReference Root { get; set; }

    protected bool HasScriptFailed { get; private set; }

    /// <summary>Calls <see cref="Live.ScriptComponent.StartScript"/> on <see cref="Root"/>.</summary>
    protected abstract Task Start();

    protected sealed override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (!firstRender)
            return;
        try
        {
            await Start();
        }
        catch (JSException)
        {
            HasScriptFailed = true;
        }

        StateHasChanged();
    }

    /// <summary>Sends what the script has made. Empty when it is recorded; otherwise a sentence for the script to show.</summary>
    protected async Task<string> SendForScript(ElectionCommand command) =>
        await Send(command, "") ? "" : Sending.Refusal ?? SecretRefusals.StillChecking.Sentence;
}
