using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Desks;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Search;
using CalCities.Collab.Spreadsheets;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.JSInterop;

namespace CalCities.Collab.PolicyAreas;

/// <summary>What the review page shows.</summary>
public sealed partial class ReviewPage
{
    private const int PageSize = 50;

    private static readonly (ReviewList List, string Key, string Name)[] Names =
    [
        (ReviewList.ToReview, "", "To review"), (ReviewList.Tracked, "tracked", "Tracked"), (ReviewList.SetAside, "aside", "Set aside"),
        (ReviewList.NoArea, "none", "No area"), (ReviewList.Mine, "mine", "Mine"),
    ];

    private Watch<AreaRulesView>? rules;
    private Watch<BillReview>? review;
    private IndexWatch<Suggestions>? suggested;
    private IndexWatch<ImmutableHashSet<BillId>>? minded;
    private ImmutableArray<GroupRow> areas = [];
    private ImmutableArray<MemberRow> staff = [];
    private ImmutableArray<string>? sessions;
    private (ReviewQueue Queue, GroupId Area, ILookup<ReviewList, ReviewRow> Lists)? sorted;
    private GroupRow? area;
    private ElementReference root;
    private ReviewPreview? preview;
    private MemberId? assignee;

    /// <summary>Null while its files load. The page fetches them itself, so that Undo outlasts a change of area or list.</summary>
    private bool? hasMudBlazor;

    [SupplyParameterFromQuery(Name = "area")] public string? Area { get; set; }
    [SupplyParameterFromQuery(Name = "tab")] public string? Tab { get; set; }
    [SupplyParameterFromQuery(Name = "session")] public string? Session { get; set; }

    [Inject] private PolicyAreaQueries Queries { get; set; } = null!;
    [Inject] private BillQueries Bills { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private MemberQueries Members { get; set; } = null!;
    [Inject] private HearingQueries Hearings { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    /// <summary>Null while it loads, and for anyone but staff.</summary>
    private AreaRulesView? Written => IsForReviewer(rules) ? rules!.View ?? AreaRulesView.Unchanged : null;

    private BillReview? Marks => IsForReviewer(review) ? review!.View ?? BillReview.Empty : null;

    private ReviewList List => Array.Find(Names, one => one.Key == Tab).List;

    private string? Years => sessions?.FirstOrDefault(years => years == Session) ?? sessions?.FirstOrDefault();

    private MemberRow? Assignee => staff.FirstOrDefault(member => member.Member == (assignee ?? Me)) ?? staff.FirstOrDefault();

    private string Empty => (List == ReviewList.ToReview ? "Nothing to review. New bills will come here." : "No bills here.")
        + " To advise on another bill, find it under Bills.";

    private DeskColumn<ReviewRow>[] Columns => field ??=
    [
        new("Bill", row => row.Bill.Id.Number!.ToString())
        {
            Bill = row => row.Bill.Id.Number!,
            SortBy = row => (row.Bill.Id.Number!.Measure, row.Bill.Id.Number.Session, row.Bill.Id.Number.Number),
            Cell = BillCell,
            Width = 320,
        },
        new("Subject", row => row.Bill.Subject) { IsHidden = true },
        new("Why it is here", row => row.Why) { IsHidden = true, FilterBy = row => [row.Why] },
        new("Author", row => row.Bill.Authors) { IsHidden = true, FilterBy = row => [row.Bill.Authors] },
        new("Status", row => row.Bill.Status) { FilterBy = row => [row.Bill.Status], Width = 140 },
        new("Hearing", row => row.Bill.NextHearing is { } day ? California.Date(day) : null)
        {
            SortBy = row => row.Bill.NextHearing ?? DateOnly.MaxValue,
            Export = row => SheetCell.OfDay(row.Bill.NextHearing),
            Width = 112,
        },
        new("Lead", LeadOf) { FilterBy = row => [LeadOf(row)], Width = 96 },
    ];

    private string? Obstacle => this switch
    {
        { rules.State: LiveState.Live, Written: null } => PolicyAreaRefusals.StaffReview.Sentence,
        { sessions: [] } => "There are no bills yet. Import the Legislature’s extract under Administration.",
        { sessions: not null, areas: [] } => "The league has no policy committee yet. Each one is an area.",
        _ => null,
    };

    private string Progress
    {
        get
        {
            if (Lists() is not { } lists)
                return "";
            var done = lists[ReviewList.Tracked].Count() + lists[ReviewList.SetAside].Count();
            var session = new BillNumber(Years!, 0, "AB", 1).SessionName();
            return $"{AreaNames.Short(area!.Name)}, {session}: {done:N0} of {done + lists[ReviewList.ToReview].Count():N0} reviewed.";
        }
    }

    /// <summary>The browser says which bill is current; empty for none.</summary>
    [JSInvokable]
    public Task Show(string bill) => preview?.Show(new BillId(bill).Number?.Id) ?? Task.CompletedTask;

    protected override async Task Follow()
    {
        rules = await Watch(AreaRulesId.League);
        if (Written is not { } written)
            return;
        if (sessions is null)
            (areas, staff, sessions) = (await Groups.Areas(), await Members.Staff(Gone), await Bills.Sessions(Gone));
        var chosen = areas.FirstOrDefault(one => one.Group.Value == Area)
            ?? areas.OrderBy(one => written.Of(one.Group).Lead != Me).FirstOrDefault();
        if (Years is not { } years || chosen is null)
            return;
        var (queries, hearings, today) = (Queries, Hearings, California.Day(Clock.GetUtcNow()));
        var all = areas.ToDictionary(one => one.Group, one => written.Of(one.Group));
        review = await Watch(new BillReviewId(years));
        minded = await WatchIndex(HearingQueries.TopicOfAll, "minded",
            async cancel => (await hearings.TrackedByLeague(cancel)).ToImmutableHashSet(), static (_, bills) => bills);
        suggested = await WatchIndex(SearchQueries.Topic, ReviewToDos.NameOf(years, all.Keys, written, today),
            cancel => queries.Suggest(years, all, today, cancel), static (_, found) => found);
        area = chosen;
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
            await StartScript("./review.js", "review", root);
    }

    /// <summary>A stream has no view before its first event.</summary>
    private static bool IsForReviewer<T>(Watch<T>? watch) where T : class =>
        watch is { Viewer: { } viewer } and ({ View: not null } or { State: LiveState.Live })
        && PolicyAreaRights.MayReview(viewer.Profile);

    private ILookup<ReviewList, ReviewRow>? Lists()
    {
        if (area is null || suggested?.Result is not { } found || Marks is not { } marks || Written is not { } written)
            return null;
        var queue = new ReviewQueue(found, marks, written);
        if (sorted?.Queue != queue || sorted?.Area != area.Group)
            sorted = (queue, area.Group, queue.Of(area.Group, Me));
        return sorted!.Value.Lists;
    }

    private string LeadOf(ReviewRow row) =>
        staff.FirstOrDefault(member => member.Member == Marks?.AssignedTo(row.Bill.Id))?.DisplayName ?? "";

    /// <summary>Without the table's filter, which was for another list.</summary>
    private string Address(GroupId of, ReviewList list) =>
        QueryHelpers.AddQueryString("/admin/review", new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["area"] = of.Value,
            ["tab"] = list == ReviewList.ToReview ? null : Array.Find(Names, one => one.List == list).Key,
            ["session"] = Session,
        });
}
