using System.Collections.Frozen;

namespace CalCities.Collab.Help;

/// <summary>The index of docs, the pages of docs/use and their pictures, which the build puts into the program.</summary>
internal static class Manual
{
    private const string Folder = "manual/";

    /// <summary>By the name of their file, without its ending.</summary>
    public static FrozenDictionary<string, ManualPage> Pages { get; } = (
        from resource in typeof(Manual).Assembly.GetManifestResourceNames()
        where resource.StartsWith(Folder, StringComparison.Ordinal) && resource.EndsWith(".md", StringComparison.Ordinal)
        select ManualPage.Of(Path.GetFileNameWithoutExtension(resource), TextOf(resource))
    ).ToFrozenDictionary(page => page.Name, StringComparer.Ordinal);

    public static void MapHelp(this WebApplication app) => app.MapGet("/help/pictures/{name}.png", Picture);

    private static IResult Picture(HttpResponse response, string name)
    {
        if (Open($"{Folder}{name}.png") is not { } picture)
            return Results.NotFound();
        response.Headers.CacheControl = "public, max-age=3600";
        return Results.Stream(picture, "image/png");
    }

    private static string TextOf(string resource)
    {
        using var reader = new StreamReader(Open(resource)!);
        return reader.ReadToEnd();
    }

    private static Stream? Open(string resource) => typeof(Manual).Assembly.GetManifestResourceStream(resource);
}
