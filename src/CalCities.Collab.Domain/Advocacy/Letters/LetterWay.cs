using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Letters;

/// <summary>
/// What a letter on a bill can do now. To: who has the bill, null where nobody decides at the moment; Due: the last moment for a committee's analysis, or the end of
/// the Governor's time. Words say it in a sentence, Still what is possible after the deadline.
/// </summary>
public sealed record LetterWay(Addressee? To, DateTimeOffset? Due, string Words, ImmutableArray<string> Still)
{
    private const string NobodyDecides = "Nobody is deciding on it now. Follow the bill to hear if it moves again.";

    public static readonly Addressee Governor = new(AddresseeKind.Governor, "", "Governor");

    /// <summary>What follows <see cref="Due"/> wherever it is shown; empty unless it is an estimate.</summary>
    public string DueMark { get; init; } = "";

    /// <summary>Hearings: those that the hub knows of the bill; without them what its history tells. Rules: how committees take letters; null before staff have set any.</summary>
    public static LetterWay Now(
        BillView bill, DateTimeOffset now, HearingList? hearings = null, LetterRules? rules = null, LegislativeCalendar? calendar = null)
    {
        var outlook = BillOutlook.Of(bill, hearings?.Rows ?? [], calendar ?? LegislativeCalendar.Empty, now);
        if (outlook.Status.HasEnded)
            return new(null, null, $"{Ending(bill, outlook.Status.State)}. Letters are closed.", []);
        if (outlook.Status.IsStopped && !outlook.IsAheadIn(outlook.Hearing?.Hearing.Committee ?? ""))
            return new(null, null, $"{outlook.Status.Words}. {NobodyDecides}", []);
        var way = ToHolder(bill, outlook, now, hearings, rules ?? LetterRules.Initial, calendar ?? LegislativeCalendar.Empty);
        if (LastHearing(way.To, hearings, now) is { Bills: [{ Outcome: { } outcome }] } heard)
        {
            var words = $"The {way.To!.Name} heard it on {California.Date(heard.Hearing.Day)}: {outcome.WithCertainty()}.";
            return new(way.To, null, words, []);
        }

        // The extract is a day behind the room, so it may have the bill somewhere else than where it is being heard.
        var today = Coming(hearings, now).Where(row => row.Hearing.Day <= California.Day(now)).ToList();
        if (today.Count == 0 || today.Exists(row => row.Hearing.Committee == way.To?.Code))
            return way;
        var rest = way switch { { To: null } => "", { Due: null } => $" The {way.To.Name} has the bill.", _ => $" {way.Words}" };
        return way with { Words = $"The {CommitteeOf(today[0]).Name} hears it today.{rest}" };
    }

    private static LetterWay ToHolder(
        BillView bill, BillOutlook outlook, DateTimeOffset now, HearingList? hearings, LetterRules rules, LegislativeCalendar calendar)
    {
        if (bill.Facts is { } facts)
            return OfMeasure(bill.Number!.Rules, facts, now);
        if (outlook.Holder == DecidingBody.Governor)
            return BeforeGovernor(GovernorsClock.Of(bill, calendar), now);
        if (outlook.Holder?.IsCommittee() is false)
        {
            var house = outlook.Holder.Code[0] == 'S' ? "Senate" : "Assembly";
            return new(FloorOf(house), null, $"The {house} votes on it next. Write to all its members before they do.", []);
        }

        if ((outlook.Holder ?? outlook.Next) is { } committee)
            return BeforeCommittee(bill, $"{committee.Name} Committee", committee.Code, rules, now, hearings);
        if (outlook.Heard is not null)
            return new(null, null, $"{outlook.Status.Words}. You can write again once the next committee or a floor has it.", []);
        return outlook.Status.State is BillState.AwaitingReferral or BillState.Unknown
            ? new(null, null, "No committee has the bill yet. As soon as one does, you can write to it from here.", [])
            : new(null, null, "The bill is between steps. As soon as a committee or a floor has it, you can write from here.", []);
    }

    /// <summary>To whom a city may write: who has the bill, the houses, the Governor where the bill will come to one, and other committees that are to hear it.</summary>
    public static ImmutableArray<Addressee> All(BillView bill, DateTimeOffset now, HearingList? hearings = null)
    {
        List<Addressee?> all = [Now(bill, now, hearings).To, Now(bill, now).To];
        if (bill.Number!.Rules.LettersGoTo == LetterRecipient.Legislature)
            all.AddRange([FloorOf("Assembly"), FloorOf("Senate"), bill.Number.IsResolution ? null : Governor]);
        var outlook = BillOutlook.Of(bill, hearings?.Rows ?? [], LegislativeCalendar.Empty, now);
        var known = all.OfType<Addressee>().Concat(Coming(hearings, now).Select(CommitteeOf)).DistinctBy(to => (to.Kind, to.Code));
        return [.. known.Where(to => !outlook.IsDoneIn(to.Code))];
    }

    /// <summary>The committees to which open alerts ask for letters. Staff can know of the next one before the history does.</summary>
    public static IEnumerable<Addressee> AskedFor(AlertView? alerts) =>
        from alert in alerts?.Open ?? []
        let letter = alert.Letter
        where letter is { Body: ['C', 'X' or 'S', ..] } && letter.To.StartsWith("the ", StringComparison.Ordinal)
        select new Addressee(AddresseeKind.Committee, letter.Body, letter.To["the ".Length..]);

