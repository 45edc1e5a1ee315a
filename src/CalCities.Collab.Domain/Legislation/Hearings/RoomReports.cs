namespace CalCities.Collab.Hearings;

/// <summary>
/// The rules for reporting what happens to a bill in a hearing's room. A <see cref="Moment"/> is what happened, such as the bill coming
/// up or passing. It can have the totals of a vote, and the reporter's own words.
/// </summary>
internal static class RoomReports
{
    public static Decision<HearingEvent> Report(ReportContext context, HearingCommand.Report c)
    {
        if (context.ValidateMayReport() is { } refusal)
            return refusal;
        if (context.State.Find(c.Bill) is not { } bill)
            return HearingRefusals.NotListed;
        if (c.Moment is null || !Enum.IsDefined(c.Moment.Kind))
            return HearingRefusals.UnknownMoment;
        return AddReport(context, bill, c.Moment, votesByName: null);
    }

    public static Decision<HearingEvent> AddReport(
        ReportContext context, BillHeard bill, Moment submitted, ImmutableArray<MemberVote>? votesByName)
    {
        var moment = submitted with { Words = PlainText.Line(submitted.Words) };
        if (ValidateMoment(context, moment) is { } refusal)
            return refusal;

        var addsNames = votesByName is not null && RepeatsTotalsOnlyResult(bill, moment);
        if (addsNames)
        {
            if (context.IsAtReportLimit)
                return HearingRefusals.TooMuch;

            // The earlier report's words are kept unless this one has its own.
            var momentToRecord = moment.Words == "" ? bill.LastReport!.Moment : moment;
            return CreateReport(context, bill, momentToRecord, votesByName);
        }

        if (RepeatsLastReport(context.State, bill, moment))
            return ConfirmIfByStaff(context, bill.LastReport!);
        if (ValidateNextMoment(bill, moment) is { } outOfOrder)
            return outOfOrder;
        if (context.IsAtReportLimit)
            return HearingRefusals.TooMuch;
        return CreateReport(context, bill, moment, votesByName);
    }

    /// <summary>True if the bill's result was reported as totals only, and this moment is that same result.</summary>
    public static bool RepeatsTotalsOnlyResult(BillHeard bill, Moment moment)
    {
        if (!bill.LacksNames())
            return false;

        var result = bill.LastReport!.Moment;
        return result.Kind == moment.Kind && result.Ayes == moment.Ayes && result.Noes == moment.Noes;
    }

    private static Refusal? ValidateMoment(ReportContext context, Moment moment)
    {
        if (moment.Words.Length > HearingDecider.MaxWordsLength)
            return HearingRefusals.WordsTooLong;
        if (VoteTotalRules.Validate(moment, context.Hearing, context.Committee) is { } wrongTotals)
            return wrongTotals;
        if (BillHeard.IsResult(moment.Kind))
            return context.ValidateMayReportResult();
        return null;
    }

    /// <summary>After a bill's result, only a reconsideration can be reported, and only if the bill failed.</summary>
    private static Refusal? ValidateNextMoment(BillHeard bill, Moment moment)
    {
        if (moment.Kind != MomentKind.ReconsiderationGranted)
            return bill.HasReportedResult ? HearingRefusals.ResultIsIn : null;

        var hasFailed = bill.LastReport?.Moment.Kind == MomentKind.Failed;
        return hasFailed ? null : HearingRefusals.NothingToReconsider;
    }

    private static bool RepeatsLastReport(HearingView state, BillHeard bill, Moment moment)
    {
        if (bill.LastReport?.Moment != moment)
            return false;

        // A bill can come up a second time, after another bill was up in between.
        var comesUpAgain = moment.Kind == MomentKind.ItemUp && state.UpNow != bill;
        return !comesUpAgain;
    }

    /// <summary>A repeated report changes nothing, except that a repeat by staff confirms the first one.</summary>
    private static Decision<HearingEvent> ConfirmIfByStaff(ReportContext context, HearingReport first)
    {
        if (!context.IsByStaff)
            return Decision<HearingEvent>.Accept();
        return HearingResultRules.Confirm(context.State, first.Number, context.Byline);
    }

    /// <summary>A report with totals also records the committee's size.</summary>
    private static HearingEvent.Reported CreateReport(
        ReportContext context, BillHeard bill, Moment moment, ImmutableArray<MemberVote>? votesByName)
    {
        var seats = moment.Ayes is null ? null : context.Committee?.Seats;
        return context.CreateReport(bill, moment) with { Seats = seats, Votes = votesByName };
    }
}
