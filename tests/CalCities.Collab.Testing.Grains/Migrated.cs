using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Testing;

/// <summary>A hub's empty SQLite files with all their tables, made once a run and copied.</summary>
public static class Migrated
{
    private static readonly string[] Files = ["collab.db", "collab.db-state"];
    private static readonly Lazy<byte[][]> Made = new(Make);

    /// <summary>A new temporary folder with collab.db in it.</summary>
    public static string Folder()
    {
        var folder = Directory.CreateTempSubdirectory("collab-test-").FullName;
        foreach (var (file, content) in Files.Zip(Made.Value))
            File.WriteAllBytes(Path.Combine(folder, file), content);
        return folder;
    }

    private static byte[][] Make()
    {
        var folder = Directory.CreateTempSubdirectory("collab-migrated-");
        string[] paths = [.. Files.Select(file => Path.Combine(folder.FullName, file))];
        new SqliteEventStore(paths[0], paths[1]).Dispose();
        byte[][] made = [.. paths.Select(File.ReadAllBytes)];
        folder.Delete(recursive: true);
        return made;
    }
}
