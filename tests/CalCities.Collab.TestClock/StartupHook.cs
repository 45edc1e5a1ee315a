#pragma warning disable MA0047 // The runtime looks for this name outside any namespace.

/// <summary>Lets DOTNET_STARTUP_HOOKS load this assembly into a program that doesn't reference it.</summary>
internal static class StartupHook
{
    public static void Initialize()
    {
    }
}
