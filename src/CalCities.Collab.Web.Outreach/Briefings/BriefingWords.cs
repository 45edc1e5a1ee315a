using System.Globalization;
using CalCities.Collab.Calendars;

namespace CalCities.Collab.Briefings;

/// <summary>Briefings in words, the same on pages, in emails and on paper.</summary>
public static class BriefingWords
{
    public const string Policies = "/library#event-and-meeting-policies";

    /// <summary>"Thursday, Oct 5, 2023, 10:00 a.m. to 11:30 a.m. Pacific time".</summary>
    public static string When(BriefingPlan plan) =>
        $"{California.Day(plan.Starts).DayOfWeek}, {California.DateAndTime(plan.Starts)} to {California.Time(plan.Ends)} Pacific time";

    /// <summary>"Thursday, October 5, 2023".</summary>
    public static string Day(BriefingPlan plan) => California.Day(plan.Starts).ToString("dddd, MMMM d, yyyy", CultureInfo.InvariantCulture);

    /// <summary>"10:00 to 11:30 a.m. Pacific".</summary>
    public static string Hours(BriefingPlan plan)
    {
        var (from, to) = (California.Time(plan.Starts).Split(' '), California.Time(plan.Ends));
        return $"{(to.EndsWith(from[1], StringComparison.Ordinal) ? from[0] : string.Join(' ', from))} to {to} Pacific";
    }

    public static string Of(CreditKind kind) => kind == CreditKind.Ethics ? "Ethics" : kind.ToString().ToUpperInvariant();

    public static string Of(Credit credit) => $"{Of(credit.Kind)}: {credit.Amount}";

    public static string Requires(Credit credit) =>
        credit.Polls > 0 ? Part(credit.Minutes, credit.Polls) : Plural.Of(credit.Minutes, "minute");

    public static string Part(int minutes, int polls) => $"{Plural.Of(minutes, "minute")} and {Plural.Of(polls, "poll")}";

    /// <summary>For staff's list of people.</summary>
    public static string StatusOf(Registration one) => one switch
    {
        { IsReleased: true } => "canceled while suspended",
        { Booking: Booking.Canceled } => "canceled",
        { Booking: Booking.Waiting } => "waiting",
        { Minutes: > 0 } => Part(one.Minutes, one.PollsAnswered),
        _ => one.Moderates ? "moderator" : "",
    };

    public static string Needs(Particulars of) => string.Join(", ",
        new[] { of.NeedsCaptions ? "captions" : "", of.NeedsInterpreter ? "interpreter" : "", of.OtherNeeds }.Where(need => need != ""));

    /// <summary>It holds neither a pass nor the video's link, since calendars are shared.</summary>
    public static CalendarItem EntryOf(BriefingId id, BriefingView briefing, Registration own, string origin)
    {
        var (plan, last) = (briefing.Plan!, own.Changed.Version > briefing.Changed.Version ? own.Changed : briefing.Changed);
        return new(
            $"briefing-{id}", (int)last.Version, last.At, briefing.CalledOffFor is not null || !own.HasPlace, plan.Title, plan.Starts,
            plan.Ends - plan.Starts, $"Online: {origin}/briefings/{id}", $"{When(plan)}\n{plan.Summary}", $"/briefings/{id}");
    }
}
