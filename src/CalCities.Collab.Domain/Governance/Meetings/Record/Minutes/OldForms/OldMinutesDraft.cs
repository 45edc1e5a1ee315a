using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Action minutes as earlier releases worded them.</summary>
internal sealed class OldMinutesDraft(MeetingView view, MinutesNames names, MinutesForm form) : MinutesDraft(view, names)
{
    protected override string NoticedFor => "";

    protected override string FromPaper => "";

    protected override string SetAside => NoAction;

    protected override bool TellsLackOfQuorum => false;

    protected override bool NamesWhomAlternatesSatFor => false;

    protected override Roll? Officers => form < MinutesForm.Fourth ? null : base.Officers;

    protected override (Byline? Officer, Byline? Clerk) Signers => form < MinutesForm.Fifth ? default : base.Signers;

    protected override bool ListsAbsentCitiesOnce => form >= MinutesForm.Fifth && base.ListsAbsentCitiesOnce;

    protected override bool HasElectionSection => form >= MinutesForm.Fifth;

    protected override Dictionary<long, string> QuorumChanges() => form < MinutesForm.Fifth ? [] : base.QuorumChanges();

    protected override Dictionary<long, long> FindUnusedRecusals() => form < MinutesForm.Fifth ? [] : base.FindUnusedRecusals();

    protected override bool IsStaffs(AgendaItem item) => item.IsWrittenByStaff();

    protected override int CountedByMistake(Proceeding called) => 0;

    protected override void WriteBeforeTheCall(long first)
    {
        // These minutes began with the call to order.
    }

    protected override string? SentenceOf(Proceeding step, RecordLine? logged) => step.Event switch
    {
        MotionWithdrawn when form < MinutesForm.Fourth => $"The {MotionMinutes.NameOf(step.Pending!.Kind)} was withdrawn",
        BusinessReopened when form < MinutesForm.Fourth => logged is { IsSuperseded: false } ? logged.Text : null,
        _ => base.SentenceOf(step, logged),
    };

    protected override (string Label, List<int> Items) Undecided(Adjourned e, IEnumerable<int> called)
    {
        var left = Plan.Minutes.FactsCorrected == 0 ? e.Unfinished : DocketItemRules.Unfinished(View.Meeting, Plan, Session);
        var settled = View.Proceedings.SelectMany(step => (step.Event as LateRecordEnded)?.Settled ?? []);
        var items = (left ?? []).Select(item => item.Item).Intersect(called).Except(settled.Select(item => item.Item));
        return ("Left undecided:", form < MinutesForm.Fourth ? [] : [.. items]);
    }
}
