using CalCities.Collab.Conferences;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Dockets;

/// <summary>A resolution that the president refers to a policy committee waits for its next agenda, until it is recalled.</summary>
public sealed class EnterWhenResolutionPlaced : IPolicy<ConferenceEvent, DocketCommand>
{
    public static string Name => "enter-docket-when-resolution-placed";

    public static ImmutableArray<PolicyCommand<DocketCommand>> When(Recorded<ConferenceEvent> recorded)
    {
        return recorded.Event switch
        {
            ConferenceEvent.Placed { To.Meeting: null } e =>
                [new(DocketId.Of(e.To.Body).Stream, new DocketCommand.Enter(SourceOf(e.Number), e.Item))],
            // Also where it went straight to a meeting: one that ends without acting leaves it on its body's docket.
            ConferenceEvent.Recalled e => [new(DocketId.Of(e.Body).Stream, new DocketCommand.Withdraw(SourceOf(e.Number), e.Item))],
            _ => [],
        };

        string SourceOf(int number) => ResolutionText.SourceOf(new(recorded.Stream.Key), number);
    }
}
