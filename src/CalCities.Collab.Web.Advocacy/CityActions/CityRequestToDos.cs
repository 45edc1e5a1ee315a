using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Hearings;
using CalCities.Collab.Letters;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.CityActions;

/// <summary>
/// All that an official is asked to do on bills: staff's alerts, and letters that a committee soon takes no more. One letter is one
/// to-do, however many ask for it.
/// </summary>
public sealed class CityRequestToDos(AlertQueries alerts, HearingQueries hearings, CityActionQueries actions, TimeProvider clock)
    : IToDoSource
{
    /// <summary>Business days before a council must have voted. A letter that is due on Friday is then in Monday's email.</summary>
    private const int DaysToVote = 3;

    /// <summary>More than an official can write in these days.</summary>
    private const int MaxDeadlines = 8;

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var (me, queries, time) = (viewer.Member, alerts, clock);
        var city = viewer.Profile.Home is { } home && LetterRights.MayWriteFor(viewer.Profile, home) ? home : (CityId?)null;
        var asked = await page.List(AlertQueries.TopicOf(me), "asked", cancel => queries.Of(me, time.GetUtcNow(), cancel),
            static (_, own) => own);
        HashSet<(BillId, string?)> letters = [];
        foreach (var row in (asked?.Rows ?? []).Where(row => row.Due > clock.GetUtcNow()))
        {
            if (row.Request.Kind == RequestKind.Letter && !letters.Add((row.Request.Bill, row.Request.Body)))
                continue;
            if (await OfAlert(page, city, row) is { } toDo)
                yield return toDo;
        }

        if (city is null)
            yield break;
        var found = 0;
        foreach (var (hearing, bill) in (await Deadlines(page)).TakeWhile(_ => found < MaxDeadlines))
        {
            if (letters.Contains((bill.Bill, hearing.Hearing.Committee)))
                continue;
            if (await OfDeadline(page, city.Value, hearing, bill) is not { } toDo)
                continue;
            found++;
            yield return toDo;
        }
    }

    private static async Task<(CityLetters Letters, PositionFact? League)> LettersOn(IWatching page, CityId city, BillId bill) => (
        await page.View(CityLettersId.Of(city, bill)) ?? CityLetters.Nothing,
        PositionDecider.GetFact(await page.View(PositionId.Of(bill)) ?? PositionView.Nothing) as PositionFact);

    /// <summary>Null if the city has sent the letter that it asks for, or its own position asks for nothing.</summary>
    private async Task<ToDo?> OfAlert(IWatching page, CityId? writesFor, AlertRow row)
    {
        var (request, bill) = (row.Request, await page.View(row.Request.Bill));
        var what = request.Kind == RequestKind.Call ? "Call your legislator by" : "Action alert, due";
        var recorded = writesFor is { } home ? (await page.View(CityLettersId.Of(home, request.Bill)))?.Own : null;
        var own = recorded?.IfDifferent(request.Words, bill?.Prints ?? []);
        if (own is not null && !PositionFact.Asks(own.Position))
            return null;
        var ask = own is null ? row.Ask.Split('\n')[0] : AlertWords.Difference(own, request.Words);
        var details = $"{what} {California.DateAndTime(row.Due)}: {Notice.Shorten(ask)}";
        var toDo = new ToDo($"alert/{request.Bill}/{row.Alert}", bill is null ? row.Number : BillNames.WithSubject(bill), details,
            request.Kind == RequestKind.Call ? "Call" : "Respond", $"/alerts/{request.Bill}#alert-{row.Alert}")
        {
            Due = row.Due,
            Bill = request.Bill,
            IsForOwnPosition = own is not null,
            Replaces = [AlertNotices.Called],
        };
        if (request is not { Kind: RequestKind.Letter, Body: { } body } || writesFor is not { } city || bill is not { Number: not null })
            return toDo;
        if (await Sent(page, city) is not { } sent || sent.LetterFor(request, city, bill.Prints) is not null)
            return null;
        var (letters, league) = await LettersOn(page, city, request.Bill);
        var fact = (BillFact)BillDecider.GetFact(bill)!;
        if (letters.ValidateAny(fact, league) is not null)
            return toDo;
        var (action, address) = LetterWords.NextStep(letters, request.Bill, body, fact, league);
        return toDo with { Action = action, Address = address, Replaces = [AlertNotices.Called, HearingNotices.LetterDue] };
    }

    /// <summary>The bills with a league position whose letters are due soon, the soonest first.</summary>
    private async Task<IEnumerable<(HearingRow Hearing, HearingBillRow Bill)>> Deadlines(IWatching page)
    {
        var (queries, time, now) = (hearings, clock, clock.GetUtcNow());
        var ahead = await page.List(HearingQueries.TopicOfAll, "ahead", cancel => HearingsThisWeek.Ahead(queries, time, cancel),
            static (_, all) => all);
        return from hearing in ahead?.Rows ?? []
               where !hearing.IsCancelled && !hearing.Hearing.IsFloor && hearing.LettersDue > now
               let voteBy = California.Day(LetterRule.VoteBy(hearing.LettersDue))
               where California.BusinessDaysBefore(voteBy, DaysToVote) <= California.Day(now)
               from bill in hearing.Bills
               where bill is { ForLetters: true, Standing: HearingStatus.Set }
               orderby hearing.LettersDue
               select (hearing, bill);
    }

    /// <summary>Null if the city has nothing to ask, has sent its letter, or the vote is over.</summary>
    private async Task<ToDo?> OfDeadline(IWatching page, CityId city, HearingRow hearing, HearingBillRow listed)
    {
        var (id, queries, committee) = (listed.Bill, hearings, hearing.Hearing.Committee);
        var (letters, league) = await LettersOn(page, city, id);
        if (await page.View(id) is not { } bill || BillDecider.GetFact(bill) is not BillFact fact
            || letters.ValidateAny(fact, league) is not null || letters.Held(league) is not { } held)
            return null;
        var request = CityRequest.ForDeadline(hearing.Hearing, listed, held);
        var heard = await page.List(HearingQueries.TopicOf(id), "rows", cancel => queries.Of(id, cancel), static (_, all) => all);
        if (heard is null || request.WhyOver(fact, held, HearingDecision.In(heard.Rows)) is not null)
            return null;
        if (await Sent(page, city) is not { } sent || sent.Rows.Any(letter => letter.Answers(request, bill.Prints)))
            return null;
        var (action, address) = LetterWords.NextStep(letters, id, committee, fact, league);
        var due = $"{DayOf(hearing.LettersDue)}, {California.Time(hearing.LettersDue)}{hearing.DueMark}";
        return new($"letter/{id}/{hearing.Hearing}", BillNames.WithSubject(bill), $"Letter to {hearing.Committee} due {due}",
            action, address)
        {
            Due = hearing.LettersDue,
            Bill = id,
            IsForOwnPosition = letters.Own is not null,
            Replaces = [HearingNotices.LetterDue],
        };
    }

    private Task<CityActionList?> Sent(IWatching page, CityId city)
    {
        var queries = actions;
        return page.List(CityActionQueries.TopicOf(city), "letters", cancel => queries.LettersOf(city, cancel), CityActionList.For);
    }

    private string DayOf(DateTimeOffset due) => (California.Day(due).DayNumber - California.Day(clock.GetUtcNow()).DayNumber) switch
    {
        0 => "today",
        1 => "tomorrow",
        _ => HearingWords.Day(California.Day(due)),
    };
}
