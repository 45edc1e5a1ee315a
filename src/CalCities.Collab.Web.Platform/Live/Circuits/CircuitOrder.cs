using System.Runtime.ExceptionServices;
using Microsoft.AspNetCore.Components.Server.Circuits;

namespace CalCities.Collab.Live.Circuits;

/// <summary>
/// Handles a browser's messages in the order in which it sent them. Blazor queues a press behind the rendering in progress, but takes
/// the browser's acknowledgment of that rendering at once, and then forgets the handlers that the rendering replaced. On a busy host
/// the acknowledgment could overtake the press, which was lost.
/// </summary>
internal sealed class CircuitOrder : CircuitHandler
{
    private TaskFactory? queue;

    /// <summary>Blazor calls this on the circuit's own synchronization context.</summary>
    public override Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        queue = new(TaskScheduler.FromCurrentSynchronizationContext());
        return Task.CompletedTask;
    }

    public override Func<CircuitInboundActivityContext, Task> CreateInboundActivityHandler(
        Func<CircuitInboundActivityContext, Task> next) =>
        message => queue is null ? next(message) : queue.StartNew(() => Handle(next, message)).Unwrap();

    /// <summary>
    /// Blazor ends a circuit whose acknowledgment throws at once, but doesn't await a queued one. An exception on the circuit's
    /// synchronization context ends it too.
    /// </summary>
    private static Task Handle(Func<CircuitInboundActivityContext, Task> next, CircuitInboundActivityContext message)
    {
        try
        {
            return next(message);
        }
        catch (Exception failure)
        {
#pragma warning disable VSTHRD001 // A rule for Visual Studio's main thread.
            SynchronizationContext.Current!.Post(_ => ExceptionDispatchInfo.Throw(failure), null);
#pragma warning restore VSTHRD001
            return Task.CompletedTask;
        }
    }
}
