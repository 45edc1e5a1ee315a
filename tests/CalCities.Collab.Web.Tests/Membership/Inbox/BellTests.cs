using Bunit;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Inbox;

public sealed class BellTests : BunitContext, IOutgoingGrainCallFilter
{
    private readonly FakeTimeProvider pauses = new();
    private volatile bool isHostGone = true;

    Task IOutgoingGrainCallFilter.Invoke(IOutgoingGrainCallContext context) =>
        isHostGone && context.Grain is IInboxGrain ? throw new SiloUnavailableException() : context.Invoke();

    [Fact]
    public async Task The_bell_outlasts_the_host_that_held_its_read_marks_and_counts_again()
    {
        await using var hub = await GrainHost.Start(configure: host => host.Services.AddSingleton<IOutgoingGrainCallFilter>(this));
        var topics = new LiveTopics(new ClusterSource(hub.Grains), TestClock.Shared, NullLogger<LiveTopics>.Instance);
        Services.AddSingleton(topics).AddSingleton(hub.Dispatcher).AddSingleton(hub.Grains).AddQueries(hub.Services);
        Services.AddSingleton(TestClock.Shared).AddSingleton<InboxReader>().AddSingleton<Outage>().AddScoped<CircuitLine>();
        Services.AddScoped(_ => new FailedCalls(pauses, NullLogger<FailedCalls>.Instance));
        await hub.SignIn(this.AddAuthorization(), await hub.Join("mayor", "Mayor", "Davis"));
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        var (notice, bell) = (Render<OutageNotice>(), Render<Bell>());
        await Until(() => notice.FindAll("h2").Count == 1);

        isHostGone = false;

        await Until(() => notice.FindAll("h2").Count == 0);
        Assert.Equal(("Inbox", false), (bell.Find("a").GetAttribute("aria-label"), Renderer.UnhandledException.IsCompleted));
        await DisposeComponentsAsync();
        await topics.Stop();
    }

    private Task Until(Func<bool> reached) => MemoryLog.Until(() =>
    {
        pauses.Advance(TimeSpan.FromSeconds(1));
        return reached();
    });
}
