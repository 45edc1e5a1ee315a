using Microsoft.AspNetCore.Components.Server.Circuits;

namespace CalCities.Collab.Live.Circuits;

/// <summary>
/// Whether a circuit's browser is connected. A circuit that lost its browser is kept for some minutes in case it comes back.
/// Until then its member isn't shown as here.
/// </summary>
public sealed class CircuitLine : CircuitHandler
{
    public bool IsUp { get; private set; } = true;

    /// <summary>False where a page is rendered without a circuit.</summary>
    public bool IsOpen { get; private set; }

    public event EventHandler? Changed;

    public override Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        IsOpen = true;
        return Task.CompletedTask;
    }

    public override Task OnConnectionUpAsync(Circuit circuit, CancellationToken cancellationToken) => Turn(true);

    public override Task OnConnectionDownAsync(Circuit circuit, CancellationToken cancellationToken) => Turn(false);

    internal Task Turn(bool isUp)
    {
        if (IsUp == isUp)
            return Task.CompletedTask;
        IsUp = isUp;
        Changed?.Invoke(this, EventArgs.Empty);
        return Task.CompletedTask;
    }
}
