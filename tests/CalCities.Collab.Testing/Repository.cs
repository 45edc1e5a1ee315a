using System.Formats.Tar;
using System.IO.Compression;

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

    /// <summary>The source files below a folder, with their paths from the solution's folder, written with "/" on every system.</summary>
    public static IEnumerable<(string Path, string Text)> Sources(string folder, params string[] endings) =>
        from path in Directory.EnumerateFiles(Path.Combine(Root, folder), "*", SearchOption.AllDirectories)
        let relative = Path.GetRelativePath(Root, path).Replace(Path.DirectorySeparatorChar, '/')
        where endings.Contains(Path.GetExtension(path), StringComparer.Ordinal)
              && !relative.Split('/').Intersect(["bin", "obj"], StringComparer.Ordinal).Any()
        select (relative, File.ReadAllText(path));

    /// <summary>The files of this name in the releases' folders.</summary>
    public static string[] ReleasedFiles(string file) => Directory.GetFiles(Released(""), file, SearchOption.AllDirectories);

    /// <summary>The full path of one release's file, such as "201dec6f/mixed.backup".</summary>
    public static string Released(string file) => Path.Combine(Root, "tests", "CalCities.Collab.Testing", "released", file);

    /// <summary>Unpacks a release's SQLite folder, such as "201dec6f/mixed-sqlite.tgz". Its database is hub.db.</summary>
    public static void UnpackReleased(string file, string folder)
    {
        using var packed = new GZipStream(File.OpenRead(Released(file)), CompressionMode.Decompress);
        TarFile.ExtractToDirectory(packed, folder, overwriteFiles: false);
    }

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
