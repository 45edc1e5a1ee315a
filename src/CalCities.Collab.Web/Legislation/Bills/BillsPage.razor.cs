using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Positions;
using CalCities.Collab.Search;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Bills;

/// <summary>Search and list of bills; all of its state is its address.</summary>
public sealed partial class BillsPage : LiveComponent
{
    private const string AnyPosition = "any", Opposed = "opposed", Supported = "supported", AllSessions = "all";

    private static readonly (string Value, string Says)[] Sides =
        [("", "All"), (Opposed, "Opposed"), (Supported, "Supported"), (nameof(Position.Watch), "Watched")];

    private static readonly (string Says, View View)[] Views =
    [
        ("All", new("", "", "")), ("Following", new("1", "", "")), ("Positions", new("", AnyPosition, "")),
        ("Hot", new("", "", nameof(Tier.Hot))),
    ];

    private static readonly (string Value, string Says)[] Houses =
    [
        ("Assembly", "In the Assembly"), ("Senate", "In the Senate"), ("Governor", "With the Governor"), ("Secretary of State", "Chaptered or filed"),
    ];

    private static readonly (string Value, string Says, BillOrder Order)[] SortOrders =
    [
        ("", "Best match", BillOrder.Best), ("latest", "Latest action", BillOrder.Latest), ("number", "Number", BillOrder.Number),
        ("subject", "Subject", BillOrder.Subject), ("author", "Author", BillOrder.Author),
    ];

    private IndexWatch<FoundBills>? rows;
    private IndexWatch<Choices>? choices;
    private IndexWatch<ImmutableHashSet<BillId>>? minded;
    private FoundBills? found;
    private string? text;
    private bool isChoosing;

    [SupplyParameterFromQuery(Name = "q")] public string? Q { get; set; }
    [SupplyParameterFromQuery(Name = "session")] public string? Session { get; set; }
    [SupplyParameterFromQuery(Name = "area")] public string? Area { get; set; }
    [SupplyParameterFromQuery(Name = "house")] public string? House { get; set; }
    [SupplyParameterFromQuery(Name = "committee")] public string? CommitteeCode { get; set; }
    [SupplyParameterFromQuery(Name = "status")] public string? Status { get; set; }
    [SupplyParameterFromQuery(Name = "followed")] public string? Followed { get; set; }
    [SupplyParameterFromQuery(Name = "position")] public string? PositionName { get; set; }
    [SupplyParameterFromQuery(Name = "priority")] public string? Priority { get; set; }
    [SupplyParameterFromQuery(Name = "exact")] public string? Exact { get; set; }
    [SupplyParameterFromQuery(Name = "sort")] public string? Sort { get; set; }
    [SupplyParameterFromQuery(Name = "page")] public string? Page { get; set; }

    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private BillQueries Queries { get; set; } = null!;

    /// <summary>Without a text, the best match is the latest action.</summary>
    private IEnumerable<(string Value, string Says)> Orders => SortOrders.Skip(HasText ? 0 : 1).Select(o => (o.Value, o.Says));

    private bool HasText => !string.IsNullOrWhiteSpace(Q);
    private ImmutableArray<string> Sessions => choices?.Result?.Sessions ?? [];

    private IEnumerable<(string, string, bool)> SideTabs =>
        Sides.Select(side => (side.Says, $"{Address("position", side.Value)}#results", side.Value == (PositionName ?? "")));

    private View Shown => new(string.IsNullOrEmpty(Followed) ? "" : "1", PositionName ?? "", Priority ?? "");

    /// <summary>The view that the address has. Whatever else it has counts as a filter.</summary>
    private View Current => Array.Exists(Views, one => one.View == Shown) && Area is null ? Shown : new(Shown.Followed, "", "");

    private IEnumerable<(string, string, bool)> ViewTabs => Views.Select(one => (one.Says,
        Address(("followed", one.View.Followed), ("position", one.View.Position), ("priority", one.View.Priority)), one.View == Current));

    /// <summary>An old link may ask by one of the Legislature's own statuses.</summary>
    private IEnumerable<string> Statuses => (choices?.Result?.States ?? []).Select(BillStatus.NameOf).Append(Status ?? "")
        .Where(name => name.Length > 0).Distinct(StringComparer.Ordinal);

    /// <summary>In an area, its tabs show the position.</summary>
    private int Filters => new[] { Session, House, CommitteeCode, Status }
        .Concat(Shown == Current ? [] : [Area is null ? PositionName : null, Priority]).Count(x => x is { Length: > 0 });

    private int PageNow => int.TryParse(Page, NumberStyles.None, CultureInfo.InvariantCulture, out var page) ? Math.Clamp(page, 1, 1_000_000) : 1;
    private int Pages => ((found?.Total ?? 0) + BillQueries.PageSize - 1) / BillQueries.PageSize;
    private int Chosen => Filters + (string.IsNullOrEmpty(Sort) ? 0 : 1);
    private bool IsNarrowed => HasText || Filters > 0 || Current != Views[0].View || Area is not null;

