using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Dapper;
using Microsoft.Data.Sqlite;

namespace CalCities.Collab.LeagueYears;

/// <summary>
/// Counts a year from the table of events alone, with none of the hub's folds, indexes or queries. It knows the events that the
/// demonstration and the tests record, and no move between cities.
/// </summary>
internal sealed class CountFromLog(List<CountFromLog.Row> log, int year)
{
    private readonly Dictionary<string, string?> homes =
        Of<MemberEvent.Joined>(log).ToDictionary(one => one.Row.Key, one => one.Event.City, StringComparer.Ordinal);

    private readonly HashSet<GroupId> caucuses =
        [.. from one in Of<GroupEvent.Founded>(log) where one.Event.Kind == GroupKind.Caucus select new GroupId(one.Row.Key)];

    public static async Task<CountFromLog> Read(string connectionString, int year)
    {
        await using var database = new SqliteConnection(connectionString);
        var rows = await database.QueryAsync<(string Stream, string Kind, string Body, string Actor, string Time)>(
            "select stream, kind, body, actor, time from events order by position");
        return new(
        [
            .. from row in rows
               let time = DateTimeOffset.Parse(row.Time, System.Globalization.CultureInfo.InvariantCulture)
               select new Row(row.Stream, Kinds.OfTheHub.Read<object>(row.Kind, row.Body), row.Actor, California.Day(time).Year),
        ], year);
    }

    /// <summary>Every city with its seats, meetings, attendance, posts, letters, calls and visits.</summary>
    public IEnumerable<string> Cities()
    {
        var rolls = Rolls().ToList();
        var (letters, reports) = (Letters().ToList(), Reports().ToList());
        var answeredOnly = reports.Where(one => one.Done == AlertAnswer.LetterSent)
            .Where(one => !letters.Exists(sent => sent.Key == $"{IdOf(one.City)}.{one.Bill}"));
        IEnumerable<string?>[] figures =
        [
            Seats(), rolls.Select(seat => seat.City), rolls.Where(seat => seat.Came).Select(seat => seat.City), Posts(),
            letters.Where(sent => sent.On.Year == year).Select(sent => sent.City).Concat(answeredOnly.Select(one => one.City)),
            reports.Where(one => one.Done == AlertAnswer.Called).Select(one => one.City),
            reports.Where(one => one.Done == AlertAnswer.Met).Select(one => one.City),
        ];
        var byCity = Array.ConvertAll(figures, figure => figure.ToLookup(city => city, StringComparer.Ordinal));
        return from one in Of<CityEvent.Registered>(log)
               select $"{one.Event.Name}: {string.Join(' ', byCity.Select(figure => figure[one.Event.Name].Count()))}";
    }

    /// <summary>By the Board's last decision that staff entered, as for the demonstration's ended bills.</summary>
    public (int Wins, int Losses) Results()
    {
        var asked = Of<PositionEvent.DecisionEntered>(log).Where(one => one.Event.By.Group == GroupId.Board)
            .ToLookup(one => one.Row.Key, one => one.Event.Words.Position, StringComparer.Ordinal);
        var ends = from one in Of<BillEvent.HistoryTold>(log)
                   from action in one.Event.Actions
                   where action.Status is "Chaptered" or "Vetoed" or "Died" && action.Date.Year == year
                   select (Bill: one.Row.Key, IsLaw: action.Status == "Chaptered");
        List<bool> won =
        [
            .. from end in ends.Distinct()
               let position = asked[end.Bill].LastOrDefault()
               where position is Position.Support or Position.Oppose
               select end.IsLaw == (position == Position.Support),
        ];
        return (won.Count(isWin => isWin), won.Count(isWin => !isWin));
    }

    private static IEnumerable<(Row Row, T Event)> Of<T>(IEnumerable<Row> rows) =>
        from row in rows where row.Event is T select (row, (T)row.Event);

    private static CityId IdOf(string? city) => CityId.OfName(city ?? "");

