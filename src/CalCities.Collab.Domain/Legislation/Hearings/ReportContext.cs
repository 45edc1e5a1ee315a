using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

/// <summary>What the rules for a report from a hearing's room need: the hearing, its committee, and who is reporting.</summary>
internal sealed class ReportContext(HearingView state, HearingId hearing, Actor.Person person, DecisionContext context)
{
    public HearingView State => state;

    public HearingId Hearing => hearing;

    /// <summary>The legislators on the committee. Null if the hub has no confirmed list of them.</summary>
    public HearingMembers? Committee { get; } = HearingMembers.Of(hearing, state, LegislatureFact.In(context));

    /// <summary>A report by league staff counts as confirmed.</summary>
    public bool IsByStaff { get; } = HearingRights.MayManage(person.Profile);

    /// <summary>A hearing belongs to no group of the league. The Board's id gives a person's league-wide byline and rights.</summary>
    public Byline Byline { get; } = Byline.Of(person.Profile, GroupId.Board);

    public bool IsAtReportLimit => state.LastReportNumber >= HearingDecider.MaxEntries;

    public Refusal? ValidateMayReport()
    {
        var today = California.Day(context.Time);
        if (HearingRights.Report.Validate(person.Profile.To(GroupId.Board)) is { } refusal)
            return refusal;
        if (hearing.Day > today)
            return HearingRefusals.NotYet;

        // A hearing may end after midnight, so reporters who aren't staff can still report on the next day.
        var lastDayForOthers = hearing.Day.AddDays(1);
        if (!IsByStaff && today > lastDayForOthers)
            return HearingRefusals.Over;
        return null;
    }

    /// <summary>A result can't be reported before the hearing has begun.</summary>
    public Refusal? ValidateMayReportResult() => HearingResultRules.ValidateResult(state, hearing, person.Profile, context.Time);

    public HearingEvent.Reported CreateReport(BillHeard bill, Moment moment) =>
        new(Entry: state.LastReportNumber + 1, bill.Bill, moment, IsConfirmed: IsByStaff, Byline);
}
