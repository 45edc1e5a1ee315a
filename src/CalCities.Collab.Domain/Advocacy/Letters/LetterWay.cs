using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Letters;

/// <summary>
/// What a letter on a bill can do now. To: who has the bill, null where nobody decides at the moment; Due: the last moment for a committee's analysis, or the end of
/// the Governor's time. Words say it in a sentence, Still what is possible after the deadline.
/// </summary>
public sealed record LetterWay(Addressee? To, DateTimeOffset? Due, string Words, ImmutableArray<string> Still)
{
    public static readonly Addressee Governor = new(AddresseeKind.Governor, "", "Governor");

    /// <summary>Hearings: those that the hub knows of the bill; without them what its history tells. Rules: how committees take letters; null before staff have set any.</summary>
    public static LetterWay Now(BillView bill, DateTimeOffset now, HearingList? hearings = null, LetterRules? rules = null)
    {
        var way = ByPlace(bill, now, hearings, rules ?? LetterRules.Initial);
        // The extract is a day behind the room, so it may have the bill somewhere else than where it is being heard.
        var today = Coming(hearings, now).Where(row => row.Hearing.Day <= California.Day(now)).ToList();
        if (bill.End is not null || today.Count == 0 || today.Exists(row => row.Hearing.Committee == way.To?.Code))
            return way;
        var rest = way switch { { To: null } => "", { Due: null } => $" The {way.To.Name} has the bill.", _ => $" {way.Words}" };
        return way with { Words = $"The {CommitteeOf(today[0]).Name} hears it today.{rest}" };
    }

    private static LetterWay ByPlace(BillView bill, DateTimeOffset now, HearingList? hearings, LetterRules rules) => bill.Place switch
    {
        { Status: "Signed by Governor" } => Ended(bill, "was signed by the Governor"),
        _ when bill.SessionEnd is { Result: SessionResult.Died } => Ended(bill, "died when the session ended"),
        _ when bill.SessionEnd is not null =>
            new(null, null, $"The {bill.Number!.SessionName()} session has ended. Letters are closed.", []),
        _ when bill.End is { } end => Ended(bill, end switch
        {
            "Chaptered" => "is now law",
            "Died" => "has died",
            _ => $"was {end.ToLowerInvariant()}",
        }),
        _ when bill.Facts is not null => new(null, null, "We offer no letters on this kind of measure. Its official page says where to send comments.", []),
        { House: "Governor" } => BeforeGovernor(bill, now),
        { Secondary: "E&E", Location: "Enrollment" } => bill.Number!.IsResolution ? new(null, null, $"{bill.Number} is adopted. Letters are closed.", []) : BeforeGovernor(bill, now),
        { House: { } house, Secondary: "Committee", Location: { } code } =>
            BeforeCommittee(bill, $"{house} {bill.NameOf(code)} Committee", rules.Of(code), now, hearings),
        { House: { } house and ("Assembly" or "Senate"), Secondary: "Floor" } => new(FloorOf(house), null, $"The {house} votes on it next. Write to all its members before they do.", []),
        _ when Coming(hearings, now).FirstOrDefault() is { } next =>
            BeforeCommittee(bill, CommitteeOf(next).Name, rules.Of(next.Hearing.Committee), now, hearings),
        _ => new(null, null, "No committee has the bill yet. As soon as one does, you can write to it from here.", []),
    };

    /// <summary>To whom a city may write: who has the bill, the houses, the Governor where the bill will come to one, and other committees that are to hear it.</summary>
    public static ImmutableArray<Addressee> All(BillView bill, DateTimeOffset now, HearingList? hearings = null) =>
    [
        .. new[] { Now(bill, now).To, FloorOf("Assembly"), FloorOf("Senate"), bill.Number!.IsResolution ? null : Governor }.OfType<Addressee>()
            .Concat(Coming(hearings, now).Select(CommitteeOf))
            .DistinctBy(to => (to.Kind, to.Code)),
    ];

    /// <summary>The committee that holds a hearing.</summary>
    public static Addressee CommitteeOf(HearingRow hearing) => new(AddresseeKind.Committee, hearing.Hearing.Committee, $"{hearing.Committee} Committee");

    private static IEnumerable<HearingRow> Coming(HearingList? hearings, DateTimeOffset now) =>
        from row in hearings?.Rows ?? []
        where row.Hearing.Day >= California.Day(now) || row.IsLive(now)
        where !row.Hearing.IsFloor && row is { IsCancelled: false, Bills: [{ Standing: HearingStanding.Set }] }
        select row;

    private static LetterWay Ended(BillView bill, string how) => new(null, null, $"{bill.Number} {how}. Letters are closed.", []);

    private static Addressee FloorOf(string house) => new(AddresseeKind.Floor, $"{house[0]}FLOOR", house);

    private static LetterWay BeforeCommittee(BillView bill, string name, LetterRule rule, DateTimeOffset now, HearingList? hearings)
    {
        var (to, today) = (new Addressee(AddresseeKind.Committee, rule.Committee, name), California.Day(now));
        var check = rule.IsKnown ? "" : " Check the committee’s page: its own rule may differ.";
        var known = Coming(hearings, now).FirstOrDefault(row => row.Hearing.Committee == rule.Committee);
        // Of a day that the hub knows the history may not have heard the last.
        if ((known?.Hearing.Day ?? HearingsInHistory.Of(bill).FirstOrDefault(told => told.News == HearingNews.Set && told.Date >= today && hearings?.Rows.Any(row => row.Hearing.Day == told.Date) != true)?.Date) is not { } next)
        {
            if (Coming(hearings, now).MinBy(row => (row.LettersDue <= now, row.LettersDue)) is { LettersDue: var first } other)
                return new(to, null, $"The {name} has the bill and has set no hearing. The {other.Committee} Committee hears it on "
                    + $"{California.Date(other.Hearing.Day)}; letters to it {(first > now ? "are" : "were")} due "
                    + $"{California.DateAndTime(first).TrimEnd('.')}.", []);
            return new(to, null, $"The {name} has the bill; no hearing is announced. Letters are due {rule.ToString().TrimEnd('.')}.{check}", []);
        }
        var due = known?.LettersDue ?? rule.DueFor(next);
        return due > now ? new(to, due, $"The {name} hears it on {California.Date(next)}. Letters are due {California.DateAndTime(due).TrimEnd('.')}.{check}", [])
            : new(to, due, $"Letters to the {name} were due {California.DateAndTime(due)}; it hears the bill on {California.Date(next)}.",
            [
                "Send the letter anyway: members read it, though the committee’s analysis won’t list your city.",
                $"Speak at the hearing on {California.Date(next)}, or call the members’ offices before it.",
                "If the bill passes, write to the whole house before it votes.",
            ]);
    }

    private static LetterWay BeforeGovernor(BillView bill, DateTimeOffset now)
    {
        if (GovernorsClock.Of(bill) is not { } clock)
            return new(Governor, null, "The bill is headed to the Governor, who then has 12 days to sign or veto it (30 at the end of the session). Write now.", []);
        var due = California.EndOf(clock.By);
        return due > now ? new(Governor, due, $"The Governor’s deadline to act is {California.Date(clock.By)}{(clock.IsCertain ? "" : ", or 30 days after the Legislature’s recess began")}. Write now.", [])
            : new(Governor, due, $"The signing period ended on {California.Date(clock.By)}{(clock.IsCertain ? "" : ", or ends 30 days after the Legislature’s recess began")}.",
                ["The outcome will appear here when the Legislature reports it.", "Write to the author about follow-up legislation next session."]);
    }
}
