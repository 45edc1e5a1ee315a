using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Briefings;

/// <summary>A list of briefings on a live page. No event marks a start or an end, so it draws itself again at those times.</summary>
public abstract class LiveBriefingList : LiveComponent
{
    /// <summary>A timer can't wait for years.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromDays(1);

    private ITimer? timer;

    [Inject] protected BriefingQueries Briefings { get; set; } = null!;

    protected IndexWatch<BriefingList>? Listed { get; set; }

    protected DateTimeOffset Now => Clock.GetUtcNow();

    [Inject] private TimeProvider Clock { get; set; } = null!;

    protected override void OnAfterRender(bool firstRender)
    {
        base.OnAfterRender(firstRender);
        if (timer is null)
        {
            timer = Clock.CreateTimer(_ => _ = InvokeAsync(StateHasChanged), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            Gone.Register(timer.Dispose);
        }
        var now = Now;
        var waits = from row in Listed?.Result?.Coming(now) ?? [] select (row.Starts > now ? row.Starts : row.Ends) - now;
        timer.Change(waits.Append(MaxWait).Min(), Timeout.InfiniteTimeSpan);
    }
}
