using System.Collections.Frozen;

namespace CalCities.Collab.Groups;

/// <summary>What stands for a group beside its name: a color, with a symbol from group-marks.svg or with its initials.</summary>
internal static class GroupMarks
{
    /// <summary>The groups that have a symbol. Divisions that touch on the map differ in color.</summary>
    private static readonly FrozenDictionary<GroupId, Hue> Symbols = FrozenDictionary.ToFrozenDictionary<GroupId, Hue>(
    [
        .. Each(Hue.Blue, "gtlr", "ps", "inland-empire", "monterey-bay", "sacramento-valley", "city-attorneys",
            "mayors-and-council-members", "coastal-cities-group", "board"),
        .. Each(Hue.Teal, "tcpw", "channel-counties", "east-bay", "san-diego-county", "city-managers",
            "planning-and-community-development", "asian-pacific-islander", "general-resolutions-committee"),
        .. Each(Hue.Green, "eq", "central-valley", "redwood-empire", "riverside-county", "community-services-directors",
            "african-american", "rural-city-information-exchange"),
        .. Each(Hue.Gold, "rt", "desert-mountain", "fiscal-officers", "public-works", "latino", "general-assembly"),
        .. Each(Hue.Rust, "hced", "imperial-county", "los-angeles-county", "peninsula", "fire-chiefs", "womens"),
        .. Each(Hue.Plum, "cs", "north-bay", "orange-county", "south-san-joaquin-valley", "city-clerks",
            "personnel-and-employee-relations", "lgbtq"),
    ]);

    private static readonly Hue[] Colors = [.. Enum.GetValues<Hue>().Where(hue => hue != Hue.None)];

    public static bool HasSymbol(GroupId group) => Symbols.ContainsKey(group);

    /// <summary>A group without a symbol takes its color from its address, which never changes.</summary>
    public static Hue HueOf(GroupId group) =>
        Symbols.TryGetValue(group, out var hue) ? hue : Colors[group.Value.Sum(letter => letter) % Colors.Length];

    /// <summary>"Drought Task Force" is "DTF".</summary>
    public static string Initials(string name) => string.Concat(
        SearchText.Words(name).Where(word => word is not ("and" or "of" or "the" or "for" or "on")).Take(3)
            .Select(word => char.ToUpperInvariant(word[0])));

    private static IEnumerable<KeyValuePair<GroupId, Hue>> Each(Hue hue, params string[] groups) =>
        groups.Select(group => KeyValuePair.Create(new GroupId(group), hue));
}
