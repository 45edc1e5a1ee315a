using System.Text.RegularExpressions;

namespace CalCities.Collab.Architecture;

/// <summary>The areas in their order: each depends only on those before it.</summary>
internal enum Area
{
    Platform,
    Membership,
    Legislation,
    Debate,
    Governance,
    Advocacy,
    Outreach,
    App,
}

/// <summary>In Domain and Grains, a type's area is the folder of the file that declares it.</summary>
internal static partial class Areas
{
    private static readonly ILookup<(string Project, string Type), Area> Declared = (
        from file in Repository.Sources("src", ".cs")
        let path = file.Path.Split('/')
        where path[1] is "CalCities.Collab.Domain" or "CalCities.Collab.Grains"
        let area = path.Length == 3 ? Area.App : Enum.Parse<Area>(path[2])
        let space = Namespace().Match(file.Text).Groups[1].Value
        from declaration in Declaration().Matches(file.Text)
        select (Key: (path[1], $"{space}.{declaration.Groups[1].Value}"), area)).ToLookup(type => type.Key, type => type.area);

    /// <summary>Throws for a type that no file declares, or whose parts are in different areas.</summary>
    public static Area Of(Type type)
    {
        var areas = Declared[(type.Assembly.GetName().Name!, NameOf(type))].Distinct().ToList();
        return areas is [var area] ? area : throw new InvalidOperationException($"{type} is declared in {areas.Count} areas.");
    }

    private static string NameOf(Type type) => Naming.Outermost(type).FullName!.Split('`')[0];

    [GeneratedRegex(@"^namespace ([\w.]+)", RegexOptions.Multiline)]
    private static partial Regex Namespace();

    [GeneratedRegex(@"^(?:[a-z]+ )*(?:class|record|struct|enum|interface|delegate \S+) ([A-Z]\w*)", RegexOptions.Multiline)]
    private static partial Regex Declaration();
}
