using CalCities.Collab.Alerts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Positions;

namespace CalCities.Collab.CityActions;

/// <summary>What cities did on one bill, or what one city did, the latest first.</summary>
public sealed record CityActionList(ImmutableArray<CityAction> Rows)
{
    public static CityActionList Empty { get; } = new([]);

    /// <summary>The actions that correct a response, also those that Rows leaves out as repeats.</summary>
    public ImmutableArray<CityAction> Corrections { get; init; } = [];

    /// <summary>Letters are open to every member. Calls are not, since they would tell whom the league thinks undecided.</summary>
    public static CityActionList For(Viewer viewer, CityActionList all) => AlertRights.MayCall(viewer.Profile)
        ? all
        : new(all.Rows.RemoveAll(action => action.Kind != CityActionKind.Letter));

    public IEnumerable<CityAction> Letters() => Rows.Where(action => action.Kind == CityActionKind.Letter);

    /// <summary>The cities whose letter counts for the league's position.</summary>
    public IReadOnlySet<CityId> Wrote(PositionFact? league, ImmutableArray<BillPrint> prints) =>
        Letters().Where(letter => letter.Holds(league, prints)).Select(letter => letter.City).ToHashSet();

    /// <summary>The calls and meetings that count for the league's position.</summary>
    public IEnumerable<CityAction> Contacts(PositionFact? league, ImmutableArray<BillPrint> prints) =>
        Rows.Where(action => action.Kind != CityActionKind.Letter && action.Holds(league, prints));

    /// <summary>The cities that last acted for another position than the league's, each with that action.</summary>
    public IReadOnlyDictionary<CityId, CityAction> Disagreeing(PositionFact? league, ImmutableArray<BillPrint> prints)
    {
        var forLeague = Rows.Where(action => action.Holds(league, prints)).ToLookup(action => action.City, action => action.On);
        return Rows.Where(action => action.Disagrees(league, prints) && forLeague[action.City].All(day => day <= action.On))
            .DistinctBy(action => action.City).ToDictionary(action => action.City);
    }

    /// <summary>Whether this body has the city's letter for the position that the city holds.</summary>
    public bool HasSent(CityId city, string body, PositionFact? held, ImmutableArray<BillPrint> prints) =>
        Letters().Any(letter => letter.City == city && letter.Body == body && letter.Holds(held, prints));

    /// <summary>The letter after which a city is no longer asked. It may speak for the city's own position.</summary>
    public CityAction? LetterFor(CityRequest request, CityId? city, ImmutableArray<BillPrint> prints) =>
        Rows.FirstOrDefault(one => one.City == city && Ends(one, request, prints));

    /// <summary>The alert as staff count it: a city's letter answers it for each of its officials who did nothing else.</summary>
    public Alert WithLetters(Alert alert, Func<MemberId, CityId?> cityOf, ImmutableArray<BillPrint> prints)
    {
        var letters = Rows.Where(action => Ends(action, alert.Request, prints)).OrderBy(action => !action.Answers(alert.Request, prints))
            .ToLookup(action => (CityId?)action.City);
        var answers =
            from asked in alert.Members
            where alert.AnswerOf(asked.Member) is null or AlertAnswer.Cannot
            from letter in letters[cityOf(asked.Member)].Take(1)
            let own = letter.Answers(alert.Request, prints) ? null : letter.Words
            select KeyValuePair.Create(asked.Member.Value, new AlertResponse(AlertAnswer.LetterSent, letter.City, alert.At) { Own = own });
        return alert with { Answers = Corrected(alert).Answers.SetItems(answers) };
    }

    /// <summary>The alert with the responses that were stored without their city's position set right.</summary>
    public Alert Corrected(Alert alert)
    {
        var answers =
            from answer in alert.Answers
            from action in Corrections
            where answer.Value.Done != AlertAnswer.Cannot && action.City == answer.Value.City && action.Corrects == answer.Value.At
            let own = action.IsOwn ? action.Words : null
            select KeyValuePair.Create(answer.Key, answer.Value with { Own = own, IsUnclear = action.IsUnclear });
        return alert with { Answers = alert.Answers.SetItems(answers) };
    }

    private static bool Ends(CityAction letter, CityRequest request, ImmutableArray<BillPrint> prints) =>
        letter.Answers(letter.IsOwn ? request with { Words = letter.Words } : request, prints);
}
