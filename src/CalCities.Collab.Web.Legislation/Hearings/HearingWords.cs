using System.Globalization;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Hearings;

/// <summary>Hearings in plain words, the same on every page.</summary>
public static class HearingWords
{
    public const string LaterHearings = "Letters due this week for later hearings";

    public static string Of(MomentKind kind) => kind.InWords();

    public static string Of(Moment moment) => moment.InWords();

    /// <summary>The same of a report; one that staff haven’t confirmed says so.</summary>
    public static string Of(HearingReport entry) => $"{Of(entry.Moment)}{(entry.IsConfirmed ? "" : " (reported, not confirmed)")}";

    /// <summary>How a bill stands: its outcome, or what is going on with it. Empty where nothing is known.</summary>
    public static string LastOf(BillHeard heard)
    {
        if (ResultOf(heard) is { } outcome)
            return outcome.WithCertainty();
        if (OpenRoll.Of(heard) is { IsOnCall: true } roll)
            return $"On call {Tally(roll.Ayes, roll.Noes)}{(roll.IsConfirmed ? "" : " (reported, not confirmed)")}";
        return heard.LastReport is { } last ? Of(last) : "";
    }

    /// <summary>Its outcome, unless the committee has taken it up again since.</summary>
    public static HearingOutcome? ResultOf(BillHeard heard) =>
        heard.HasOfficialResult || heard.HasReportedResult || heard.LastReport?.Number == heard.Round ? heard.Outcome : null;

    /// <summary>What became of a hearing; empty while it stands.</summary>
    public static string Of(HearingStatus standing, DateOnly? movedTo) => standing switch
    {
        HearingStatus.Set => "",
        HearingStatus.Postponed => "Postponed",
        HearingStatus.Cancelled => "Canceled",
        HearingStatus.Moved => movedTo is { } day ? $"Moved to {Day(day)}" : "Moved",
        _ => "No longer scheduled",
    };

    /// <summary>What is told of a bill: "hearing set", "hearing moved to Wed, Jan 14".</summary>
    public static string Said(HearingBillRow bill) => Of(bill.Standing, bill.MovedTo) is { Length: > 0 } off ? $"hearing {char.ToLowerInvariant(off[0])}{off[1..]}" : "hearing set";

    /// <summary>"Wed, Jan 14".</summary>
    public static string Day(DateOnly day) => day.ToString("ddd, MMM d", CultureInfo.InvariantCulture);

    /// <summary>"Thu, Jan 8, 5:00 p.m.".</summary>
    public static string Due(DateTimeOffset at) => $"{Day(California.Day(at))}, {California.Time(at)}";

    /// <summary>"Letters due Thu, Jan 8, 5:00 p.m."; an estimate says so.</summary>
    public static string LettersDue(HearingRow hearing) => $"Letters due {Due(hearing.LettersDue)}{hearing.DueMark}";

    /// <summary>The sentence that follows what is said of a committee's rule; empty once staff have checked it.</summary>
    public static string Caveat(bool isChecked) => isChecked ? "" : " League staff haven’t confirmed this for the current session.";

    public static string Time(TimeOnly? clock) => clock is { } time ? California.Time(time) : "Time not set";

    /// <summary>"9:00 a.m.", or where it has no hour, "Upon adjournment of Session".</summary>
    public static string Time(HearingRow row) => row is { Clock: null, TimeWords.Length: > 0 } ? row.TimeWords : Time(row.Clock);

    /// <summary>"Wed, Jan 14: Assembly Local Government".</summary>
    public static string WithDay(HearingRow row) => $"{Day(row.Hearing.Day)}: {row.Committee}";

    /// <summary>The deadline, also once it has passed; null where the hearing takes no letters.</summary>
    public static string? Letters(HearingRow row, DateTimeOffset now)
    {
        if (row.IsCancelled || row.Hearing.IsFloor)
            return null;
        return row.LettersDue > now ? LettersDue(row) : $"Letters were due {Due(row.LettersDue)}{row.DueMark}";
    }

    /// <summary>Time, room and letter deadline in a line.</summary>
    public static string Details(HearingRow row, DateTimeOffset now) => row.IsCancelled
        ? "Canceled"
        : string.Join(" · ", new[] { Time(row), row.Room, Letters(row, now) }.Where(part => !string.IsNullOrEmpty(part)));

    /// <summary>"AB 306 (Schultz): Building standards".</summary>
    public static string Name(HearingBillRow bill) =>
        Bills.BillNames.WithSubject(bill.Authors.Length > 0 ? $"{bill.Number} ({bill.Authors})" : bill.Number, bill.Subject);

    public static string Of(Sitting sitting) => string.Join(" · ", new[] { sitting.Time, sitting.Room }.Where(part => part.Length > 0));

    /// <summary>The page that says how this hearing's committee takes letters.</summary>
    public static string RuleOf(HearingId hearing) => $"/hearings/letters/{hearing.Committee}";

    /// <summary>What the committee's analysis will make of this position, where it isn't what one would expect; null where it is.</summary>
    public static string? Warning(LetterRule rule, bool isChecked, Position position) => rule.ListedAs(position) switch
    {
        Listed.AsOpposition => $"This committee lists “{MotionText.Of(position)}” as opposition.{Caveat(isChecked)}",
        Listed.Not => $"This committee’s analysis does not list “{MotionText.Of(position)}”. Such a letter is filed but not listed."
            + Caveat(isChecked),
        Listed.Unsaid => $"The committee that hears it does not say whether its analysis lists “{MotionText.Of(position)}”. Ask its staff.",
        _ => null,
    };

    public static string Tally(int ayes, int noes) => string.Create(CultureInfo.InvariantCulture, $"{ayes}–{noes}");
}
