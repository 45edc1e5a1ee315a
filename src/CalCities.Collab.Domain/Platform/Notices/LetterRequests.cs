using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;

namespace CalCities.Collab.Notices;

/// <summary>Alerts and hearings' reminders both ask cities for letters. A city's letter ends them all, however it was sent.</summary>
public static class LetterRequests
{
    /// <summary>Under a bill's alerts: those that ask for a letter to this body, or with null, those that name none.</summary>
    public static string KeyOf(string? body) => $"letter/{body ?? "any"}";

    /// <summary>The city of these officials has written to this body.</summary>
    public static IEnumerable<NoticeAction> End(BillId bill, string? body, Audience officials)
    {
        var alerts = SubjectId.Of(AlertId.Of(bill).Stream);
        var reminders = body is null ? NoticeKeys.LetterReminders : NoticeKeys.LetterRemindersFor(body);
        yield return new NoticeAction.Retract(SubjectId.Of(bill.Stream), reminders, officials);
        yield return new NoticeAction.Retract(alerts, KeyOf(null), officials);
        if (body is not null)
            yield return new NoticeAction.Retract(alerts, KeyOf(body), officials);
    }
}
