using CalCities.Collab.Alerts;
using CalCities.Collab.Hearings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.CityActions;

/// <summary>What people did on one bill in one day, kept without any of the hub's rules.</summary>
internal sealed class AdvocacyModel
{
    public const string Committee = SomeCommittee.Code, Floor = "AFLOOR";

    public Position Position { get; private set; } = Position.Support;

    /// <summary>What staff have confirmed of the committee's hearing.</summary>
    public MomentKind? Result { get; private set; }

    public List<ModelAlert> Alerts { get; } = [];

    public List<ModelLetter> Letters { get; } = [];

    public List<ModelCall> Calls { get; } = [];

    /// <summary>The positions that cities have recorded as their own.</summary>
    public Dictionary<string, Position> Own { get; } = new(StringComparer.Ordinal);

    public bool IsStopped => Result is MomentKind.Failed or MomentKind.Held;

    public IEnumerable<ModelAlert> Open => Alerts.Where(alert => !alert.HasEnded && !alert.IsDecided);

    public static string CityOf(MemberId member) => member.Value.Split('-')[0];

    public Position PositionOf(MemberId member) => Own.GetValueOrDefault(CityOf(member), Position);

    public bool Disagrees(MemberId member) => PositionOf(member) != Position;

    public bool HasCalled(ModelAlert alert, MemberId member) => Calls.Exists(call => call.Member == member && call.Alert == alert);

    public bool IsAhead(string body) => !IsStopped && (body == Floor || Result is null or MomentKind.OnSuspense);

    public void Confirm(MomentKind result)
    {
        Result = result;
        foreach (var alert in Open.Where(alert => IsStopped || alert.Body != Floor).ToList())
            alert.IsDecided = true;
    }

    public void TakeResultBack()
    {
        Result = null;
        foreach (var alert in Alerts.Where(alert => alert.IsDecided))
            (alert.IsDecided, alert.HasEnded) = (false, alert.Position != Position);
    }

    public void Take(Position position)
    {
        Position = position;
        foreach (var alert in Open.ToList())
            alert.HasEnded = true;
    }

    public bool HasAnswered(ModelAlert alert, MemberId member) => HasCalled(alert, member) || HasLetterFor(alert, member)
        || Letters.Exists(letter => (letter.By, letter.Number, letter.IsInHub) == (member, alert.Id, false));

    /// <summary>Two alerts for one letter are one to-do.</summary>
    public int ToDosOf(MemberId member) => Open.Where(alert => !HasAnswered(alert, member))
        .DistinctBy(alert => alert.Kind == RequestKind.Letter ? alert.Body : (object)alert).Count();

    public string[] Wrote() => Sorted(Letters.Where(letter => letter.Position == Position).Select(letter => letter.City));

    public string[] CalledAbout(string body) =>
        Sorted(Calls.Where(call => call.Alert.Body == body && call.Position == Position).Select(call => CityOf(call.Member)));

    /// <summary>The cities that wrote or called for a position of their own that is not the league's.</summary>
    public string[] ActedAgainst() => Sorted(
    [
        .. from letter in Letters where letter.IsOwn && letter.Position != Position select letter.City,
        .. from call in Calls where call.Position != call.Alert.Position && call.Position != Position select CityOf(call.Member),
    ]);

    /// <summary>A letter to nobody in particular is taken for the city's other letter, if it has one.</summary>
    private bool HasLetterFor(ModelAlert alert, MemberId member)
    {
        var byPosition = Letters.Where(letter => letter.City == CityOf(member)).GroupBy(letter => letter.Position);
        return alert.Kind == RequestKind.Letter && byPosition.Any(alike =>
            alike.Any(letter => Fits(letter) && (letter.Body == alert.Body || alike.All(other => other.Body is null))));

        bool Fits(ModelLetter letter) => letter.IsOwn || letter.Position == alert.Position;
    }

    private static string[] Sorted(IEnumerable<string> cities) =>
        [.. cities.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
}

internal sealed class ModelAlert(int id, RequestKind kind, string? body, Position position)
{
    public int Id => id;

    public RequestKind Kind => kind;

    public string? Body => body;

    public Position Position => position;

    public bool HasEnded { get; set; }

    public bool IsDecided { get; set; }
}

/// <param name="Number">Its number if it was written in the hub, and otherwise that of the alert that was told of it.</param>
internal sealed record ModelLetter(MemberId By, string? Body, Position Position, int Number, bool IsInHub)
{
    public string City => AdvocacyModel.CityOf(By);

    public bool IsOwn { get; init; }
}

/// <param name="Position">What the caller spoke for.</param>
internal sealed record ModelCall(MemberId Member, ModelAlert Alert, Position Position);
