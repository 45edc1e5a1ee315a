using CalCities.Collab.Bills;
using CalCities.Collab.Positions;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Referrals;

/// <summary>Views that staff have asked of the groups that the member leads.</summary>
internal sealed class ViewToDos(ReferralQueries referrals, TimeProvider clock) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var (queries, time) = (referrals, clock);
        foreach (var group in ReferralRights.LedBy(viewer.Profile))
        {
            var due = await page.List(ReferralQueries.TopicOf(group), "due", cancel => queries.DueFrom(group, time.GetUtcNow(), cancel),
                static (_, all) => all);
            foreach (var id in due?.Bills ?? [])
            {
                var referral = await page.View(ReferralId.Of(id)) ?? ReferralView.Nothing;
                var decided = PositionDecider.GetFact(await page.View(PositionId.Of(id)) ?? PositionView.Nothing) as DecisionsFact;
                if (await page.View(id) is not { } bill || BillDecider.GetFact(bill) is not BillFact fact)
                    continue;
                if (new ReferralStage(referral, fact, decided).Closed is not null || referral.ViewOf(group) is not null)
                    continue;
                if (referral.RequestOf(group) is not { } request)
                    continue;
                yield return new($"view/{id}/{group}/{request.Due.DayNumber}", BillNames.WithSubject(bill),
                    $"The {request.Name}’s view is due {California.Date(request.Due)}", "Send view",
                    $"/bills/{id}?tab=positions#our-groups")
                {
                    Due = California.EndOf(request.Due),
                    Replaces = [ReferralNotices.Asked],
                };
            }
        }
    }
}
