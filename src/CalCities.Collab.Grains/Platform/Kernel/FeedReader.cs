using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Kernel;

/// <summary>How the runner's loops read the log and wait for more of it.</summary>
internal sealed class FeedReader(FeedPages pages, TimeProvider clock, CancellationToken ending)
{
    /// <summary>A poke can be lost; looking once a second costs one small query.</summary>
    public static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    /// <summary>Lets events collect after a short page, so that under a stream of commits the feed leaves the log its turn.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(20);

    private TaskCompletionSource poked = NewSignal();

    /// <summary>Completes at the next poke. A loop takes it before it reads, so that it misses no poke during the read.</summary>
    public Task Poked => poked.Task;

    public void Poke() => Interlocked.Exchange(ref poked, NewSignal()).SetResult();

    public Task<FeedPage> After(long position, Task poke) => pages.After(position, poke, ending);

    /// <summary>For a loop that knows of later events. It shares no read, since one may have ended before them.</summary>
    public Task<FeedPage> After(long position) => pages.After(position, NewSignal().Task, ending);

    /// <summary>Waits for a poke after an empty page, a moment after a short one, and not at all after a full one.</summary>
    public Task RestAfter(FeedPage page, Task poke) => page.Length switch
    {
        0 => WaitForMore(poke),
        < IEventStore.MaxPageEvents => Task.Delay(Rest, clock, ending),
        _ => Task.CompletedTask,
    };

    /// <summary>After a quiet second, the first loop wakes all the others, so that one query serves them all.</summary>
    private async Task WaitForMore(Task poke)
    {
        await Task.WhenAny(poke, Task.Delay(LookEvery, clock, ending));
        if (poke.IsCompleted)
            return;
        pages.Forget();
        Poke();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
