using System.Reflection;

namespace CalCities.Collab.Contributions;

/// <summary>The assemblies that hold the hub's pages. Routes, rights and contributions are looked for in all of them.</summary>
public static class PageLibraries
{
    /// <summary>The program references every library, so none of them can reference it.</summary>
    public static Assembly Program { get; } = Assembly.Load("CalCities.Collab.Web");

    /// <summary>The libraries, by name, without the program.</summary>
    public static ImmutableArray<Assembly> All { get; } =
    [
        .. from library in Program.GetReferencedAssemblies().OrderBy(library => library.Name, StringComparer.Ordinal)
           where IsLibrary(library)
           select Assembly.Load(library),
    ];

    /// <summary>The program's types, then the libraries'. To-dos without a deadline keep this order.</summary>
    public static ImmutableArray<Type> Types { get; } = [.. All.Prepend(Program).SelectMany(assembly => assembly.GetTypes())];

    /// <summary>Who may send each command, and open each address.</summary>
    public static RightsTable Rights { get; } = new([typeof(ICommand).Assembly, .. All, Program]);

    private static bool IsLibrary(AssemblyName assembly) => assembly.Name!.StartsWith("CalCities.Collab.Web.", StringComparison.Ordinal);
}