    private string Summary => found switch
    {
        null => "",
        { Total: 0 } => "No bills",
        { Total: 1 } => "1 bill",
        { Total: var total } => string.Create(CultureInfo.InvariantCulture, $"{total:N0} bills{(PageNow > 1 && PageNow <= Pages ? $", page {PageNow:N0} of {Pages:N0}" : "")}"),
    };

    protected override async Task Follow()
    {
        // Another search starts from the box as it stands in the address.
        text = Q;
        // What one has chosen stays in sight; that it is taken away again is no reason to close.
        isChoosing |= Chosen > 0;
        var order = SortOrders.FirstOrDefault(o => o.Value == (Sort ?? "")).Order;
        var search = new BillSearch(Q, House, CommitteeCode, Status, order, PageNow)
        {
            FollowedBy = string.IsNullOrEmpty(Followed) ? null : Me,
            Position = Named<Position>(PositionName),
            HasPosition = PositionName == AnyPosition,
            Tier = (int?)Named<Tier>(Priority),
            IsExact = !string.IsNullOrEmpty(Exact),
            Supports = PositionName switch { Opposed => false, Supported => true, _ => null },
            Area = string.IsNullOrEmpty(Area) ? null : new GroupId(Area),
            Session = Session is "" or AllSessions ? null : Session,
        };
        choices = await WatchIndex(BillQueries.Topic, "choices", async cancel => new Choices(
            await Queries.CommitteesWithBills(cancel), await Queries.States(cancel), await Queries.Sessions(cancel), await Groups.Areas()),
            (_, all) => all);
        // Search's index follows the list of bills, and also hears of positions.
        var topic = HasText || !string.IsNullOrEmpty(PositionName + Priority) ? SearchQueries.Topic : BillQueries.Topic;
        var isCurrent = string.IsNullOrEmpty(Session);
        rows = await WatchIndex(search.Area is null || HasText ? topic : PolicyAreaQueries.Topic, $"{isCurrent} {search}",
            cancel => isCurrent ? Queries.FindInCurrentSession(search, cancel) : Queries.Find(search, cancel), (_, page) => page);
        var years = isCurrent && rows.Result is { IsOfOtherSessions: false } ? choices.Result?.Sessions.FirstOrDefault() : search.Session;
        minded = await WatchIndex(HearingQueries.TopicOfAll, $"minded {years}",
            async cancel => (await Hearings.TrackedByLeague(years ?? "", cancel)).ToImmutableHashSet(), (_, all) => all);
    }

    private static string NameOf(string years) => new BillNumber(years, 0, "AB", 1).SessionName();

    private static T? Named<T>(string? name) where T : struct, Enum =>
        Enum.GetValues<T>().Where(value => value.ToString() == name).Select(value => (T?)value).FirstOrDefault();

    private void Search() => Navigation.NavigateTo(Address("q", text));

    private void Go(string name, ChangeEventArgs change) => Navigation.NavigateTo(Address(name, change.Value as string));

    /// <summary>Another page of the same bills, read from its top.</summary>
    private string AddressOf(int page) => $"{Address("page", page)}#results";

    /// <summary>This page with one thing otherwise; another search or filter begins at its first page. Blank names are left out.</summary>
    private string Address(string name, object? value) => Address((name, value));

    private string Address(params (string Name, object? Value)[] changes)
    {
        var state = new Dictionary<string, object?>(StringComparer.Ordinal)
        {
            ["q"] = text,
            ["session"] = Session,
            ["area"] = Area,
            ["house"] = House,
            ["committee"] = CommitteeCode,
            ["status"] = Status,
            ["followed"] = Followed,
            ["position"] = PositionName,
            ["priority"] = Priority,
            ["exact"] = text == Q ? Exact : null,
            ["sort"] = Sort,
            ["page"] = null,
        };
        foreach (var (name, value) in changes)
            state[name] = value;
        var query = state.Where(s => !string.IsNullOrWhiteSpace(s.Value?.ToString())).Select(s => $"{s.Key}={Uri.EscapeDataString(string.Create(CultureInfo.InvariantCulture, $"{s.Value}"))}");
        return string.Join('&', query) is { Length: > 0 } narrowed ? $"/bills?{narrowed}" : "/bills";
    }

    private sealed record View(string Followed, string Position, string Priority);

    /// <summary>What the filters offer: where bills are now.</summary>
    internal sealed record Choices(
        ImmutableArray<Committee> Committees, ImmutableArray<BillState> States, ImmutableArray<string> Sessions,
        ImmutableArray<GroupRow> Areas);
}
