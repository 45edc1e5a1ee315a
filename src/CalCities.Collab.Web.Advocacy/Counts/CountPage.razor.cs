using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.CityActions;
using CalCities.Collab.Hearings;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Positions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Counts;

/// <summary>Staff's count of a bill in a committee or on a floor, live.</summary>
public sealed partial class CountPage : LiveComponent
{
    private readonly Sending sending = new();
    private readonly Dictionary<string, int> order = new(StringComparer.Ordinal);
    private ImmutableDictionary<LegislatorId, VotingRecord> records = [];
    private Dictionary<string, ImmutableArray<AcquaintanceEvent.Noted>> known = new(StringComparer.Ordinal);
    private ImmutableArray<CityRow> cities = [];
    private Watch<BillView>? bill;
    private Watch<CountView>? leans;
    private Watch<LegislatureView>? legislature;
    private Watch<PositionView>? position;
    private Watch<AlertView>? alerts;
    private IndexWatch<CityActionList>? record;
    private IndexWatch<HearingList>? hearings;
    private IndexWatch<ImmutableDictionary<MemberId, MemberRow>>? people;
    private Venue? venue;
    private bool looked, wasWaiting;

    [Parameter, EditorRequired] public required string Id { get; set; }

    [SupplyParameterFromQuery(Name = "at")] private string? At { get; set; }
    [SupplyParameterFromQuery(Name = "after")] private string? After { get; set; }

    [Inject] private CityActionQueries Actions { get; set; } = null!;
    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private MemberQueries Members { get; set; } = null!;
    [Inject] private CityQueries Cities { get; set; } = null!;
    [Inject] private VotingRecords Records { get; set; } = null!;
    [Inject] private LiveTopics Views { get; set; } = null!;

    private bool MaySee => bill?.Viewer is { } viewer && CountRights.MaySee(viewer.Profile);

    private Legislature Legislature => (legislature?.View ?? LegislatureView.Empty).Lookup();

    private ImmutableDictionary<MemberId, MemberRow> People => people?.Result ?? [];

    private ImmutableArray<HearingRow> HearingsOfBill => hearings?.Result?.Rows ?? [];

    private PositionFact? League => PositionDecider.GetFact(position?.View ?? PositionView.Nothing) as PositionFact;

    private DateOnly Today => California.Day(Clock.GetUtcNow());

    /// <summary>The address names the vote to look past, so that the next one still shows when it comes.</summary>
    private bool IsAgain => After is not null && After == CountWords.KeyOf(venue?.VoteOn(bill!.View!));

    private List<Venue> Venues => [.. Venue.AllOf(bill!.View!, HearingsOfBill, Clock.GetUtcNow(), Leans)];

    private CountView Leans => leans?.View ?? CountView.Empty;

    private BillRoute? Route => BillRoute.Of(bill!.View!, HearingsOfBill, Clock.GetUtcNow(), Leans);

    /// <summary>The floor's count would look like the next one, so it opens only if the address asks for it.</summary>
    private bool IsWaiting => wasWaiting && Route is { NeedsChoice: true };

    /// <summary>A page that was waiting shows whatever a colleague chooses.</summary>
    private Venue? Counted => wasWaiting ? Venues[0] : venue;

    protected override async Task Follow()
    {
        var id = new BillId(Id);
        bill = id.Number is { Kind: null } ? await Watch(id) : null;
        venue = null;
        wasWaiting = false;
        if (MaySee && bill!.View is not null)
            await FollowCount(id);
        looked = true;
    }

