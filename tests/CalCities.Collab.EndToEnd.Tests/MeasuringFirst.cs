using Xunit.Sdk;
using Xunit.v3;

[assembly: TestClassOrderer(typeof(CalCities.Collab.MeasuringFirst))]

namespace CalCities.Collab;

/// <summary>In each lane, pages are measured before other classes add to its demonstration. Those follow by name.</summary>
public sealed class MeasuringFirst : ITestClassOrderer
{
    public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses) where T : ITestClass =>
    [
        .. testClasses.OrderByDescending(tests => tests?.TestClassSimpleName is nameof(PagesTests) or nameof(MeetingTests))
            .ThenBy(tests => tests?.TestClassSimpleName, StringComparer.Ordinal),
    ];
}
