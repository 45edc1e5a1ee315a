using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;

namespace CalCities.Collab.Notices;

/// <summary>Alerts and hearings' reminders both ask cities for letters. A city's letter ends them all, however it was sent.</summary>
public static class LetterRequests
{
    /// <summary>Under a bill's alerts: those that ask for a letter to this body.</summary>
    public static string KeyOf(string body) => $"letter/{body}";

    /// <summary>The city of these officials has written to this body, or with null, to one that the hub doesn't know.</summary>
    public static IEnumerable<NoticeAction> End(BillId bill, string? body, Audience officials) =>
    [
        new NoticeAction.Retract(SubjectId.Of(bill.Stream), body is null ? NoticeKeys.LetterReminders : NoticeKeys.LetterRemindersFor(body),
            officials),
        new NoticeAction.Retract(SubjectId.Of(AlertId.Of(bill).Stream), body is null ? "letter" : KeyOf(body), officials),
    ];
}
