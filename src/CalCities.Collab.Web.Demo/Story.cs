using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Demo;

/// <summary>The one bill that the main tour follows from a post to its hearing.</summary>
internal static class Story
{
    public static readonly BillId Bill = new("202520260SB594");
    public static readonly ThreadId Debate = new("sb594-landfills");
    public static readonly GroupId Group = new("eq");

    public static string DebatePage => $"/threads/{Debate}";

    public static string BillPage => $"/bills/{Bill}";

    /// <summary>The committee's last vote on it.</summary>
    public static PositionEntry? Vote(PositionView? position) => position?.Entries.LastOrDefault(word => word.By?.Group == Group);
}
