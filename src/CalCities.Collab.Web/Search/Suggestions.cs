using CalCities.Collab.Bills;
using CalCities.Collab.Contributions;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Search;

/// <summary>The rows under the search box.</summary>
internal sealed class Suggestions(SearchQueries search, BillQueries bills, GroupQueries groups, IServiceProvider services)
{
    private const int MaxPages = 4, MaxNumbers = 5, MaxRecent = 6, MaxInAll = 10;

    /// <summary>Pages and groups, then bills whose numbers begin so, then titles and names.</summary>
    public async Task<IEnumerable<PageMatch>> For(Profile reader, string typed, CancellationToken cancel)
    {
        var pages = PageMatches.For(reader, await groups.All(), typed).Take(MaxPages);
        var numbered = (await bills.NumberedFrom(typed, MaxNumbers, cancel))
            .Select(bill => new PageMatch($"/bills/{bill.Id}", BillNames.WithSubject(bill.Number, bill.Subject), $"Bill · {bill.Authors}"));
        var hits = await search.Suggest(reader, typed, cancel);
        var byNumber = hits.ToLookup(hit => hit.Field == SearchField.Number, Of);
        return pages.Concat(byNumber[true]).Concat(numbered).Concat(byNumber[false])
            .DistinctBy(match => match.Address, StringComparer.Ordinal).Take(MaxInAll);
    }

    /// <summary>What she opened lately and may still read, then what she can do.</summary>
    /// <param name="recent">Addresses with spaces between them. The browser stores no titles.</param>
    public async Task<IEnumerable<PageMatch>> BeforeTyping(Profile reader, string recent, CancellationToken cancel)
    {
        var opened = recent.Split(' ').Take(MaxRecent).Select(address => (Address: address, Subject: SubjectAt(address)))
            .Where(one => one.Subject is not null).ToList();
        var keys = opened.Select(one => one.Subject!.Value).ToLookup(one => one.Type, one => one.Key, StringComparer.Ordinal);
        List<SubjectName> names = [.. (await groups.All()).Select(group => new SubjectName(SubjectId.Of(group.Group.Stream), group.Name))];
        foreach (var source in Contributors<ISubjectNames>.Create(services))
            names.AddRange(await source.Of(keys, reader, cancel));
        var visited = from one in opened
                      join name in names on one.Subject equals name.Subject
                      select new PageMatch(one.Address, name.Name, "Recent");
        return visited.Concat(HubPlace.For(reader).Where(place => place.Kind == PlaceKind.Action).Select(PageMatches.Of)).Take(MaxInAll);
    }

    private static SubjectId? SubjectAt(string address) => address.Split('/') switch
    {
        ["", "bills", var key] => new($"{SubjectId.Bill}/{key}"),
        ["", "threads", var key] => new($"{SubjectId.Thread}/{key}"),
        ["", "groups", var key] => new($"{SubjectId.Group}/{key}"),
        _ => null,
    };

    private static PageMatch Of(SearchHit hit)
    {
        var (kind, byline) = (SearchWords.One(hit.Kind), SearchWords.Plain(hit.Byline));
        return new(hit.Address, SearchWords.Plain(hit.Title), byline.Length > 0 ? $"{kind} · {byline}" : kind);
    }
}
