using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>Ids for threads that two people may open at once, or one person twice: everyone arrives at the same.</summary>
public static class DerivedThreadId
{
    /// <summary>The id of the group's first, second or later thread on a subject, such as a bill or an agenda's item.</summary>
    public static ThreadId Of(string subject, GroupId group, int number)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"{subject}/{group}/{number}");
        return new(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)))[..20]);
    }
}
