namespace CalCities.Collab.Hearings;

/// <summary>Which of the staff will report from a hearing.</summary>
internal static class ReporterRules
{
    public static Decision<HearingEvent> Add(HearingView state, MemberId member, Byline by) =>
        IsReporter(state, member) ? Decision<HearingEvent>.Accept() : new HearingEvent.ReporterAdded(member, by);

    public static Decision<HearingEvent> Name(HearingView state, MemberId member, DecisionContext context)
    {
        if (context.GetFact<MemberFact>(member.Stream) is not { Profile: var profile } || !HearingRights.MayManage(profile))
            return HearingRefusals.ReporterNotOnStaff;
        return Add(state, member, Byline.Of(profile, Groups.GroupId.Board));
    }

    public static Decision<HearingEvent> Remove(HearingView state, MemberId member, Byline by) =>
        IsReporter(state, member) ? new HearingEvent.ReporterRemoved(member, by) : Decision<HearingEvent>.Accept();

    private static bool IsReporter(HearingView state, MemberId member) => state.Reporters.Any(reporter => reporter.Member == member);
}
