using CalCities.Collab.ToDos;

namespace CalCities.Collab.Hearings.Reporters;

/// <summary>For staff, from the business day before: each hearing on league positions that has no reporter, or has them.</summary>
internal sealed class ReporterToDos(HearingQueries hearings, TimeProvider clock) : IToDoSource
{
    /// <summary>Committee hearings of the next seven days, each with its bills on which the league has a position.</summary>
    public static async Task<HearingList> ToCover(HearingQueries hearings, TimeProvider clock, CancellationToken cancel)
    {
        var today = California.Day(clock.GetUtcNow());
        var week = await hearings.Of(await hearings.WithPosition(cancel), today, today.AddDays(6), cancel);
        return new(
        [
            .. from row in week.Rows
               let bills = row.Bills.RemoveAll(bill => bill.Standing != HearingStatus.Set || bill.Outcome is not null)
               where !row.IsCancelled && !row.Hearing.IsFloor && !bills.IsEmpty
               select row with { Bills = bills },
        ]);
    }

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (!HearingRights.MayManage(viewer.Profile))
            yield break;
        var (queries, time) = (hearings, clock);
        var week = await page.List(HearingQueries.TopicOfAll, "to-cover", cancel => ToCover(queries, time, cancel), static (_, all) => all);
        var now = clock.GetUtcNow();
        foreach (var row in (week?.Rows ?? []).Where(row => IsSoon(row.Hearing.Day, California.Day(now)) && !row.IsLive(now)))
        {
            if (await page.View(row.Hearing) is { } view && ToDoFor(viewer.Member, row, view.Reporters) is { } toDo)
                yield return toDo;
        }
    }

    internal static bool IsSoon(DateOnly hearing, DateOnly today) => California.BusinessDaysBefore(hearing, 1) <= today && today <= hearing;

    private static ToDo? ToDoFor(MemberId member, HearingRow row, ImmutableArray<HearingReporter> reporters)
    {
        var (id, bills) = (row.Hearing, string.Join(", ", row.Bills.Select(bill => bill.Number)));
        var details = $"{HearingWords.Day(id.Day)}, {HearingWords.Time(row)} · {bills}";
        if (reporters.IsEmpty)
            return new($"reporters/{id}", $"{row.Committee} has no reporter", details, "Name one", $"/hearings/reporters?hearing={id}");
        return reporters.Any(reporter => reporter.Member == member)
            ? new($"reporting/{id}", $"You report from {row.Committee}", details, "Open it", $"/hearings/{id}/report")
            : null;
    }
}
