using CalCities.Collab.Kernel;

namespace CalCities.Collab.Meetings;

/// <summary>The log's lines as earlier releases worded them.</summary>
internal sealed class OldMinutesWriter(MeetingView view, Session? before, Recorded<MeetingEvent> recorded, MinutesForm form)
    : MinutesWriter(view, before, recorded)
{
    protected override string ByOperator => form < MinutesForm.Fifth ? "" : base.ByOperator;

    protected override bool IsCalendar(Session session) => form != MinutesForm.First && base.IsCalendar(session);
}
