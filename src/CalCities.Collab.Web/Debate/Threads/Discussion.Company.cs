using CalCities.Collab.Kernel;
using CalCities.Collab.Live;

namespace CalCities.Collab.Threads;

// Who is here and who is writing, and what a screen reader hears of new posts.
public sealed partial class Discussion
{
    /// <summary>A screen reader hears of new posts as a count, no more often.</summary>
    internal static readonly TimeSpan AnnounceEvery = TimeSpan.FromSeconds(10);

    /// <summary>In a busy thread the next post comes within this, and its rendering takes the count along.</summary>
    internal static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    private ITimer? announcing;
    private long? announcedAt;
    private long heardUpTo;
    private int unheard;
    private int here;
    private Company? company;
    private string announcement = "", writing = "", hereNames = "";

    /// <summary>A host counts no further than a thousand.</summary>
    private string HereNow => here < StreamTopic<ThreadView, ThreadEvent>.MaxPassing ? $"{here} here now" : "1,000 or more here now";

    /// <summary>Says how many came since it was last said; after a while of silence the next is said at once.</summary>
    private void Hear()
    {
        for (var i = view!.Posts.Count - 1; i >= 0 && view.Posts[i].Version > heardUpTo; i--)
        {
            hasWritten |= view.Posts[i].Author == Me;
            unheard += view.Posts[i].Author == Me ? 0 : 1;
        }

        heardUpTo = view.Version;
        if (announcedAt is { } last && AnnounceEvery - Clock.GetElapsedTime(last) is { Ticks: > 0 } left)
        {
            if (unheard > 0)
                announcing ??= Clock.CreateTimer(_ => _ = InvokeAsync(StateHasChanged), null, left + Grace, Timeout.InfiniteTimeSpan);
            return;
        }

        // The same words again would not be a change, and so not be said.
        announcement = unheard > 0 ? Plural.Of(unheard, "new post") + (announcement.EndsWith('\u00a0') ? "" : "\u00a0") : "";
        announcing?.Dispose();
        (announcedAt, announcing, unheard) = (unheard > 0 ? Clock.GetTimestamp() : null, null, 0);
    }

    /// <summary>The count is shown at once; names stay the last company's until the new one's are known.</summary>
    private void Present()
    {
        var now = Company.Of(thread!.Passing, Queries);
        if (now == company)
            return;
        (company, here) = (now, now.CountWith(Me));
        if (now.Named.IsCompleted)
            ShowNames();
        else if (RendererInfo.IsInteractive)
            _ = ShowNamesLater(now);
    }

    private void ShowNames() => (hereNames, writing) = (company!.Names, company.WritingBeside(Me));

    private async Task ShowNamesLater(Company awaited)
    {
        await awaited.Named.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        if (awaited != company || Gone.IsCancellationRequested)
            return;
        ShowNames();
        StateHasChanged();
    }
}
