using System.Runtime.CompilerServices;
using Xunit.Sdk;
using Xunit.v3;

namespace CalCities.Collab;

/// <summary>
/// A test of a contract that checks a rule, with SQL that the contract's other tests run too. The contract's class for PostgreSQL,
/// whose name begins with "Postgres", repeats it only in ./test.sh --long.
/// </summary>
[XunitTestCaseDiscoverer(typeof(Discoverer))]
[AttributeUsage(AttributeTargets.Method)]
public sealed class SqliteFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
    : FactAttribute(sourceFilePath, sourceLineNumber)
{
    public sealed class Discoverer : FactDiscoverer
    {
        public override ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
            ITestFrameworkDiscoveryOptions discoveryOptions, IXunitTestMethod testMethod, IFactAttribute factAttribute)
        {
            if (!Effort.IsLong && testMethod.TestClass.Class.Name.StartsWith("Postgres", StringComparison.Ordinal))
                return new([]);
            return base.Discover(discoveryOptions, testMethod, factAttribute);
        }
    }
}
