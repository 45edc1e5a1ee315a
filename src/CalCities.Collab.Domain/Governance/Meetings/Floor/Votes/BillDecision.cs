using CalCities.Collab.BillNumbers;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Words that a body adopted on a bill. At: when their vote was taken.</summary>
public sealed record BillDecision(int Item, BillId Bill, MotionWords Words, DateTimeOffset At)
{
    public static ImmutableArray<BillDecision> AllOf(MeetingPlan plan, Session session) =>
    [
        .. from item in plan.Items
           where item.Text.Bill is not null
           from result in ItemResults.Of(session, item)
           where result.Kind == ItemResultKind.Adopted
           select new BillDecision(item.Item, item.Text.Bill!.Value, result.Words, result.At),
    ];
}
