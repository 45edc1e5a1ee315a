using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Briefings;

/// <summary>A list of briefings on a live page. No event marks a start or an end, so it draws itself again at those times.</summary>
public abstract class LiveBriefingList : LiveComponent
{
    /// <summary>A timer can't wait for years.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromDays(1);

    private ITimer? timer;
    private DateTimeOffset? drawnAt;

    [Inject] protected BriefingQueries Briefings { get; set; } = null!;

    protected IndexWatch<BriefingList>? Listed { get; set; }

    /// <summary>One time for a whole drawing. The next wait counts from it, since a start can pass before the browser confirms.</summary>
    protected DateTimeOffset Now => drawnAt ??= Clock.GetUtcNow();

    protected override void OnAfterRender(bool firstRender)
    {
        base.OnAfterRender(firstRender);
        if (timer is null)
        {
            timer = Clock.CreateTimer(_ => _ = InvokeAsync(StateHasChanged), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            Gone.Register(timer.Dispose);
        }
        var (drawn, now) = (Now, Clock.GetUtcNow());
        var waits = from row in Listed?.Result?.Coming(drawn) ?? []
                    let next = row.Starts > drawn ? row.Starts : row.Ends
                    select next > now ? next - now : TimeSpan.Zero;
        drawnAt = null;
        timer.Change(waits.Append(MaxWait).Min(), Timeout.InfiniteTimeSpan);
    }
}
