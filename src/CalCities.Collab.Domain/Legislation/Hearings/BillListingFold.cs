namespace CalCities.Collab.Hearings;

/// <summary>
/// Applies what one source says about whether a bill will be heard. The sources are the schedule in the Legislature's extract, the
/// bill's history, and league staff, whose word outranks the other two.
/// </summary>
internal static class BillListingFold
{
    /// <summary>The bill after a source has given its status and its place on the agenda.</summary>
    public static BillHeard ListedBy(this BillHeard bill, ListSource source, ListedBill listed)
    {
        var placed = bill with { Item = listed.Item ?? bill.Item, MovedTo = listed.MovedTo ?? bill.MovedTo };
        return WithStatusFrom(source, placed, sourcesStatus: listed.Says);
    }

    /// <summary>The bill after a Listed event.</summary>
    public static BillHeard After(BillHeard before, ListSource source, ListedBill listed, bool isHearingCancelled)
    {
        var after = before.ListedBy(source, listed);

        // The event also has the overall status that the decider gave the bill. It differs from ours in one case: the Legislature adds
        // a bill to a hearing that staff have canceled. Their cancellation then applies to this bill too.
        var overallStatus = listed.Now;
        if (overallStatus == HearingStatus.Cancelled && after.Status != HearingStatus.Cancelled)
            after = after with { StaffStatus = HearingStatus.Cancelled };

        if (after.StaffStatus == before.StaffStatus)
            return after;

        // If staff restore the hearing later, this flag says which of their cancellations to undo.
        var isCancelledWithHearing = isHearingCancelled && after.StaffStatus == HearingStatus.Cancelled;
        return after with { WasCancelledWithHearing = isCancelledWithHearing };
    }

    private static BillHeard WithStatusFrom(ListSource source, BillHeard bill, HearingStatus sourcesStatus)
    {
        if (source == ListSource.Extract)
            return DropOutdatedStaffStatus(bill, bill.ScheduleStatus, sourcesStatus) with { ScheduleStatus = sourcesStatus };
        if (source == ListSource.History)
            return DropOutdatedStaffStatus(bill, bill.HistoryStatus, sourcesStatus) with { HistoryStatus = sourcesStatus };
        return bill with { StaffStatus = sourcesStatus };
    }

    /// <summary>If staff said that the bill will be heard, and the Legislature then calls it off, staff's status is outdated.</summary>
    private static BillHeard DropOutdatedStaffStatus(BillHeard bill, HearingStatus? legislatureBefore, HearingStatus legislatureNow)
    {
        var isNewlyCalledOff = legislatureNow != HearingStatus.Set && legislatureNow != legislatureBefore;
        var isOutdated = isNewlyCalledOff && bill.StaffStatus == HearingStatus.Set;
        return isOutdated ? bill with { StaffStatus = null } : bill;
    }
}
