using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Alerts;

/// <summary>Nobody is asked to write or call about a vote once staff or the Legislature have given its result.</summary>
public sealed class ReviewWhenHeard : IPolicy<HearingEvent, AlertCommand>
{
    public static string Name => "review-alerts-when-heard";

    public static ImmutableArray<PolicyCommand<AlertCommand>> When(Recorded<HearingEvent> recorded)
    {
        var review = new AlertCommand.Review(HasEnded: false) { Hearing = new(recorded.Stream.Key) };
        return [.. BillsOf(recorded.Event).Distinct().Select(bill => new PolicyCommand<AlertCommand>(AlertId.Of(bill).Stream, review))];
    }

    /// <summary>Those whose result may have changed.</summary>
    private static IEnumerable<BillId> BillsOf(HearingEvent happened) => happened switch
    {
        HearingEvent.Reported { IsConfirmed: true, Moment.Kind: >= MomentKind.Passed } e => [e.Bill],
        HearingEvent.Confirmed { Bill: { } bill } => [bill],
        HearingEvent.Struck { Bill: { } bill } => [bill],
        HearingEvent.ResultsReported e => [.. e.Results.Select(result => result.Bill), .. e.Withdrawn],
        HearingEvent.RecordTaken e => [e.Bill],
        _ => [],
    };
}
