using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>The letter deadline that a hearing's reminder is set for, and the bills that it has been sent for.</summary>
public sealed record LetterReminder(DateTimeOffset Due, ImmutableArray<BillId> SentFor, bool WasEverSent)
{
    /// <summary>Time enough for a city to write a letter and have it signed.</summary>
    public const int BusinessDaysAhead = 2;

    private static readonly TimeOnly Morning = new(9, 0);

    /// <summary>When cities are reminded of a deadline.</summary>
    public static DateTimeOffset TimeFor(DateTimeOffset due) =>
        California.At(California.BusinessDaysBefore(California.Day(due), BusinessDaysAhead), Morning);

    /// <summary>Sets the reminder, or sends it for the bills that have not had it.</summary>
    internal static Decision<HearingEvent> Check(HearingView state, HearingId hearing, DecisionContext context)
    {
        var byStaff = context.GetFact<CommitteeFact>(new CommitteeId(hearing.Committee).Stream)?.Letters;
        var rule = byStaff ?? LetterRules.Initial.Of(hearing.Committee);
        var isChecked = state.StaffArrangement?.LettersDue is not null || byStaff?.IsOfSessionOn(hearing.Day) is true;
        var due = state.StaffArrangement?.LettersDue ?? rule.DueFor(hearing.Day);
        var reminder = state.Reminder?.Due == due ? state.Reminder : null;
        var waiting = state.Bills.Where(bill => bill.Status == HearingStatus.Set).Select(bill => bill.Bill);
        ImmutableArray<BillId> bills = [.. waiting.Except(reminder?.SentFor ?? [])];
        // Cities were told of a deadline to come, and the true one has passed.
        if (due <= context.Time && state.Reminder is { SentFor.IsEmpty: false } sent && sent.Due > context.Time)
            return new HearingEvent.LetterReminderSet(due, TimeFor(due));
        if (hearing.IsFloor || bills.IsEmpty || due <= context.Time)
            return Decision<HearingEvent>.Accept();
        if (context.Time >= TimeFor(due))
            return new HearingEvent.LettersDueSoon(due, IsEstimate: !isChecked, bills);
        return reminder is null ? new HearingEvent.LetterReminderSet(due, TimeFor(due)) : Decision<HearingEvent>.Accept();
    }

    internal static LetterReminder After(LetterReminder? before, HearingEvent.LettersDueSoon e) =>
        new(e.Due, before?.Due == e.Due ? before.SentFor.AddRange(e.Bills) : e.Bills, WasEverSent: true);
}
