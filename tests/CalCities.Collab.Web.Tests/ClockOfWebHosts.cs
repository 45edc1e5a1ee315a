[assembly: AssemblyFixture(typeof(CalCities.Collab.ClockOfWebHosts))]

namespace CalCities.Collab;

/// <summary>Gives the test clock to every web host that these tests build.</summary>
public sealed class ClockOfWebHosts
{
    public ClockOfWebHosts() => TestClock.AddToWebHosts();
}