    private IEnumerable<string?> Seats()
    {
        Dictionary<(GroupId Group, MemberId Member), Role> held = [];
        foreach (var row in log.Where(row => row.Year <= year))
        {
            if (row.Event is GroupEvent.SeatFilled filled)
                held[(new(row.Key), filled.Member)] = filled.Role;
            if (row.Event is GroupEvent.Appointed appointed)
                held[(new(row.Key), appointed.Member)] = appointed.Role;
            if (row.Event is GroupEvent.SeatVacated vacated)
                held.Remove((new(row.Key), vacated.Member));
        }

        return from seat in held
               where !caucuses.Contains(seat.Key.Group) && seat.Value is Role.Member or Role.Chair or Role.ViceChair or Role.Delegate
               select homes[seat.Key.Member.Value];
    }

    private IEnumerable<(string? City, bool Came)> Rolls() =>
        from meeting in log.GroupBy(row => row.Stream, StringComparer.Ordinal)
        where Of<MeetingEvent.Adjourned>(meeting).Any(one => one.Row.Year == year)
        where !caucuses.Contains(Of<MeetingEvent.Scheduled>(meeting).Single().Event.Group)
        let mistaken = Of<MeetingEvent.Left>(meeting).Where(one => one.Event.WasMistaken).Select(one => one.Event.Seat)
        let came = Of<MeetingEvent.CheckedIn>(meeting).Select(one => one.Event.Seat).Except(mistaken).ToHashSet()
        from seat in Of<MeetingEvent.RollOpened>(meeting).Single().Event.Seats
        select (homes[seat.Holder.Value], came.Contains(seat.Holder));

    private IEnumerable<string?> Posts() =>
        from thread in log.GroupBy(row => row.Stream, StringComparer.Ordinal)
        where !Of<ThreadEvent.Opened>(thread).Any(one => caucuses.Contains(one.Event.Group))
        where !Of<ThreadEvent.Moved>(thread).Any(one => caucuses.Contains(one.Event.Group))
        from post in Of<ThreadEvent.Posted>(thread)
        let id = post.Event.Post
        where post.Row.Year == year && !Of<ThreadEvent.Withdrawn>(thread).Any(one => one.Event.Post == id)
        where Of<ThreadEvent.Hidden>(thread).Count(one => one.Event.Post == id)
            == Of<ThreadEvent.Unhidden>(thread).Count(one => one.Event.Post == id)
        where !Of<ThreadEvent.TextWithheld>(thread).Any(one => one.Event.Post == id)
        select post.Event.By.City;

    private IEnumerable<(string Key, string? City, DateOnly On)> Letters()
    {
        Dictionary<(string Key, int Letter), LetterEvent.Sent> sent = [];
        foreach (var row in log)
        {
            if (row.Event is LetterEvent.Sent marked)
                sent[(row.Key, marked.Letter)] = marked;
            if (row.Event is LetterEvent.Unsent unmarked)
                sent.Remove((row.Key, unmarked.Letter));
        }

        return sent.Select(one => (one.Key.Key, one.Value.By.City, one.Value.On));
    }

    /// <summary>Each member's last answer to each alert, and her calls that she has not taken back.</summary>
    private IEnumerable<(string Bill, string? City, AlertAnswer Done)> Reports()
    {
        Dictionary<(string Bill, int Alert, string Actor, string Legislator), (string? City, AlertAnswer Done, int Year)> standing = [];
        foreach (var row in log)
        {
            if (row.Event is AlertEvent.Answered answer)
                standing[(row.Key, answer.Alert, row.Actor, "")] = (answer.By.City, answer.Done, row.Year);
            if (row.Event is AlertEvent.CallReported call)
                standing[(row.Key, call.Alert, row.Actor, $"{call.Legislator}")] = (call.By.City, AlertAnswer.Called, row.Year);
            if (row.Event is AlertEvent.CallTakenBack back)
                standing.Remove((row.Key, back.Alert, row.Actor, $"{back.Legislator}"));
        }

        return from one in standing where one.Value.Year == year select (one.Key.Bill, one.Value.City, one.Value.Done);
    }

    internal sealed record Row(string Stream, object Event, string Actor, int Year)
    {
        public string Key => Stream[(Stream.IndexOf('/', StringComparison.Ordinal) + 1)..];
    }
}
