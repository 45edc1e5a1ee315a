using System.Text.Json;
using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Letters;
using CalCities.Collab.Voting;

namespace CalCities.Collab.CityActions;

/// <summary>What cities did on bills, from their letters and their answers to alerts. Topics: <see cref="CityActionQueries"/>.</summary>
internal sealed class CityActionIndex(IEventStore store, Kinds kinds) : IIndex
{
    private readonly ViewCache views = new(store, kinds);

    public string Name => "city-actions";

    public int Version => 3;

    public IReadOnlyList<string> Tables => ["city_actions"];

    public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
    {
        foreach (var recorded in events)
        {
            if (recorded.Event is LetterEvent letter and (LetterEvent.Sent or LetterEvent.Unsent))
            {
                var letters = await views.After<CityLetters, LetterEvent>(recorded.With(letter), cancel);
                Replace(batch, letters.Id.Bill.Value, $"letters/{letters.Id.City}", CityAction.Of(letters));
                batch.Touch($"city/{letters.Id.City}");
            }
            else if (recorded.Event is LetterEvent call and (LetterEvent.CallRecorded or LetterEvent.CallTakenBack))
            {
                var letters = await views.After<CityLetters, LetterEvent>(recorded.With(call), cancel);
                Replace(batch, letters.Id.Bill.Value, $"calls/{letters.Id.City}", CityAction.OfCalls(letters));
                batch.Touch($"city/{letters.Id.City}");
            }
            else if (recorded is { Event: AlertEvent answer, Actor.Member: { } member } && answer.IsAnswer())
            {
                var id = answer.AlertNumber();
                var alert = (await views.After<AlertView, AlertEvent>(recorded.With(answer), cancel)).Find(id)!;
                List<CityAction> actions = [];
                foreach (var reported in CityAction.Of(alert, member))
                    actions.Add(reported.Given(await OwnPositionAt(reported, cancel)));
                Replace(batch, recorded.Stream.Key, FormattableString.Invariant($"alert/{id}/{member}"), actions);
                if (CityOf(answer) is { } city)
                    batch.Touch($"city/{city}");
            }
        }
    }

    /// <summary>The position that the city had recorded when the action was reported, if it was not the action's.</summary>
    private async Task<MotionWords?> OwnPositionAt(ReportedAction reported, CancellationToken cancel)
    {
        var action = reported.Action;
        var stream = CityLettersId.Of(action.City, action.Bill).Stream;
        var letters = await ViewBefore<CityLetters, LetterEvent>(stream, reported.FirstAt, cancel);
        if (letters.Own is not { } own)
            return null;
        var bill = await ViewBefore<BillView, BillEvent>(action.Bill.Stream, reported.FirstAt, cancel);
        return own.IfDifferent(action.Words, bill.Prints);
    }

    private async Task<TView> ViewBefore<TView, TEvent>(StreamId stream, DateTimeOffset time, CancellationToken cancel)
        where TView : class, IView<TView, TEvent>
        where TEvent : class
    {
        var view = TView.Blank(stream);
        var page = await store.ReadAfter(stream, 0, cancel);
        while (!page.IsEmpty)
        {
            foreach (var stored in page)
            {
                if (stored.Time >= time)
                    return view;
                view = TView.Fold(view, stored.Read<TEvent>(kinds));
            }

            page = await store.ReadAfter(stream, page[^1].Version, cancel);
        }

        return view;
    }

    /// <summary>A call that is taken back names no city. Lists of one city show only its letters.</summary>
    private static CityId? CityOf(AlertEvent happened) => happened switch
    {
        AlertEvent.Answered e => Profile.HomeOf(e.Home, e.By.City),
        AlertEvent.AnswerTakenBack e => Profile.HomeOf(e.Home, e.By.City),
        AlertEvent.CallReported e => Profile.HomeOf(e.Home, e.By.City),
        _ => null,
    };

    private static void Replace(IndexBatch batch, string bill, string source, IEnumerable<CityAction> actions)
    {
        batch.Run("delete from city_actions where bill = @bill and source = @source", new { bill, source });
        foreach (var (number, action) in actions.Index())
        {
            var (city, json) = (action.City.Value, JsonSerializer.Serialize(action, Kinds.Json));
            batch.Run(
                "insert into city_actions (bill, source, number, city, day, action) values (@bill, @source, @number, @city, @day, @json)",
                new { bill, source, number, city, day = action.On.DayNumber, json });
        }

        batch.Touch($"bill/{bill}");
    }
}
