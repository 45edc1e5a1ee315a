using CalCities.Collab.Legislators;
using CalCities.Collab.Voting;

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

    /// <summary>As the one who is asked says it.</summary>
    public static string Button(AlertAnswer done) => done switch
    {
        AlertAnswer.LetterSent => "We sent our own letter",
        AlertAnswer.Met => "I met a legislator",
        AlertAnswer.Cannot => "I can’t do this",
        _ => Of(done),
    };

    /// <summary>Staff's subject, or else what it asks for.</summary>
    /// <param name="own">The position of the reader's city, if it is not the alert's. Staff's subject is then not for her.</param>
    public static string Title(Alert alert, string number, MotionWords? own = null) => alert switch
    {
        { Subject: { } subject } when own is null => subject,
        { Letter: { } letter } => $"Write to {letter.To} about {number}",
        { Script: not null } => $"Call about {number}",
        _ => $"Act on {number}",
    };

    public static string Position(MotionWords words) => $"The league’s position: {words.InWords().TrimEnd('.')}.";

    public static string OwnPosition(MotionWords own) => $"Your city’s position: {own.InWords().TrimEnd('.')}.";

    /// <summary>For an official whose city has recorded another position than the one that an alert speaks for.</summary>
    public static string Difference(MotionWords own, MotionWords league) => $"{OwnPosition(own)} {Position(league)}";

    /// <summary>What a caller says after the opening. The league's talking points argue for the league's position.</summary>
    public static string[] Points(CallScript script, MotionWords? own)
    {
        if (own is null)
            return script.Lines();
        return own.Condition == "" ? [] : [$"Our city’s position: {own.InWords().TrimEnd('.')}."];
    }

    /// <summary>"Called", or "Called, for the city’s own position: Support".</summary>
    public static string Of(AlertResponse response) => response switch
    {
        { Own.Position: { } own } => $"{Of(response.Done)}, for the city’s own position: {MotionText.Of(own)}",
        { IsUnclear: true } => $"{Of(response.Done)}, position not recorded",
        _ => Of(response.Done),
    };

    /// <summary>A legislator's offices that have a number.</summary>
    public static IEnumerable<(string Office, string Phone)> Phones(Contact contact) =>
        new[] { (Office: "the Capitol", Phone: contact.CapitolPhone), (Office: "the district", Phone: contact.DistrictPhone) }
            .Where(office => LegislatorWords.Dial(office.Phone) is not null);

    /// <summary>The first thing to say on the phone.</summary>
    public static string Opening(Profile caller, string number, bool? asksForAye)
    {
        var request = asksForAye switch { true => " Please vote yes.", false => " Please vote no.", null => "" };
        return $"I’m calling as {caller.Office}{(caller.City is { } city ? $" of {city}" : "")} about {number}.{request}";
    }

    /// <summary>Why nobody is asked any more.</summary>
    public static string Of(AlertEnd why) => why switch
    {
        AlertEnd.Withdrawn => "League staff withdrew this. No action is needed.",
        AlertEnd.PositionChanged => "The league’s position has since changed. No action is needed.",
        AlertEnd.Replaced => "The bill has been amended into a different bill. No action is needed.",
        AlertEnd.Voted => "The vote has been taken. Thank you to everyone who called.",
        AlertEnd.Decided => "The hearing has its result. Thank you to everyone who acted.",
        AlertEnd.MovedOn => "The bill is no longer at that step. Thank you to everyone who acted.",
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
