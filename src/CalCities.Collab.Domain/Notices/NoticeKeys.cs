namespace CalCities.Collab.Notices;

/// <summary>Keys of notices that one slice tells and another retracts.</summary>
public static class NoticeKeys
{
    /// <summary>A bill's reminders that letters to this committee are due.</summary>
    public static string LetterReminders(string committee) => $"letters-due/{committee}";
}
