namespace CalCities.Collab.Kernel;

/// <summary>A title as part of an address.</summary>
public static class Slug
{
    private const int MaxLength = 80;

    /// <summary>"Cities’ Wins, 2026" is "cities-wins-2026"; "untitled" where no Latin letter or digit is left.</summary>
    public static string Of(string title)
    {
        var letters = SearchText.Of(title).Trim().Replace(' ', '-').Where(letter => letter == '-' || char.IsAsciiLetterOrDigit(letter));
        var slug = string.Concat(letters.Take(MaxLength)).Trim('-');
        return slug.Length > 0 ? slug : "untitled";
    }
}
