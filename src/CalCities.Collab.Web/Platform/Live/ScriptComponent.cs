using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live;

/// <summary>
/// A component that may have one script module. It imports the module, starts and stops the script, and ignores calls that fail
/// because the browser or the component has gone. Nothing is loaded until the component asks for it.
/// </summary>
public abstract class ScriptComponent : ReadingComponent, IAsyncDisposable
{
    /// <summary>A cached script answers at once; loading one over a phone's connection takes some seconds.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private IJSObjectReference? module, started;
    private DotNetObjectReference<ScriptComponent>? self;
    private bool isDisposed;

    [Inject] private protected IJSRuntime Runtime { get; set; } = null!;

    protected bool IsScriptStarted => started is not null;

    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        isDisposed = true;
        await StopScript();
        self?.Dispose();
    }

    /// <summary>
    /// Calls <c>function(root, owner, settings)</c> of a module, once for the component; false if the page went first. The owner is this
    /// component, for its [JSInvokable] methods. The function returns an object with <c>stop()</c>, which is called on disposal.
    /// A dropped connection can lose the call or its answer, so it is repeated: the function must first undo what it did before.
    /// </summary>
    protected async Task<bool> StartScript(string file, string function, ElementReference root, object? settings = null)
    {
        if (self is not null || isDisposed)
            return false;
        self = DotNetObjectReference.Create(this);
        while (!isDisposed)
        {
            try
            {
                module = await Runtime.InvokeAsync<IJSObjectReference>("import", StartTimeout, file);
                started = await module.InvokeAsync<IJSObjectReference>(function, StartTimeout, root, self, settings);
                if (!isDisposed)
                    return true;
            }
            catch (Exception gone) when (gone is JSDisconnectedException or ObjectDisposedException)
            {
                break;
            }
            catch (Exception lost) when (lost is OperationCanceledException or InvalidOperationException)
            {
                await Task.Delay(RetryPause);
            }
        }

        await StopScript();
        return false;
    }

    /// <summary>Calls a function of the object that <see cref="StartScript"/> got. False before that, and if the call was lost.</summary>
    protected async Task<bool> CallScript(string function, params object?[] arguments) =>
        started is { } script && await UnlessGone(async () => await script.InvokeVoidAsync(function, arguments));

    /// <summary>Calls a function of a module that has nothing to start or stop.</summary>
    protected Task CallModule(string file, string function, params object?[] arguments) => UnlessGone(async () =>
    {
        await using var imported = await Runtime.InvokeAsync<IJSObjectReference>("import", file);
        await imported.InvokeVoidAsync(function, arguments);
    });

    /// <summary>Like <see cref="CallModule"/>, for a function that answers. Null if the call was lost.</summary>
    protected async Task<TAnswer?> AskModule<TAnswer>(string file, string function, params object?[] arguments) where TAnswer : class
    {
        TAnswer? answer = null;
        await UnlessGone(async () =>
        {
            await using var imported = await Runtime.InvokeAsync<IJSObjectReference>("import", StartTimeout, file);
            answer = await imported.InvokeAsync<TAnswer?>(function, StartTimeout, arguments);
        });
        return answer;
    }

    private static async Task<bool> UnlessGone(Func<Task> call)
    {
        try
        {
            await call();
            return true;
        }
        catch (Exception gone) when (gone is JSDisconnectedException or OperationCanceledException or ObjectDisposedException)
        {
            // The browser keeps what was typed until it is back.
            return false;
        }
    }

    private async Task StopScript()
    {
        if (self is null)
            return;
        var (script, imported) = (started, module);
        (started, module) = (null, null);
        await UnlessGone(async () =>
        {
            if (script is not null)
            {
                await script.InvokeVoidAsync("stop");
                await script.DisposeAsync();
            }

            if (imported is not null)
                await imported.DisposeAsync();
        });
    }
}
