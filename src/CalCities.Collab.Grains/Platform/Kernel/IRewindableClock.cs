namespace CalCities.Collab.Kernel;

/// <summary>
/// A clock that can be set to the past, to write a history. No deadline is sent meanwhile: whether one came in time would depend on
/// how fast the machine is.
/// </summary>
public interface IRewindableClock
{
    bool IsInThePast { get; }
}
