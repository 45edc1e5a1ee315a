using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Alerts;

/// <summary>Nobody is asked to act on what a bill was about before a gut-and-amend, or on a step that it has left behind.</summary>
public sealed class ReviewWhenBillMoves : IPolicy<BillEvent, AlertCommand>
{
    public static string Name => "review-alerts-when-replaced";

    public static ImmutableArray<PolicyCommand<AlertCommand>> When(Recorded<BillEvent> recorded) => HasMoved(recorded)
        ? [new(AlertId.Of(new BillId(recorded.Stream.Key)).Stream, new AlertCommand.Review(HasEnded: false))]
        : [];

    private static bool HasMoved(Recorded<BillEvent> recorded) => recorded.Event switch
    {
        BillEvent.Printed e => e.IsReplacement,
        BillEvent.DeadlineChecked e => e.Missed is not null,
        // A first import brings the histories of thousands of bills that nobody was asked about.
        BillEvent.HistoryTold { Actions: [.., var last] } =>
            last.Date >= California.Day(recorded.Time).AddDays(-NoteVoteWhenRollCalled.RecentDays),
        _ => false,
    };
}
