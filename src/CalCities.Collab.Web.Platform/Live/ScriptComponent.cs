using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live;

/// <summary>
/// A component that may have one script module. It imports the module, starts and stops the script, and ignores calls that fail
/// because the browser, the component or its element has gone. Nothing is loaded until the component asks for it.
/// </summary>
public abstract class ScriptComponent : ReadingComponent
{
    /// <summary>A cached script answers at once; loading one over a phone's connection takes some seconds.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);

    private IJSObjectReference? module, started;
    private DotNetObjectReference<ScriptComponent>? self;

    /// <summary>The element that the script was last asked for.</summary>
    private ElementReference? scriptRoot;

    [Inject] private protected IJSRuntime Runtime { get; set; } = null!;

    protected bool IsScriptStarted => started is not null;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await StopScript();
        self?.Dispose();
    }

    /// <summary>
    /// Calls <c>function(root, owner, settings)</c> of a module, once for each root; false if the root or the page went first. The owner is
    /// this component, for its [JSInvokable] methods. The function returns an object with <c>stop()</c>, which is called on disposal and
    /// for a new root. A dropped connection can lose the call or its answer, so it is repeated: the function must first undo what it did.
    /// </summary>
    /// <exception cref="JSException">The script did not load, or failed although its root is on the page.</exception>
    protected async Task<bool> StartScript(string file, string function, ElementReference root, object? settings = null)
    {
        if (HasLeftPage || IsScriptRoot(root))
            return false;
        scriptRoot = root;
        self ??= DotNetObjectReference.Create(this);
        await StopScript();
        while (!HasLeftPage && IsScriptRoot(root))
        {
            try
            {
                var imported = await Runtime.InvokeAsync<IJSObjectReference>("import", StartTimeout, file);
                var script = await imported.InvokeAsync<IJSObjectReference>(function, StartTimeout, root, self, settings);
                if (HasLeftPage || !IsScriptRoot(root))
                {
                    await Stop(imported, script);
                    return false;
                }

                (module, started) = (imported, script);
                return true;
            }
            catch (Exception gone) when (gone is JSDisconnectedException or ObjectDisposedException)
            {
                return false;
            }
            catch (Exception lost) when (lost is OperationCanceledException or InvalidOperationException)
            {
                await Task.Delay(RetryPause);
            }
            catch (JSException)
            {
                if (await IsInBrowser(root))
                    throw;
                return false;
            }
        }

        return false;
    }

    /// <summary>
    /// Calls a function of the object that <see cref="StartScript"/> got. False before that, and if the call was lost or the root has gone.
    /// </summary>
    protected async Task<bool> CallScript(string function, params object?[] arguments)
    {
        if (started is not { } script || scriptRoot is not { } root)
            return false;
        try
        {
            return await UnlessGone(async () => await script.InvokeVoidAsync(function, arguments));
        }
        catch (JSException)
        {
            if (await IsInBrowser(root))
                throw;
            return false;
        }
    }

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

    private static async Task Stop(IJSObjectReference imported, IJSObjectReference script)
    {
        try
        {
            await UnlessGone(async () =>
            {
                await script.InvokeVoidAsync("stop");
                await script.DisposeAsync();
                await imported.DisposeAsync();
            });
        }
        catch (JSException)
        {
            // Its elements have gone by now.
        }
    }

    private bool IsScriptRoot(ElementReference root) => scriptRoot is { } known && known.Id == root.Id;

    /// <summary>Someone else's change can take an element away while a call that names it is on its way to the browser.</summary>
    private async Task<bool> IsInBrowser(ElementReference element)
    {
        var isThere = false;
        await UnlessGone(async () => isThere = await Runtime.InvokeAsync<bool>("document.contains", element));
        return isThere;
    }

    private Task StopScript()
    {
        var (imported, script) = (module, started);
        (module, started) = (null, null);
        return imported is null || script is null ? Task.CompletedTask : Stop(imported, script);
    }
}
