using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Alerts;

/// <summary>When an alert is due, and when it ends by itself.</summary>
public static class AlertEndRules
{
    private static readonly TimeSpan Furthest = TimeSpan.FromDays(366);

    /// <summary>The latest deadline that comes before a hearing's vote: its start, or the end of its day once it has begun.</summary>
    public static DateTimeOffset LatestDue(HearingId hearing, TimeOnly? clock, DateTimeOffset now) =>
        clock is { } time && California.At(hearing.Day, time) is var start && start > now ? start : California.EndOf(hearing.Day);

    /// <summary>Nobody is asked about a vote that was taken, or given time beyond it.</summary>
    internal static Refusal? ValidateDue(DateTimeOffset due, HearingId? hearing, DecisionContext context)
    {
        if (due <= context.Time || due - context.Time > Furthest)
            return AlertRefusals.BadDue;
        if (hearing is not { IsWellFormed: true } id)
            return null;
        if (DecisionsAt(id, context).Any())
            return AlertRefusals.AlreadyDecided;
        return due > LatestDue(id, context.GetFact<HearingFact>(id.Stream)?.Clock, context.Time) ? AlertRefusals.AfterHearing : null;
    }

    /// <summary>Ends what is over. An alert that a hearing's result ended opens again if that result is taken back.</summary>
    internal static Decision<AlertEvent> Review(AlertView state, AlertCommand.Review c, DecisionContext context)
    {
        var bill = new BillId(context.To.Key);
        var (measure, league) = (context.GetFact<BillFact>(bill.Stream), context.GetFact<PositionFact>(PositionId.Of(bill).Stream));
        var decisions = c.Hearing is { } hearing ? DecisionsAt(hearing, context).ToList() : [];
        var events = ImmutableArray.CreateBuilder<AlertEvent>();
        foreach (var alert in state.Alerts.Where(alert => alert.End is null || (alert.EndedAt is not null && alert.EndedAt == c.Hearing)))
        {
            var why = c.HasEnded ? AlertEnd.MeasureEnded : alert.Request.WhyOver(measure, league, decisions);
            if (why is null && alert.End is not null)
                events.Add(new AlertEvent.Reopened(alert.Id));
            // A result that stands stays the reason, whatever has happened since.
            else if (why is { } end && (alert.End is null || decisions.Count == 0))
                events.Add(new AlertEvent.Ended(alert.Id, end, null) { Hearing = end == AlertEnd.Decided ? c.Hearing : null });
        }

        return Decision<AlertEvent>.Accept(events.ToImmutable());
    }

    private static IEnumerable<(HearingId At, HearingDecision Decision)> DecisionsAt(HearingId hearing, DecisionContext context) =>
        from decision in context.GetFact<HearingFact>(hearing.Stream)?.Decisions ?? []
        where decision.Bill.Value == context.To.Key
        select (hearing, decision);
}
