namespace CalCities.Collab.Alerts;

/// <summary>Action alerts in plain words.</summary>
internal static class AlertWords
{
    public static string Of(AlertAnswer done) => done switch
    {
        AlertAnswer.LetterSent => "Letter sent",
        AlertAnswer.Called => "Called",
        AlertAnswer.Met => "Met",
        _ => "Can’t",
    };

    /// <summary>Why nobody is asked any more.</summary>
    public static string Of(AlertEnd why) => why switch
    {
        AlertEnd.Withdrawn => "League staff withdrew this. No action is needed.",
        AlertEnd.PositionChanged => "The league’s position has since changed. No action is needed.",
        AlertEnd.Replaced => "The bill has been amended into a different bill. No action is needed.",
        AlertEnd.Voted => "The vote has been taken. Thank you to everyone who called.",
        AlertEnd.Renumbered => "The measure has a new number. Its page says whether the league still asks you to act.",
        AlertEnd.OnBallot => "The measure has qualified for the ballot. Public resources can’t be used to urge a vote on it, so this alert has ended.",
        _ => "The bill is no longer active. Thank you to everyone who acted.",
    };

    public static string Of(Heard heard) => heard switch
    {
        Heard.LeftMessage => "Left a message",
        Heard.WillVoteYes => "Will vote yes",
        Heard.Undecided => "Undecided",
        Heard.WillVoteNo => "Will vote no",
        _ => "Nothing to report",
    };

    /// <summary>"Undecided. Worried about the cost."</summary>
    public static string Of(CallReport report) => report.Heard == Heard.NotSaid ? report.Note : $"{Of(report.Heard)}. {report.Note}".Trim();

    /// <summary>A division's name; the league's own people belong to none.</summary>
    public static string Of(string division) => division.Length > 0 ? division : "No division";

    /// <summary>The token of an answer's color in a picture; the table beside it has the numbers.</summary>
    public static string Color(AlertAnswer done) =>
        done switch { AlertAnswer.LetterSent => "support", AlertAnswer.Called => "navy-2", AlertAnswer.Met => "gold", _ => "edge" };
}
