using System.Text;

namespace CalCities.Collab.Papers;

internal static class Printable
{
    /// <summary>The text without what XML forbids: Word refuses a file with such a character, and no font draws one.</summary>
    public static string Of(string text) => text.AsSpan().ContainsAnyExceptInRange(' ', '\uD7FF')
        ? string.Concat(text.Replace('\v', ' ').Replace('\f', ' ').EnumerateRunes().Where(IsAllowed))
        : text;

    private static bool IsAllowed(Rune rune) => rune.Value is '\t' or '\n' or '\r' or (>= ' ' and not (0xFFFE or 0xFFFF));
}
