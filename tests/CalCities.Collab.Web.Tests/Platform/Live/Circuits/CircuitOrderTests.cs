using System.Collections.Concurrent;
using CalCities.Collab.Security;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Live;

public sealed class CircuitOrderTests
{
    [Fact, Everyday]
    public async Task An_acknowledgment_does_not_overtake_a_press_that_waits_for_a_rendering()
    {
        await using var host = await WholeHost.Start();
        await using var scope = host.Services.CreateAsyncScope();
        // The cap on circuits needs a real one, with someone signed in.
        var handlers = scope.ServiceProvider.GetServices<CircuitHandler>().Where(handler => handler is not CircuitCap).ToList();
        var circuit = Dispatcher.CreateDefault();
        foreach (var handler in handlers)
            await circuit.InvokeAsync(() => handler.OnCircuitOpenedAsync(null!, CancellationToken.None));
        ConcurrentQueue<string> handled = [];
        Task[] messages = [];

        await circuit.InvokeAsync(() =>
        {
            var connection = new Thread(() => messages = [Receive(Press), Receive(Acknowledge)]);
            connection.Start();
            connection.Join();
            handled.Enqueue("rendering");
        });
        await Task.WhenAll(messages).WaitAsync(Effort.Patience);

        Assert.Equal(["rendering", "press", "acknowledgment"], handled);

        Task Receive(Func<CircuitInboundActivityContext, Task> message) =>
            handlers.Aggregate(message, (next, handler) => handler.CreateInboundActivityHandler(next))(null!);

        // Blazor sends a press through the circuit's dispatcher, and handles an acknowledgment on the thread that received it.
        Task Press(CircuitInboundActivityContext _) => circuit.InvokeAsync(() => handled.Enqueue("press"));

        Task Acknowledge(CircuitInboundActivityContext _)
        {
            handled.Enqueue("acknowledgment");
            return Task.CompletedTask;
        }
    }
}
