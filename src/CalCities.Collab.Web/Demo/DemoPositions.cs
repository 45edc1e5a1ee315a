using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;
using Position = CalCities.Collab.Meetings.Position;

namespace CalCities.Collab.Demo;

/// <summary>What staff say of bills of the demonstration: advice for the committee's next meeting, and a position under existing policy. Nothing here is the league's real word.</summary>
internal static class DemoPositions
{
    public static ImmutableArray<(BillId Bill, PositionCommand Command)> All { get; } =
    [
        (Bill("SB594"), new PositionCommand.Recommend(
            new MotionWords(Position.SupportIfAmended, "the state names the map and the measure by which a burden is found", ""),
            "The bill asks for public hearings before a landfill is permitted. Cities hold such hearings today. What counts as a burdened community is left open; the condition closes that.")),
        (Bill("SB72"), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Watch, "", ""), "Demonstration policy: follow measures that set state targets for water supply")),
        (DemoLetters.Bill, new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Oppose, "", ""), "Demonstration policy: cities set the building standards that local climate and geology require")),
        (Bill("SB594"), new PositionCommand.SetTier(Tier.Priority)),
        (Bill("SB594"), new PositionCommand.Summarize("Requires a public hearing before a new landfill gets its permit.")),
        (DemoLetters.Bill, new PositionCommand.Summarize("Until 2031, cities could not add their own building standards for homes.")),
    ];

    /// <summary>On bills that have ended, what a committee and then the Board decided.</summary>
    public static ImmutableArray<(BillId Bill, PositionCommand.EnterDecision Command)> Past { get; } =
    [
        .. Decided("SB346", "rt", Position.Support), .. Decided("SB63", "tcpw", Position.Support),
        .. Decided("SB79", "hced", Position.Oppose), .. Decided("AB648", "hced", Position.Oppose),
    ];

    public static BillId Bill(string number) => new($"202520260{number}");

    private static IEnumerable<(BillId, PositionCommand.EnterDecision)> Decided(string number, string committee, Position position)
    {
        var print = DemoBills.All.Single(seen => seen.Number.Id == Bill(number)).Versions!.Value
            .Where(version => version.Action is not ("Enrolled" or "Chaptered")).MinBy(version => version.Order)!;
        return new[] { new(committee), GroupId.Board }.Select(body => (Bill(number),
            new PositionCommand.EnterDecision(body, new(position, "", ""), print.Date, print.Id, "Demonstration", ForBoard: false)));
    }
}
