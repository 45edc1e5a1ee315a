using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Counts;

/// <summary>Leans and votes in words and signs, never in color alone.</summary>
internal static class CountWords
{
    /// <summary>From yes to no.</summary>
    public static readonly Lean[] Leans = [Lean.Yes, Lean.LeaningYes, Lean.Unknown, Lean.LeaningNo, Lean.No];

    public static string Of(Lean lean) => lean switch
    {
        Lean.Yes => "Yes",
        Lean.LeaningYes => "Leaning yes",
        Lean.LeaningNo => "Leaning no",
        Lean.No => "No",
        _ => "Unknown",
    };

    public static string Of(Ballot ballot) => ballot switch { Ballot.Aye => "Aye", Ballot.No => "No", _ => "Not voting" };

    /// <summary>"Failed 4 to 3".</summary>
    public static string Of(RollCall vote) => FormattableString.Invariant(
        $"{vote.Passed switch { true => "Passed", false => "Failed", null => "Voted" }} {vote.Ayes} to {vote.Noes}");

    /// <summary>Why this body has no vote ahead, though the Legislature's record may not say so yet. Null if it has.</summary>
    public static string? WhyClosed(Venue venue, BillView bill, IEnumerable<HearingRow> hearings, DateTimeOffset now) =>
        BillOutlook.Of(bill, hearings, LegislativeCalendar.Empty, now) is var outlook && outlook.IsAheadIn(venue.Location)
            ? null
            : $"{outlook.Status.Words}. No vote is ahead here.";

    /// <summary>Names a vote in an address.</summary>
    public static string? KeyOf(RollCall? vote) =>
        vote is null ? null : FormattableString.Invariant($"{vote.Date:yyyy-MM-dd}-{vote.Sequence}");

    public static string Earlier(BillView bill, RollCall call, Ballot ballot) =>
        $"{Of(ballot)}: {District.BodyName(call.Location, bill.NameOf(call.Location))}, {California.Date(call.Date)}"
        + call.Kind switch { RollCallKind.OnTheBill => "", RollCallKind.Procedural => " (procedural)", _ => " (motion unknown)" };

    /// <summary>The reason, and the lean that it was given for if that has changed since. Empty without one.</summary>
    public static string Reason(CountRow row) =>
        row.Why is not { } why ? "" : why.Lean == row.Lean ? why.Reason! : $"{why.Reason} (when the lean was {Of(why.Lean)})";

    public static string Cities(CountRow row, Func<CityEffort, bool> fits) =>
        string.Join(", ", row.Cities.Where(fits).Select(city => city.City.Name));

    /// <summary>"Davis (Support)": the cities that wrote or called for another position than the league's.</summary>
    public static string Disagreeing(CountRow row) => string.Join(", ",
        from city in row.Cities where city.Own is not null select $"{city.City.Name} ({Voting.MotionText.Of(city.Own!.Value)})");

    public static bool SaysSomething(CallReport report) => report.Heard != Heard.NotSaid || report.Note != "";

    /// <summary>Why a row has no legislator.</summary>
    public static string Missing(CountRow row) => row.HasLeft ? "Has left. The seat still counts." : "Not linked to a legislator";

    public static string RuleOf(VoteCount count) => count.Needs?.Rule ?? "its size isn’t confirmed, so the ayes needed aren’t known";

    /// <summary>Why the list of members can't be trusted, in sentences. Empty if it can.</summary>
    public static string Doubts(VoteCount count)
    {
        if (!count.IsRosterInDoubt)
            return "";
        var (left, unlinked) = (count.Rows.Count(row => row.HasLeft), count.Rows.Count(row => row is { Person: null, HasLeft: false }));
        string?[] sentences =
        [
            "This list of members may be out of date.",
            count.OtherSession is { } years ? $"It is from the {LegislatorWords.Session(years)} session." : null,
            left > 0 ? $"{Plural.Of(left, "member has", "members have")} left." : null,
            unlinked > 0 ? $"{Plural.Of(unlinked, "name fits", "names fit")} no legislator." : null,
            count.Venue.IsFloor || count.Needs is null
                ? null
                : FormattableString.Invariant($"The votes needed assume {count.Rows.Length} seats."),
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    public static string Sign(Lean lean) =>
        lean switch { Lean.Yes => "▲", Lean.LeaningYes => "△", Lean.LeaningNo => "▽", Lean.No => "▼", _ => "?" };

    public static string Sign(Ballot ballot) => ballot switch { Ballot.Aye => "▲", Ballot.No => "▼", _ => "–" };

    /// <summary>"After Assembly Local Government: Assembly Appropriations, then the floor."</summary>
    public static string Route(BillRoute route)
    {
        var stops = route.Committees.Select(committee => committee.Name).Append("the floor");
        return $"After {route.After.Name}: {string.Join(", then ", stops)}.";
    }
}
