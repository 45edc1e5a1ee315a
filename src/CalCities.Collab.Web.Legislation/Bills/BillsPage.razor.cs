using System.Globalization;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Search;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Bills;

/// <summary>A view of bills as rows; all of its state is its address.</summary>
public sealed partial class BillsPage : LiveComponent
{
    private IndexWatch<FoundBills>? rows;
    private IndexWatch<BillChoices>? choices;
    private IndexWatch<ImmutableHashSet<BillId>>? minded;
    private Watch<BillListView>? list;
    private FoundBills? found;
    private BillSearch? search;

    [Inject] private HearingQueries Hearings { get; set; } = null!;
    [Inject] private GroupQueries Groups { get; set; } = null!;
    [Inject] private BillQueries Queries { get; set; } = null!;

    /// <summary>A parameter from the query also makes Blazor follow every other change of the address.</summary>
    [SupplyParameterFromQuery] internal string? List { get; set; }

    protected override bool FollowsEveryChange => true;

    private BillsView View { get; set; } = BillsView.All;

    private int Pages => ((found?.Total ?? 0) + BillQueries.PageSize - 1) / BillQueries.PageSize;

    protected override async Task Follow()
    {
        var view = View = BillsView.Of(new Uri(Navigation.Uri).Query);
        list = view.List is { } id && id.Stream.IsWellFormed() ? await Watch(id) : null;
        ImmutableArray<BillId> listed = list?.View is { Head.IsDeleted: false } own ? [.. own.Entries.Select(entry => entry.Bill)] : [];
        var asked = search = view.Search(Me, listed);
        // A list follows one topic. The lists that a hearing's result changes have the results in their names, so they are read anew.
        var results = await WatchIndex(HearingQueries.TopicOfAll, "results", Queries.ResultsFingerprint, (_, all) => all);
        choices = await WatchIndex(BillQueries.Topic, $"choices {results.Result}", async cancel => new BillChoices(
            await Queries.CommitteesWithBills(cancel), await Queries.States(cancel), await Queries.Sessions(cancel), await Groups.Areas()),
            (_, all) => all);
        var name = $"{view.Query} {asked.FollowedBy} {string.Join(' ', listed)} {(asked.DependsOnResults ? results.Result : "")}";
        rows = await WatchIndex(TopicOf(view), name, cancel => view.Find(Queries, asked, cancel), (_, page) => page);
        var isCurrent = view.List is null && view["session"] == "" && rows.Result is { IsOfOtherSessions: false };
        var years = isCurrent ? choices.Result?.Sessions.FirstOrDefault() : asked.Session;
        minded = await WatchIndex(HearingQueries.TopicOfAll, $"minded {years}",
            async cancel => (await Hearings.TrackedByLeague(years ?? "", cancel)).ToImmutableHashSet(), (_, all) => all);
    }

    /// <summary>Search's index follows the list of bills, and also hears of positions. That of hearings knows who follows what.</summary>
    private static string TopicOf(BillsView view)
    {
        if (view["q"] == "" && view["area"] != "")
            return PolicyAreaQueries.Topic;
        if (view["q"] + view["position"] + view["priority"] != "")
            return SearchQueries.Topic;
        return view["followed"] == "" ? BillQueries.Topic : HearingQueries.TopicOfAll;
    }

    private string Summary(BillChoices offered)
    {
        if (found is null)
            return "";
        var count = found.Total == 0 ? "No bills" : Plural.Of(found.Total, "bill");
        var chosen = offered.Areas.FirstOrDefault(one => one.Group.Value == View["area"]);
        var area = chosen is null ? "" : $" in {AreaNames.Short(chosen.Name)}";
        var page = View.Page() is > 1 and var number && number <= Pages
            ? FormattableString.Invariant($", page {number:N0} of {Pages:N0}")
            : "";
        var whose = View.List is not null && found.Total > 0 ? ". The positions shown are the league’s." : "";
        return count + area + page + whose;
    }

    private string WhyEmpty()
    {
        if (View.List is not null && list?.View is not { Head.IsDeleted: false })
            return BillListRefusals.NoSuchList.Sentence;
        if (View.IsWholeList)
            return "This list has no bills yet. Press “Add or edit bills”.";
        if (View.Unsorted == BillsView.Following)
            return "You follow no bills yet. Open a bill and press “Follow”. To add many at once, press “More”, then “New list”.";
        if (View.Unsorted == BillsView.All)
            return "No bills yet. League staff import them from the Legislature.";
        return View.Unsorted.With("q", null) == BillsView.All
            ? "No bills found. Try other words, or a number such as AB 831."
            : "No bills found. Remove a filter, or try a number such as AB 831.";
    }

    /// <summary>Another page of the same bills, read from its top.</summary>
    private string AddressOf(int page) => $"{View.With("page", page.ToString(CultureInfo.InvariantCulture)).Address}#results";
}
