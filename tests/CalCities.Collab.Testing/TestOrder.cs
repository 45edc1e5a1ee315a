using System.Security.Cryptography;
using System.Text;
using Xunit.Sdk;
using Xunit.v3;

namespace CalCities.Collab;

/// <summary>
/// Orders tests by name, since xUnit's own order depends on the checkout's folder. COLLAB_TEST_ORDER chooses another: "reverse", or
/// a seed.
/// </summary>
public sealed class TestOrder : ITestCollectionOrderer, ITestClassOrderer, ITestMethodOrderer, ITestCaseOrderer
{
    private static readonly string? Chosen = Environment.GetEnvironmentVariable("COLLAB_TEST_ORDER");

    /// <summary>Two tests keep their order whichever others run, so a seed repeats a failure within one class too.</summary>
    public static T[] Sort<T>(IEnumerable<T> tests, Func<T, string?> name, string? order) => order switch
    {
        null or "" => [.. tests.OrderBy(name, StringComparer.Ordinal)],
        "reverse" => [.. tests.OrderBy(name, StringComparer.Ordinal).Reverse()],
        var seed => [.. tests.OrderBy(test => Hash($"{seed} {name(test)}"), StringComparer.Ordinal)],
    };

    /// <summary>Collections run side by side. Those of several classes take longest, so they start first in any order.</summary>
    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections) where T : ITestCollection =>
        [.. Sort(testCollections, tests => NameOf(tests), Chosen).OrderBy(tests => tests.TestCollectionClassName is null)];

    public IReadOnlyCollection<T?> OrderTestClasses<T>(IReadOnlyCollection<T?> testClasses) where T : ITestClass =>
        Sort(testClasses, tests => tests?.TestClassName, Chosen);

    public IReadOnlyCollection<T?> OrderTestMethods<T>(IReadOnlyCollection<T?> testMethods) where T : ITestMethod =>
        Sort(testMethods, test => test?.MethodName, Chosen);

    public IReadOnlyCollection<T> OrderTestCases<T>(IReadOnlyCollection<T> testCases) where T : ITestCase =>
        Sort(testCases, test => test.TestCaseDisplayName, Chosen);

    /// <summary>Without the id that xUnit appends.</summary>
    private static string NameOf(ITestCollection tests) => tests.TestCollectionDisplayName.Split(" (id: ")[0];

    private static string Hash(string text) => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
