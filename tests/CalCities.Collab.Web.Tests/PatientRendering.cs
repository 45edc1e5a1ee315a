using Bunit;

[assembly: AssemblyFixture(typeof(CalCities.Collab.PatientRendering))]

namespace CalCities.Collab;

/// <summary>bUnit waits one second for a page unless it is told otherwise, and its setting holds for the whole run.</summary>
public sealed class PatientRendering
{
    public PatientRendering() => BunitContext.DefaultWaitTimeout = Effort.Patience;
}
