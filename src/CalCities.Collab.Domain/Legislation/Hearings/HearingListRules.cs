using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>Which bills a hearing takes up. Each source has its own entry for a bill, and <see cref="BillHeard"/> weighs them.</summary>
internal static class HearingListRules
{
    public static Decision<HearingEvent> ListByStaff(HearingView state, HearingCommand.List c, HearingId hearing, Byline by,
        DecisionContext context)
    {
        var bill = c.Bill;
        if (context.GetFact<BillFact>(bill.Bill.Stream) is null)
            return HearingRefusals.NoSuchBill;
        if (!Enum.IsDefined(bill.Says) || bill.Item is < 1 or > HearingDecider.MaxBills)
            return HearingRefusals.BadWords;
        if (bill.Says == HearingStatus.Moved && (bill.MovedTo is null || bill.MovedTo <= hearing.Day))
            return HearingRefusals.DayMissing;
        if (Edits.WouldOverwrite(c.Replaces, state.DescribeStaffStatus(bill.Bill), bill.InWords()))
            return Edits.SavedMeanwhile;
        return List(state, ListSource.Staff, [bill], by);
    }

    /// <summary>Records the bills of which this source says something new. A source that repeats itself records nothing.</summary>
    public static Decision<HearingEvent> List(HearingView state, ListSource source, ImmutableArray<BillListing> bills, Byline? by)
    {
        if (bills.Any(bill => bill.Bill.Number is null))
            return HearingRefusals.NoSuchBill;
        ImmutableArray<ListedBill> changes = [.. bills.Select(bill => ChangeOf(state, source, bill)).OfType<ListedBill>()];
        if (changes.IsEmpty)
            return Decision<HearingEvent>.Accept();
        if (state.Bills.Length + changes.Count(bill => state.Find(bill.Bill) is null) > HearingDecider.MaxBills)
            return HearingRefusals.TooMuch;
        return new HearingEvent.Listed(source, changes, by);
    }

    /// <summary>Canceling a hearing cancels each of its bills, so that their followers are told.</summary>
    public static Decision<HearingEvent> CancelAll(HearingView state, Byline by) =>
        SetAll(state, state.Bills.Where(bill => bill.Status == HearingStatus.Set), HearingStatus.Cancelled, by);

    /// <summary>Only the bills that were canceled with the hearing come back with it.</summary>
    public static Decision<HearingEvent> RestoreAll(HearingView state, Byline by) =>
        SetAll(state, state.Bills.Where(bill => bill.WasCancelledWithHearing), HearingStatus.Set, by);

    private static Decision<HearingEvent> SetAll(HearingView state, IEnumerable<BillHeard> bills, HearingStatus status, Byline by) =>
        List(state, ListSource.Staff, [.. bills.Select(bill => new BillListing(bill.Bill, null, status, null))], by);

    /// <summary>Null if the source has said this of the bill before.</summary>
    private static ListedBill? ChangeOf(HearingView state, ListSource source, BillListing bill)
    {
        var listed = new ListedBill(bill.Bill, bill.Bill.Number!.ToString(), bill.Item, bill.Says, bill.MovedTo, default);
        var before = state.Find(bill.Bill);
        var after = (before ?? BillHeard.New(bill.Bill, listed.Number)).ListedBy(source, listed);
        return after == before ? null : listed with { Now = StatusOf(after, state), NotOn = WithdrawnDay(before, source, bill) };
    }

    /// <summary>A bill that is set for a canceled hearing is canceled too, unless staff said otherwise of that bill.</summary>
    private static HearingStatus StatusOf(BillHeard bill, HearingView state) =>
        state.IsCancelled && bill is { Status: HearingStatus.Set, StaffStatus: null } ? HearingStatus.Cancelled : bill.Status;

    /// <summary>The day that staff had moved the bill to, if they now take it back or the Legislature names another.</summary>
    private static DateOnly? WithdrawnDay(BillHeard? before, ListSource source, BillListing bill)
    {
        if (before is not { StaffStatus: HearingStatus.Moved })
            return null;
        if (source != ListSource.Staff && bill.MovedTo is null)
            return null;
        return bill.Says == HearingStatus.Moved && bill.MovedTo == before.MovedTo ? null : before.MovedTo;
    }
}
