using System.Text.RegularExpressions;

namespace CalCities.Collab;

[Quick]
public sealed partial class FindingTests
{
    /// <summary>Their components follow nothing, so they are rendered only when the test acts.</summary>
    private static readonly string[] NotLive = ["RoomTests", "SendFormTests"];

    /// <summary>Otherwise the page can be rendered between the two, and the event's handler is gone.</summary>
    [Fact]
    public void Tests_of_live_pages_find_an_element_and_fire_its_event_inside_InvokeAsync() => Assert.Empty(
        from file in Directory.GetFiles(
            Path.Combine(Repository.Root, "tests", "CalCities.Collab.Web.Tests"), "*Tests*.cs", SearchOption.AllDirectories)
        where !NotLive.Contains(Path.GetFileName(file).Split('.')[0], StringComparer.Ordinal)
        from line in File.ReadLines(file)
        where AwaitedEvent().IsMatch(line) && !line.Contains("InvokeAsync", StringComparison.Ordinal)
        select $"{Path.GetFileName(file)}: {line.Trim()}");

    [GeneratedRegex(@"\bawait .*\.(Click|Change|Input|Submit|KeyDown)Async\(", RegexOptions.CultureInvariant)]
    private static partial Regex AwaitedEvent();
}
