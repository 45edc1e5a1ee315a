using System.Security.Cryptography;
using System.Text;

namespace CalCities.Collab.Kernel;

/// <summary>A title as part of an address. Many titles have the same slug, so a slug never says that two things are one.</summary>
public static class Slug
{
    /// <summary>With a tag, a group's address must fit the 60 characters of an appointer.</summary>
    private const int MaxLength = 80, MaxBeforeTag = 48;

    /// <summary>"Cities’ Wins, 2026" is "cities-wins-2026"; "untitled" where no Latin letter or digit is left.</summary>
    public static string Of(string title) => Words(title, MaxLength) is { Length: > 0 } slug ? slug : "untitled";

    /// <summary>
    /// The addresses that something new can take, the best first: its slug, and one that is its own in case that is taken. Draft is a
    /// random id of the form, so that the same form sent again finds the same address.
    /// </summary>
    public static string[] Choices(string title, string draft)
    {
        var tag = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{draft} {title}")))[..8];
        return Words(title, MaxLength) is { Length: > 0 } slug ? [slug, $"{Words(title, MaxBeforeTag)}-{tag}"] : [tag];
    }

    private static string Words(string title, int most)
    {
        var words = SearchText.Of(title).Split(' ').Select(word => string.Concat(word.Where(char.IsAsciiLetterOrDigit)));
        return string.Concat(string.Join('-', words.Where(word => word.Length > 0)).Take(most)).TrimEnd('-');
    }
}
