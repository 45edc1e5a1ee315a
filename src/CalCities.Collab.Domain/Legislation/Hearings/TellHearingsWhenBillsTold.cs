using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>A bill's history says when it is to be heard and when not, and its roll calls how it ended: the hearing takes it over, while it is still news.</summary>
public sealed class TellHearingsWhenBillsTold : IPolicy<BillEvent, HearingCommand>
{
    public static string Name => "tell-hearings-when-bills-told";

    public static ImmutableArray<PolicyCommand<HearingCommand>> When(Recorded<BillEvent> recorded)
    {
        var bill = new BillId(recorded.Stream.Key);
        var since = BillNews.OldestOn(California.Day(recorded.Time));
        return recorded.Event switch
        {
            BillEvent.Heard e =>
            [
                .. from record in e.Records
                   select new PolicyCommand<HearingCommand>(record.Hearing.Stream, new HearingCommand.TakeRecord(bill, record)),
            ],
            BillEvent.HistoryTold e =>
            [
                // The last word on a day counts: set, postponed, set again.
                .. from news in e.News
                   where news.Hearing >= since && news.Committee is not null
                   group news by (news.Committee, news.Hearing) into told
                   from command in To(told.Key.Committee!, told.Key.Hearing!.Value, new HearingCommand.ListFromHistory(new(bill, null, Says(told.Last().Kind), null)))
                   select command,
            ],
            BillEvent.NewsRetracted e =>
            [
                // A hearing whose announcement is rescinded is gone; one whose cancellation is rescinded is on again.
                .. from news in e.Retracted
                   where news.Hearing >= since && news.Committee is not null
                   group news by (news.Committee, news.Hearing) into told
                   let says = told.Any(news => news.Kind == BillNewsKind.HearingSet) ? HearingStatus.Gone : HearingStatus.Set
                   from command in To(told.Key.Committee!, told.Key.Hearing!.Value,
                       new HearingCommand.ListFromHistory(new(bill, null, says, null)))
                   select command,
            ],
            _ => [],
        };
    }

    private static HearingStatus Says(BillNewsKind kind) => kind switch
    {
        BillNewsKind.HearingPostponed => HearingStatus.Postponed,
        BillNewsKind.HearingCanceled => HearingStatus.Cancelled,
        _ => HearingStatus.Set,
    };

    private static ImmutableArray<PolicyCommand<HearingCommand>> To(string committee, DateOnly day, HearingCommand command) =>
        HearingId.Of(committee, day) is { IsWellFormed: true } hearing ? [new(hearing.Stream, command)] : [];
}