    private async Task FollowCount(BillId id)
    {
        leans = await Watch(CountId.Of(id));
        legislature = await Watch(LegislatureId.California);
        position = await Watch(PositionId.Of(id));
        alerts = await Watch(AlertId.Of(id));
        record = await WatchIndex(CityActionQueries.TopicOf(id), "all", cancel => Actions.On(id, cancel), CityActionList.For);
        hearings = await WatchIndex(HearingQueries.TopicOf(id), "rows", cancel => Hearings.Of(id, cancel), static (_, all) => all);
        people = await WatchIndex(MemberQueries.TopicOfAll, "everyone", Members.Everyone, static (_, all) => all);
        cities = await Cities.All(Gone);
        records = await Records.Of(id.Number!.Years, Legislature, Gone);
        // It stays when the bill moves on, so that whoever is watching sees the result.
        var heard = (await Hearings.Of(id, Gone)).Rows;
        var venues = Venue.AllOf(bill!.View!, heard, Clock.GetUtcNow(), Leans).ToList();
        wasWaiting = At is null && BillRoute.Of(bill.View!, heard, Clock.GetUtcNow(), Leans) is { NeedsChoice: true };
        venue = venues.Find(one => one.Location == At) ?? venues[0];
        order.Clear();
        var members = Count()!.Rows.Select(row => row.Person).OfType<Legislator>().ToList();
        var notes = await Task.WhenAll(members.Select(person =>
            Views.Read(AcquaintancesId.Of(person.Id), bill!.Viewer, Gone)));
        known = members.Zip(notes).ToDictionary(one => one.First.Id.Value, one => one.Second.View?.Notes ?? [], StringComparer.Ordinal);
    }

    private VoteCount? Count()
    {
        if (venue is null || bill?.View is not { } view)
            return null;
        var count = VoteCount.Of(view, Counted!, Legislature, Leans, IsAgain);
        var outreach = new Outreach(record?.Result ?? CityActionList.Empty, alerts?.View?.Alerts ?? [], People, League);
        return outreach.AddTo(count, view, Legislature, cities, Clock.GetUtcNow());
    }

    /// <summary>The undecided first, as of the page's opening: a row must not move away when its lean is set.</summary>
    private IEnumerable<CountRow> InOrder(VoteCount count)
    {
        var byDoubt = count.Rows.OrderBy(row => row.Lean switch { Lean.Unknown => 0, Lean.LeaningYes or Lean.LeaningNo => 1, _ => 2 });
        foreach (var row in byDoubt.ThenBy(row => row.Person?.Latest.District.Number))
            order.TryAdd(row.Key, order.Count);
        return count.Rows.OrderBy(row => order[row.Key]);
    }

    /// <summary>Why cities can't be asked to call about this vote; null if they can.</summary>
    private string? Obstacle(BillView view) => AlertDecider.Validate(BillDecider.GetFact(view) as BillFact, League)?.Sentence
        ?? (IsAgain ? null : CountWords.WhyClosed(Counted!, view, HearingsOfBill, Clock.GetUtcNow()));

    private HearingRow? NextHearing(VoteCount count) =>
        Venue.Coming(new(Id), HearingsOfBill, Today).FirstOrDefault(row => row.Hearing.Committee == count.Venue.Location);

    private DateOnly? VoteDay(VoteCount count) => count.Result?.Date ?? NextHearing(count)?.Hearing.Day;

    private VotingRecord RecordOf(CountRow row) =>
        row.Person is { } one ? records.GetValueOrDefault(one.Id, VotingRecord.None) : VotingRecord.None;

    private void OpenNext() => Navigation.NavigateTo(Route is { NeedsChoice: true } ? $"/bills/{Id}/count" : AddressOf(Venues[0]));

    private string AddressOf(Venue other) => $"/bills/{Id}/count?at={other.Location}";

    private string ExportOf(VoteCount count) =>
        $"/bills/{Id}/count.csv?at={count.Venue.Location}{(IsAgain ? $"&after={After}" : "")}";

    private Task<bool> SetLean(CountCommand.SetLean set) => sending.Send<CountCommand>(set, Send, "");

    private Task<Outcome> Send(CommandId id, CountCommand command) => Execute(CountId.Of(new(Id)), id, command);

    private static List<(string, string, string, string)> LeanSeats(VoteCount count) =>
    [
        .. from row in count.Rows
           orderby Array.IndexOf(CountWords.Leans, row.Lean)
           select (row.Name, CountWords.Sign(row.Lean), CountWords.Of(row.Lean), row.Lean.ToString().ToLowerInvariant()),
    ];

    private static List<(string, string, string, string)> VoteSeats(VoteCount count) =>
    [
        .. from row in count.Rows
           where row.Voted is not null
           let ballot = row.Voted!.Value
           orderby ballot != Ballot.Aye, ballot == Ballot.No
           select (row.Name, CountWords.Sign(ballot), CountWords.Of(ballot), ballot.ToString().ToLowerInvariant()),
    ];
}
