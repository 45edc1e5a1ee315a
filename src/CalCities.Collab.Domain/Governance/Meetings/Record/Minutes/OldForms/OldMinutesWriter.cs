namespace CalCities.Collab.Meetings.Record;

/// <summary>The log's lines as earlier releases worded them.</summary>
internal sealed class OldMinutesWriter(MeetingView view, Session? before, Recorded<MeetingEvent> recorded, MinutesForm form)
    : MinutesWriter(view, before, recorded)
{
    protected override string ByOperator => form < MinutesForm.Fifth ? "" : base.ByOperator;

    protected override bool IsCalendar(Session session) => form != MinutesForm.First && base.IsCalendar(session);

    /// <summary>These logs name a voided vote again once its motion is gone.</summary>
    protected override IEnumerable<int> HiddenVotes(Session session) => base.HiddenVotes(session).Where(vote =>
        session.Business.Motions.Any(pending => pending.Motion == session.Votes.ResultOf(vote)!.Motion.Motion));
}
