namespace CalCities.Collab;

/// <summary>The folders that this build and its tests lie in.</summary>
public static class Repository
{
    /// <summary>The solution's folder.</summary>
    public static string Root { get; } = Above(AppContext.BaseDirectory);

    /// <summary>A folder for what people look at after a run; git ignores it.</summary>
    public static string Artifacts(string folder) => Path.Combine(Root, "artifacts", folder);

    /// <summary>The league's own data and vectors beside the project (../shared/…), or null where they are absent: then skip, with a reason.</summary>
    public static string? Shared(params ReadOnlySpan<string> path)
    {
        var full = Path.GetFullPath(Path.Combine([Root, "..", "shared", .. path]));
        return Path.Exists(full) ? full : null;
    }

    /// <summary>The files of this name in the releases' folders.</summary>
    public static string[] ReleasedFiles(string file) =>
        Directory.GetFiles(Path.Combine(Root, "tests", "CalCities.Collab.Testing", "released"), file, SearchOption.AllDirectories);

    /// <summary>A file that only one release has, such as an archive.</summary>
    public static string Released(string file) => ReleasedFiles(file).Single();

    /// <summary>The lines that a list has in any release, each split at its first separator.</summary>
    public static IEnumerable<(string Name, string Told)> ReleasedLines(string file, char separator = '\t') =>
        from line in ReleasedFiles(file).SelectMany(File.ReadLines).Distinct()
        where !line.StartsWith('#')
        let parts = line.Split(separator, 2)
        select (parts[0], parts[1]);

    private static string Above(string folder) =>
        File.Exists(Path.Combine(folder, "CalCities.Collab.sln"))
            ? folder
            : Above(Path.GetDirectoryName(folder.TrimEnd(Path.DirectorySeparatorChar))
                    ?? throw new InvalidOperationException("The tests do not lie in the solution's folder."));
}
