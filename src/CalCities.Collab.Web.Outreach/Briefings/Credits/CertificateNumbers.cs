using System.Security.Cryptography;

namespace CalCities.Collab.Briefings.Credits;

/// <summary>Certificates' numbers. They are random, 57 bits, so one says nothing about its holder or about any other number.</summary>
internal static class CertificateNumbers
{
    /// <summary>No vowels, so that they spell nothing, and none of 0, 1 and L, which are misread.</summary>
    private const string Characters = "23456789BCDFGHJKMNPQRSTVWXZ";

    private const int Length = 12, GroupLength = 4;

    public static string New() => RandomNumberGenerator.GetString(Characters, Length);

    /// <summary>"7KQ2-M9XD-4TBW".</summary>
    public static string Printed(string number) => string.Join('-', number.Chunk(GroupLength).Select(group => new string(group)));

    /// <summary>As it is stored, however it was spaced or capitalized.</summary>
    public static string Read(string typed) => string.Concat(typed.Where(char.IsAsciiLetterOrDigit)).ToUpperInvariant();
}
