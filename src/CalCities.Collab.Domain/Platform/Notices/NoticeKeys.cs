namespace CalCities.Collab.Notices;

/// <summary>Keys of notices that one slice tells and another retracts.</summary>
public static class NoticeKeys
{
    /// <summary>A bill's reminders that letters are due.</summary>
    public const string LetterReminders = "letters-due";

    public static string LetterRemindersFor(string committee) => $"{LetterReminders}/{committee}";
}
