using System.Reflection;
using Xunit;

namespace CalCities.Collab;

/// <summary>
/// What tests need from the machine. Each method skips the test where it is missing, and says what to install.
/// A fixture can't skip: it does nothing without the thing, and its test class asks in its constructor.
/// </summary>
public static class Needs
{
    private static readonly string? Server = Environment.GetEnvironmentVariable("COLLAB_TEST_POSTGRES");

    public static bool HasPostgres => !string.IsNullOrEmpty(Server);

    /// <summary>A superuser's connection string for a throwaway PostgreSQL server.</summary>
    public static string Postgres()
    {
        Assert.SkipUnless(HasPostgres, "Install PostgreSQL 15 or later (postgresql) and run ./test.sh, or set COLLAB_TEST_POSTGRES.");
        return Server!;
    }

    /// <summary>Linux or macOS. Mark the test [UnsupportedOSPlatform] too if the analyzer asks, but xUnit doesn't read that.</summary>
    public static void Unix(string feature) => Assert.SkipWhen(OperatingSystem.IsWindows(), $"Windows has no {feature}.");

    public static void Linux(string reason) => Assert.SkipUnless(OperatingSystem.IsLinux(), reason);

    public static void Root(string program) => Assert.SkipUnless(Environment.IsPrivilegedProcess, $"Run as root to test with {program}.");

    /// <summary>A Debug build has no Brotli files and no descriptions in the API's reference.</summary>
    public static void ReleaseBuild() => Assert.SkipUnless(
        typeof(Needs).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()?.Configuration is "Release",
        "This needs a Release build: run ./test.sh with --system.");

    /// <summary>The path of the first of these programs that is installed.</summary>
    /// <param name="install">What to install otherwise, with Debian's package in parentheses.</param>
    public static string Program(string install, params string[] names)
    {
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator).Append("/usr/sbin");
        var path = names.SelectMany(name => folders.Select(folder => Path.Combine(folder, name))).FirstOrDefault(File.Exists);
        Assert.SkipWhen(path is null, $"Install {install}.");
        return path;
    }
}