    private static LetterWay OfMeasure(MeasureRules rules, MeasureFacts facts, DateTimeOffset now)
    {
        if (rules.LettersGoTo == LetterRecipient.Nobody)
            return new(null, null, rules.IsBallotMeasure ? LetterRefusals.OnBallot.Sentence : "Letters open once it is a bill.", []);
        if (facts.Recipient is null)
            return new(null, null, "Letters open once league staff say who gets them.", []);
        var to = Addressee.Named(facts.Recipient);
        if (facts.CommentsDue is not { } due)
            return new(to, null, $"Letters go to {to.Name.TrimEnd('.')}.", []);
        var words = $"{rules.WhatIsDue} to {to.Name} {(due > now ? "are" : "were")} due {California.DateAndTime(due).TrimEnd('.')}.";
        return new(to, due, words, due > now ? [] : ["Send the letter anyway, though it may not become part of the record."]);
    }

    /// <summary>The committee that holds a hearing.</summary>
    public static Addressee CommitteeOf(HearingRow hearing) => new(AddresseeKind.Committee, hearing.Hearing.Committee, $"{hearing.Committee} Committee");

    private static IEnumerable<HearingRow> Coming(HearingList? hearings, DateTimeOffset now) =>
        BillOutlook.Coming(hearings?.Rows ?? [], now);

    /// <summary>The last hearing of the committee that has the bill, unless that was weeks ago.</summary>
    private static HearingRow? LastHearing(Addressee? to, HearingList? hearings, DateTimeOffset now) =>
        (from row in hearings?.Rows ?? []
         where row.Hearing.Committee == to?.Code && !row.Hearing.IsFloor && row.Hearing.Day >= BillNews.OldestOn(California.Day(now))
         where row.Bills is [{ Standing: HearingStatus.Set } or { Outcome: not null }]
         select row).MaxBy(row => row.Hearing.Day);

    private static string Ending(BillView bill, BillState state) => state switch
    {
        BillState.Law => $"{bill.Number} {(bill.End is null ? "was signed by the Governor" : "is now law")}",
        BillState.Dead => $"{bill.Number} {(bill.SessionEnd is null ? "has died" : "died when the session ended")}",
        BillState.SessionEnded => $"The {bill.Number!.SessionName()} session has ended",
        BillState.Renumbered => $"{bill.Number} is now {bill.Successor!.Value.Number!.WithSession()}",
        _ => $"{bill.Number} was {BillStatus.NameOf(state).ToLowerInvariant()}",
    };

    private static Addressee FloorOf(string house) => new(AddresseeKind.Floor, $"{house[0]}FLOOR", house);

    private static LetterWay BeforeCommittee(
        BillView bill, string name, string code, LetterRules rules, DateTimeOffset now, HearingList? hearings)
    {
        var rule = rules.Of(code);
        var (to, today) = (new Addressee(AddresseeKind.Committee, rule.Committee, name), California.Day(now));
        var known = Coming(hearings, now).FirstOrDefault(row => row.Hearing.Committee == rule.Committee);
        // Of a day that the hub knows the history may not have heard the last.
        if ((known?.Hearing.Day ?? HearingsInHistory.Of(bill).FirstOrDefault(told => told.News == HearingNews.Set && told.Date >= today && hearings?.Rows.Any(row => row.Hearing.Day == told.Date) != true)?.Date) is not { } next)
        {
            if (Coming(hearings, now).MinBy(row => (row.LettersDue <= now, row.LettersDue)) is { LettersDue: var first } other)
                return new(to, null, $"The {name} has the bill and has set no hearing. The {other.Committee} Committee hears it on "
                    + $"{California.Date(other.Hearing.Day)}; letters to it {(first > now ? "are" : "were")} due "
                    + $"{(California.DateAndTime(first) + other.DueMark).TrimEnd('.')}.", []);
            var usual = rule + LetterRule.Mark(rules.IsChecked(code, today));
            return new(to, null, $"The {name} has the bill; no hearing is announced. Letters are due {usual.TrimEnd('.')}.", []);
        }
        var due = known?.LettersDue ?? rule.DueFor(next);
        var isChecked = known?.IsDueKnown ?? rules.IsChecked(code, next);
        var (mark, day) = (LetterRule.Mark(isChecked), California.Date(next));
        var when = California.DateAndTime(due) + mark;
        if (due > now)
            return new(to, due, $"The {name} hears it on {day}. Letters are due {when.TrimEnd('.')}.", []) { DueMark = mark };
        ImmutableArray<string> still =
        [
            $"Send the letter anyway: members read it, though the committee’s analysis {(isChecked ? "won’t" : "may not")} list your city.",
            $"Speak at the hearing on {day}, or call the members’ offices before it.",
            "If the bill passes, write to the whole house before it votes.",
        ];
        return new(to, due, $"Letters to the {name} were due {when}; it hears the bill on {day}.", still) { DueMark = mark };
    }

    private static LetterWay BeforeGovernor(GovernorsClock? clock, DateTimeOffset now)
    {
        if (clock is null)
            return new(Governor, null, "The bill is headed to the Governor, who then has 12 days to sign or veto it (30 at the end of the session). Write now.", []);
        var due = California.EndOf(clock.By);
        if (due > now)
            return new(Governor, due, $"The Governor has {clock.Until()} to sign or veto it. Write now.", []);
        if (!clock.IsCertain)
            return new(Governor, null, "The Governor has the bill, and may act on any day. Write now.", []);
        return new(Governor, due, $"The signing period ended on {California.Date(clock.By)}.",
        [
            "The outcome will appear here when the Legislature reports it.",
            "Write to the author about follow-up legislation next session.",
        ]);
    }
}
