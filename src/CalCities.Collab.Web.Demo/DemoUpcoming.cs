using System.Globalization;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Demo;

/// <summary>Keeps something ahead in a demonstration that is started again: what has passed comes again, under a new id.</summary>
internal sealed class DemoUpcoming(DemoPlayer player, MeetingQueries meetings, TokenBuckets buckets)
{
    /// <summary>Business days that leave time to post an agenda, or to register.</summary>
    private const int LeastAhead = 4;

    /// <summary>Returns a sentence for each act that was refused, as it may be after visitors have changed the league.</summary>
    /// <param name="onlyHearings">An earlier version filled it, so it has other meetings and briefings.</param>
    public async Task<ImmutableArray<string>> Add(DemoCalendar calendar, bool onlyHearings, CancellationToken cancel)
    {
        var (content, today) = (player.Files.Read(calendar), California.Day(calendar.Now));
        Dictionary<int, ImmutableArray<IRecurringScene>> byShift = new() { [0] = content.Recurring() };
        List<IDemoScene> scenes = [];
        foreach (var (index, first) in byShift[0].Index().Where(scene => !onlyHearings || scene.Item is DemoHearing))
        {
            var turn = 0;
            while (DemoCalendar.Shift(first.LastDay, turn * first.Every) < today)
                turn++;
            if (await IsThere(Turn(index, turn)))
                continue;
            var isTooSoon = first is not DemoHearing && Turn(index, turn).LastDay < DemoCalendar.Shift(today, LeastAhead);
            if (Turn(index, isTooSoon ? turn + 1 : turn) is var next && !await IsThere(next))
                scenes.Add(next);
        }

        // A bill is up in one committee at a time. The actors begin its next hearing.
        foreach (var live in content.Hearings.Where(one => one is { IsLive: true, Acts.IsEmpty: false }).DistinctBy(one => one.Bills[0]))
        {
            if (!await IsThere(live))
                scenes.Add(live);
        }

        var acts = (onlyHearings ? [] : await NeverHeld(content, today, cancel)).Concat(DemoAct.Numbered("upcoming", scenes, content));
        List<string> refusals = [];
        foreach (var together in acts.GroupBy(act => act.At).OrderBy(together => together.Key))
        {
            buckets.Refill();
            refusals.AddRange(await player.Play(together, cancel));
        }

        return [.. refusals];

        IRecurringScene Turn(int index, int turn)
        {
            var shift = turn * byShift[0][index].Every;
            var later = calendar with { FirstDay = DemoCalendar.Shift(calendar.FirstDay, shift) };
            if (!byShift.TryGetValue(shift, out var all))
                all = byShift[shift] = player.Files.Read(later).Recurring();
            return turn == 0 ? all[index] : all[index].Renamed(string.Create(CultureInfo.InvariantCulture, $"-{turn + 1}"));
        }
    }

    private async Task<bool> IsThere(IRecurringScene scene) => await player.Ask(scene.Stream) is { Version: > 0 };

    /// <summary>Cancels the demonstration's own meetings whose day went by. Their items from a docket wait for the next.</summary>
    private async Task<IEnumerable<DemoAct>> NeverHeld(DemoContent content, DateOnly today, CancellationToken cancel) =>
        from row in (await meetings.Current(cancel)).Rows
        where row.Stage == MeetingStage.Planned && California.Day(row.Starts) < today
        let scene = content.Meetings.FirstOrDefault(one => row.Meeting.Value.StartsWith(one.Id.Value, StringComparison.Ordinal))
        where scene is not null
        let command = new MeetingCommand.Cancel("The meeting was not held. Its business moves to the next one.")
        select new DemoAct(DateTimeOffset.MinValue, scene.Presides, row.Meeting.Stream, command) { Id = new("never-held") };
}
