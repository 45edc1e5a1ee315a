using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace CalCities.Collab.Shell;

/// <summary>
/// The base of every component (see _Imports.razor). In a circuit, a call to another host or the database that fails ends neither the
/// circuit nor the page, which would lose what was typed. A load is repeated until it works. A press is never repeated, and
/// <see cref="OutageNotice"/> says that it failed. Any other exception is a bug, and goes to an error boundary.
/// </summary>
[SuppressMessage("Usage", "VSTHRD103", Justification = "A component has both forms of each step, and Blazor calls both.")]
public abstract class HubComponent : ComponentBase, IHandleEvent, IHandleAfterRender, IAsyncDisposable
{
    /// <summary>True within an event's handler. Only the outermost one catches a failure, so that no caller takes it for success.</summary>
    private static readonly AsyncLocal<bool> IsInHandler = new();

    private HashSet<Func<Task>>? repeating;
    private bool isInitialized, hasRendered;

    /// <summary>True once it is disposed.</summary>
    private protected bool HasLeftPage { get; private set; }

    /// <summary>Null where there is no page, as for HTML that is rendered once for all.</summary>
    private protected FailedCalls? Failures => PageServices.GetService<FailedCalls>();

    [Inject] private IServiceProvider PageServices { get; set; } = null!;

    public override Task SetParametersAsync(ParameterView parameters)
    {
        (var isFirst, isInitialized) = (!isInitialized, true);
        var loading = base.SetParametersAsync(parameters);
        return loading.IsCompletedSuccessfully ? loading : RepeatIfFailed(loading, isFirst ? InitializeAgain : ApplyParametersAgain);
    }

    public virtual ValueTask DisposeAsync()
    {
        HasLeftPage = true;
        return ValueTask.CompletedTask;
    }

    /// <summary>No error boundary gets a failure in disposal. Blazor calls only this, also on a component that is IDisposable.</summary>
    async ValueTask IAsyncDisposable.DisposeAsync()
    {
        GC.SuppressFinalize(this);
        HasLeftPage = true;
        try
        {
            (this as IDisposable)?.Dispose();
            await DisposeAsync();
        }
        catch (Exception failure) when (Failures is { } failures)
        {
            failures.Log(this, failure);
        }
    }

    async Task IHandleEvent.HandleEventAsync(EventCallbackWorkItem item, object? arg)
    {
        var isOutermost = !IsInHandler.Value;
        IsInHandler.Value = true;
        if (isOutermost && arg is MouseEventArgs && !HasLeftPage)
            Failures?.ForgetPress();

        var handling = Task.CompletedTask;
        try
        {
            handling = item.InvokeAsync(arg);
            StateHasChanged();
            if (handling.IsCompletedSuccessfully)
                return;
            await handling;
        }
        catch (OperationCanceledException) when (handling.IsCanceled)
        {
            return;
        }
        catch (Exception failure) when (isOutermost && CanRecoverFrom(failure))
        {
            Failures!.PressFailed(this, failure);
        }

        StateHasChanged();
    }

    Task IHandleAfterRender.OnAfterRenderAsync()
    {
        (var isFirst, hasRendered) = (!hasRendered, true);
        OnAfterRender(isFirst);
        var running = OnAfterRenderAsync(isFirst);
        return running.IsCompletedSuccessfully ? running : RepeatIfFailed(running, isFirst ? AfterFirstRenderAgain : AfterRenderAgain);
    }

    /// <summary>
    /// Reads something that the component shows. If a call fails, this returns, and the load is repeated until it works.
    /// So a load must note that it is done only after its last call.
    /// </summary>
    protected Task KeepTrying(Func<Task> load) => RepeatIfFailed(load(), load);

    /// <summary>A request that fails can be sent again, so only a circuit recovers.</summary>
    private protected bool CanRecoverFrom(Exception failure) =>
        Outage.IsFailedCall(failure) && RendererInfo.IsInteractive && Failures is not null;

    private async Task RepeatIfFailed(Task attempt, Func<Task> again)
    {
        try
        {
            await attempt;
        }
        catch (Exception failure) when (Outage.IsFailedCall(failure) && HasLeftPage)
        {
            // Nobody needs what it was reading.
        }
        catch (Exception failure) when (CanRecoverFrom(failure))
        {
            if ((repeating ??= []).Add(again))
                _ = Repeat(again, failure);
        }
    }

    private async Task Repeat(Func<Task> load, Exception first)
    {
        try
        {
            await Failures!.Repeat(this, first, () => HasLeftPage ? Task.CompletedTask : load());
            if (!HasLeftPage)
                StateHasChanged();
        }
        catch (Exception bug) when (bug is not OperationCanceledException && !HasLeftPage)
        {
            await DispatchExceptionAsync(bug);
        }
        finally
        {
            repeating!.Remove(load);
        }
    }

    private async Task InitializeAgain()
    {
        await OnInitializedAsync();
        await ApplyParametersAgain();
    }

    private Task ApplyParametersAgain()
    {
        OnParametersSet();
        return OnParametersSetAsync();
    }

    private Task AfterFirstRenderAgain() => OnAfterRenderAsync(firstRender: true);

    private Task AfterRenderAgain() => OnAfterRenderAsync(firstRender: false);
}
