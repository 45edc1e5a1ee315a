using System.Text.RegularExpressions;

namespace CalCities.Collab.Shell;

[Quick]
public sealed class TimeEndsSentenceTests
{
    /// <summary>"1:31 p.m." brings its own.</summary>
    [Theory]
    [InlineData("Platform/Shell")]
    [InlineData("App/Admin")]
    [InlineData("Debate/Threads")]
    public void No_period_follows_a_time(string folder) => Assert.Empty(
        from file in Directory.GetFiles(Path.Combine(Repository.Root, "src", "CalCities.Collab.Web", folder))
        from line in File.ReadLines(file)
        where Regex.IsMatch(line, @"Pacific\.(DateAndTime|Time)\(([^()]|\(\))*\)(\}|</\w+>)*\.(?!\w)")
        select line.Trim());
}
