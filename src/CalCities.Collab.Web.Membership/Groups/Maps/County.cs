using System.Collections.Frozen;
using System.Xml.Linq;

namespace CalCities.Collab.Groups.Maps;

/// <summary>A county as wwwroot/counties.svg draws it. X and Y are its center, and Y grows southward.</summary>
internal sealed record County(string Name, int X, int Y, string Outline)
{
    private static readonly XElement Drawing = Load();

    public static string ViewBox { get; } = (string)Drawing.Attribute("viewBox")!;

    public static ImmutableArray<County> All { get; } =
    [
        .. Drawing.Elements().Select(path => new County(
            (string)path.Attribute("data-name")!, (int)path.Attribute("data-x")!, (int)path.Attribute("data-y")!,
            (string)path.Attribute("d")!)),
    ];

    private static FrozenDictionary<string, County> ByName { get; } = All.ToFrozenDictionary(one => one.Name, StringComparer.Ordinal);

    /// <summary>Null for a name that is no county's, which staff may have typed.</summary>
    public static County? Named(string name) => ByName.GetValueOrDefault(name);

    private static XElement Load()
    {
        using var file = typeof(County).Assembly.GetManifestResourceStream("counties.svg")!;
        return XElement.Load(file);
    }
}
