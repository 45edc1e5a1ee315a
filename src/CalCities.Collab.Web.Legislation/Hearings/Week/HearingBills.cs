using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.PolicyAreas;

namespace CalCities.Collab.Hearings.Week;

/// <summary>Chooses the bills of the week's page, its files, its email and the suspense sheet.</summary>
public sealed class HearingBills(HearingQueries hearings, BillListQueries lists, PolicyAreaQueries areas, LiveTopics topics)
{
    public async Task<ImmutableHashSet<BillId>> In(HearingScope scope, Viewer viewer, CancellationToken cancel)
    {
        if (scope.Area is { } area)
            return [.. await hearings.OfArea(area, cancel)];
        if (scope == HearingScope.League)
            return [.. await hearings.WithPosition(cancel)];
        return [.. await Followed(viewer, cancel), .. (await lists.Of(viewer, cancel)).SelectMany(list => list.Bills)];
    }

    /// <summary>The bills that a staff member answers for: those they lead, follow, or own on a list.</summary>
    public async Task<ImmutableHashSet<BillId>> OwnOf(Viewer staff, CancellationToken cancel)
    {
        var own = (await Followed(staff, cancel)).ToList();
        own.AddRange((await areas.OfSession("", cancel)).Where(bill => bill.Value.Lead == staff.Member).Select(bill => bill.Key));
        foreach (var row in await lists.Of(staff, cancel))
        {
            var entries = (await topics.Read(row.Head.Id, staff, cancel)).View?.Entries ?? [];
            own.AddRange(entries.Where(entry => entry.Owner == staff.Member).Select(entry => entry.Bill));
        }

        return [.. own];
    }

    private async Task<IEnumerable<BillId>> Followed(Viewer viewer, CancellationToken cancel) =>
        from value in (await topics.Read(FollowingId.Of(viewer.Member), viewer, cancel)).View?.Followed.Subjects ?? []
        let subject = new SubjectId(value)
        where subject.Type == SubjectId.Bill
        select new BillId(subject.Key);
}
