using System.Collections.Frozen;
using System.Globalization;

namespace CalCities.Collab.Cities;

/// <summary>How large California's cities are, by the 2020 census.</summary>
public static class CitySizes
{
    public const string Credit = "Populations: 2020 U.S. Census, from the ca_cities_data collection (CC0).";

    public const string Small = "Under 25,000", Medium = "25,000 to 100,000", Large = "Over 100,000", Unknown = "Size unknown";

    private static readonly FrozenDictionary<string, int> Populations = Read();

    public static ImmutableArray<string> InOrder { get; } = [Small, Medium, Large, Unknown];

    public static string Of(string? city) => Populations.GetValueOrDefault(TypedName.Key(city ?? "")) switch
    {
        0 => Unknown,
        < 25_000 => Small,
        <= 100_000 => Medium,
        _ => Large,
    };

    private static FrozenDictionary<string, int> Read()
    {
        using var file = new StreamReader(typeof(CitySizes).Assembly.GetManifestResourceStream("populations.tsv")!);
        return file.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('\t')).ToFrozenDictionary(
            cells => TypedName.Key(cells[0]), cells => int.Parse(cells[1], CultureInfo.InvariantCulture), StringComparer.Ordinal);
    }
}
