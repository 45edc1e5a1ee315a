using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Search;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.PolicyAreas;

/// <summary>The bills that wait for review in the areas that a lobbyist leads.</summary>
public sealed class ReviewToDos(PolicyAreaQueries queries, BillQueries bills, GroupQueries groups, TimeProvider clock) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (!PolicyAreaRights.MayReview(viewer.Profile) || await page.View(AreaRulesId.League) is not { } rules)
            yield break;
        if (rules.Written.Values.All(area => area.Rules.Lead != viewer.Member) || await bills.Sessions() is not [var years, ..])
            yield break;
        var (areas, today, of) = (await groups.Areas(), California.Day(clock.GetUtcNow()), queries);
        var own = areas.Where(area => rules.Of(area.Group).Lead == viewer.Member).ToList();
        var chosen = own.ToDictionary(area => area.Group, area => rules.Of(area.Group));
        var suggested = await page.List(SearchQueries.Topic, NameOf(years, chosen.Keys, rules, today),
            cancel => of.Suggest(years, chosen, today, cancel), static (_, all) => all);
        if (suggested is null)
            yield break;
        var review = await page.View(new BillReviewId(years)) ?? BillReview.Empty;
        foreach (var area in own)
        {
            var waiting = new ReviewQueue(suggested, review, rules).Of(area.Group, viewer.Member)[ReviewList.ToReview].Count();
            if (waiting > 0)
            {
                yield return new($"review/{area.Group}/{today.DayNumber}", $"{AreaNames.Short(area.Name)}: review bills",
                    $"{Plural.Of(waiting, "bill")} to track or set aside", "Review", $"/admin/review?area={area.Group}");
            }
        }
    }

    /// <summary>Names all that suggestions rest on, beside the bills.</summary>
    public static string NameOf(string years, IEnumerable<GroupId> areas, AreaRulesView rules, DateOnly today) =>
        $"suggestions {years} {today.DayNumber} {string.Join(' ', areas.Select(area => $"{area}/{rules.RevisionOf(area)}"))}";
}
