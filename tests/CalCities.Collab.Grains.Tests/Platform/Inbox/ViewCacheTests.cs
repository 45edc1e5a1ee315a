using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Inbox;

public sealed class ViewCacheTests
{
    [Fact]
    public async Task Two_classes_of_rules_share_the_view_of_one_event_instead_of_folding_its_stream_again()
    {
        var (thread, cancel) = (new ThreadId("bins"), TestContext.Current.CancellationToken);
        await using var hub = await GrainHost.Start();
        var eq = await hub.Found("eq", "Environmental Quality");
        var chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (eq, Role.Chair));
        await hub.Dispatcher.Execute(chair, thread, new("open"), new ThreadCommand.Open(eq, null, "Bins", Readers.GroupOnly));
        await hub.Dispatcher.Execute(chair, thread, new("post"), new ThreadCommand.Post(new("p1"), null, null, Stance.None, "Weekly.", []));
        var posted = (await hub.Grains.GetGrain<IThreadGrain>(thread.Value).ReadAfter(1)).Events.Single();
        var views = new ViewCache(hub.Services.GetRequiredService<IEventStore>(), Kinds.OfTheHub);

        var first = await views.After<ThreadView, ThreadEvent>(posted, cancel);

        Assert.Single(first.Posts);
        Assert.Same(first, await views.After<ThreadView, ThreadEvent>(posted, cancel));
    }
}
