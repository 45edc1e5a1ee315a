using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.AspNetCore.Components.RenderTree;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Live;

#pragma warning disable BL0006 // Only a renderer of the test's own can answer a rendering before Blazor has finished it.

[Quick]
public sealed class CircuitOrderTests
{
    [Fact]
    public async Task A_press_counts_though_the_rendering_that_replaces_its_handler_is_acknowledged_at_once()
    {
        await using var services = new ServiceCollection().BuildServiceProvider();
        await using var circuit = new QuickBrowser(services);
        var button = new Button();
        await circuit.Open(button);

        await circuit.Dispatcher.InvokeAsync(button.Redraw);
        await circuit.Press!.WaitAsync(Effort.Patience, Xunit.TestContext.Current.CancellationToken);

        Assert.Equal([1], button.PressedIn);
    }

    /// <summary>Its handler is a new one in every rendering, and says which rendering was pressed.</summary>
    private sealed class Button : ComponentBase
    {
        private int renderings;

        public List<int> PressedIn { get; } = [];

        public void Redraw() => StateHasChanged();

        protected override void BuildRenderTree(RenderTreeBuilder builder)
        {
            var rendering = ++renderings;
            builder.OpenElement(0, "button");
            builder.AddAttribute(1, "onclick", EventCallback.Factory.Create(this, () => PressedIn.Add(rendering)));
            builder.CloseElement();
        }
    }

    /// <summary>Presses the first rendering's button just before the second arrives, and acknowledges each at once.</summary>
    private sealed class QuickBrowser(IServiceProvider services) : Renderer(services, NullLoggerFactory.Instance)
    {
        private readonly CircuitOrder order = new();
        private ulong? handler;

        public override Dispatcher Dispatcher { get; } = Dispatcher.CreateDefault();

        public Task? Press { get; private set; }

        public Task Open(IComponent page) => Dispatcher.InvokeAsync(async () =>
        {
            await order.OnCircuitOpenedAsync(null!, CancellationToken.None);
            await RenderRootComponentAsync(AssignRootComponentId(page));
        });

        protected override void HandleException(Exception exception) => throw exception;

        protected override Task UpdateDisplayAsync(in RenderBatch renderBatch)
        {
            var (pressed, shown) = (handler, new TaskCompletionSource());
            handler ??= renderBatch.ReferenceFrames.Array.First(frame => frame.FrameType is RenderTreeFrameType.Attribute)
                .AttributeEventHandlerId;
            var connection = new Thread(() =>
            {
                if (pressed is { } id)
                    Press ??= Receive(() => Dispatcher.InvokeAsync(() => DispatchEventAsync(id, null, new MouseEventArgs())));
                _ = Receive(() => Task.FromResult(shown.TrySetResult()));
            });
            connection.Start();
            connection.Join();
            return shown.Task;
        }

        private Task Receive(Func<Task> message) => order.CreateInboundActivityHandler(_ => message())(null!);
    }
}
