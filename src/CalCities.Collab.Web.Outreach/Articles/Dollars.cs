using System.Globalization;

namespace CalCities.Collab.Articles;

/// <summary>Amounts of money as a headline has them. Nothing is rounded, so what is shown can be typed in again.</summary>
internal static class Dollars
{
    private static readonly (string Word, long Size)[] Units =
        [("trillion", 1_000_000_000_000), ("billion", 1_000_000_000), ("million", 1_000_000)];

    /// <summary>"$1.25 billion", "$750,000", "$1,234,567".</summary>
    public static string Of(long amount) =>
        Array.Find(Units, unit => amount >= unit.Size) is (not null, _) round && amount % (round.Size / 100) == 0
            ? string.Create(CultureInfo.InvariantCulture, $"${(decimal)amount / round.Size:0.##} {round.Word}")
            : string.Create(CultureInfo.InvariantCulture, $"${amount:N0}");

    /// <summary>Null for anything but whole dollars, with or without a dollar sign, commas and a word such as "million".</summary>
    public static long? Read(string typed)
    {
        var text = typed.Trim().TrimStart('$');
        var (word, size) = Units.FirstOrDefault(unit => text.EndsWith(unit.Word, StringComparison.OrdinalIgnoreCase), ("", 1));
        var digits = text[..^word.Length].Trim();
        // "1,5 million" is not fifteen million.
        if (digits.Split('.')[0].Split(',').Skip(1).Any(thousands => thousands.Length != 3))
            return null;
        const NumberStyles Style = NumberStyles.AllowThousands | NumberStyles.AllowDecimalPoint;
        return decimal.TryParse(digits, Style, CultureInfo.InvariantCulture, out var number)
            && number <= long.MaxValue / size && decimal.IsInteger(number * size)
            ? (long)(number * size)
            : null;
    }
}
