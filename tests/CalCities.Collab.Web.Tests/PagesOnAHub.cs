using System.Security.Cryptography;
using System.Text;
using Bunit;
using Bunit.TestDoubles;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings.Week;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.SignIn;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Weekly;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab;

/// <summary>Live pages over a real hub: its log, its grains and its lists.</summary>
/// <param name="shared">The hub of the whole class. Without it, or with <see cref="OwnHubAttribute"/>, a test starts its own.</param>
public abstract class PagesOnAHub(GrainHost? shared = null) : BunitContext, IAsyncLifetime
{
    protected static readonly TimeSpan Patience = Effort.Patience;

    private readonly GrainHost? sharedHub = OwnHubAttribute.IsOnThisTest ? null : shared;
    private BunitAuthorizationContext signedIn = null!;

    protected GrainHost Hub { get; private set; } = null!;

    protected OwnIds Own { get; } = new();

    /// <summary>A bill that no other test on the hub has: AB 9001 on a test's own hub, and another number on a shared one.</summary>
    protected BillObservation OwnBill { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        Hub = sharedHub ?? await GrainHost.Start();
        OwnBill = sharedHub is null ? SomeBills.Observed : OwnBills.Next();
        Services.AddSingleton<CalCities.Collab.Inbox.InboxReader>();
        Services.AddSingleton(new LiveTopics(new ClusterSource(Hub.Grains), TestClock.Shared, NullLogger<LiveTopics>.Instance)).AddScoped<CircuitLine>();
        Services.AddSingleton(Hub.Dispatcher).AddSingleton(Hub.Grains).AddSingleton(TestClock.Shared);
        Services.AddQueries(Hub.Services).AddSingleton(_ => Hub.Services.GetRequiredService<Accounts.IAccountBook>());
        Services.AddSingleton<Outage>().AddScoped<Shell.FailedCalls>();
        Services.AddSingleton(new Settings.Demonstration(IsOn: false));
        JSInterop.SetupModule("./press-delivery.js").SetupModule("deliverTo", _ => true).Mode = JSRuntimeMode.Loose;
        // Every room that a clerk opens starts it, some time after its first rendering.
        JSInterop.SetupModule("./roll-call.js").SetupModule("start", _ => true).Mode = JSRuntimeMode.Loose;
        JSInterop.SetupModule("./composer.js").SetupModule("connect", _ => true).Mode = JSRuntimeMode.Loose;
        ComponentFactories.Add<Shell.MudBlazorFiles>(() => new WithoutMudBlazor());
        Exchange(Services);
        signedIn = this.AddAuthorization();
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        await Begin();
    }

    public new async ValueTask DisposeAsync()
    {
        await DisposeComponentsAsync();
        await Services.GetRequiredService<LiveTopics>().Stop();
        await base.DisposeAsync();
        if (sharedHub is null)
            await Hub.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    /// <summary>Puts what a class needs in the place of the hub's own; afterwards nothing can be exchanged any more.</summary>
    protected virtual void Exchange(IServiceCollection services)
    {
    }

    /// <summary>What the hub holds before a test. It runs before each test, also on a shared hub.</summary>
    protected abstract Task Begin();

    protected Task SignIn(MemberId member) => Hub.SignIn(signedIn, member);

    /// <summary>Changes the address's query, as a tab or a menu's link does: "tab=people".</summary>
    protected void GoTo(string query) => Services.GetRequiredService<NavigationManager>().NavigateTo($"?{query}");

    /// <summary>Something that the program itself records.</summary>
    protected async Task Do<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(new Actor.Program("test"), to, new CommandId(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));

    /// <summary>The same for what all tests on a hub have in common: like Found and Join, it does nothing the second time.</summary>
    protected async Task DoOnce<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(Kinds.OfTheHub.NameOf(command) + Kinds.Write(command)));
        var id = new CommandId(Convert.ToHexStringLower(hash)[..32]);
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(new Actor.Program("test"), to, id, command));
    }

    protected static Task Shows<T>(IRenderedComponent<T> page, string selector, params string[] texts) where T : IComponent =>
        page.WaitForAssertionAsync(() => Assert.Equal(texts, page.FindAll(selector).Select(Words), StringComparer.Ordinal), Patience);

    /// <summary>Like <see cref="Shows"/>, for a queue: its reader asks for the rows that have arrived.</summary>
    protected static Task Queues<T>(IRenderedComponent<T> page, string selector, params string[] texts) where T : IComponent =>
        Queues(page, () => Assert.Equal(texts, page.FindAll(selector).Select(Words), StringComparer.Ordinal));

    protected static async Task Queues<T>(IRenderedComponent<T> page, Action assertion) where T : IComponent
    {
        const string Arrivals = "button[value=arrivals]";
        for (var isShown = false; !isShown;)
        {
            await page.WaitForAssertionAsync(() =>
            {
                Assert.Empty(page.FindAll(".queue .skeleton"));
                isShown = page.FindAll(Arrivals).Count == 0;
                if (isShown)
                    assertion();
            }, Patience);
            await page.InvokeAsync(() => page.FindAll(Arrivals) is [var button] ? button.ClickAsync(new()) : Task.CompletedTask);
        }
    }

    protected IRenderedComponent<Inbox.Queue> NeedsYou() =>
        Render<Inbox.Queue>(given => given.Add(queue => queue.Filter, Inbox.QueueFilter.NeedsYou));

    /// <summary>What an element says as a reader sees it: its pieces apart, punctuation where it belongs.</summary>
    protected static string Words(AngleSharp.Dom.IElement element) =>
        string.Join(' ', string.Join(' ', Texts(element)).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
            .Replace(" :", ":", StringComparison.Ordinal).Replace(" .", ".", StringComparison.Ordinal);

    private static IEnumerable<string> Texts(AngleSharp.Dom.INode node) =>
        node.NodeType == AngleSharp.Dom.NodeType.Text ? [node.TextContent] : node.ChildNodes.SelectMany(Texts);
}

internal static class PageServices
{
    /// <summary>All the lists and the files that pages read, as the hub has them.</summary>
    public static IServiceCollection AddQueries(this IServiceCollection services, IServiceProvider hub)
    {
        foreach (var queries in typeof(ThreadQueries).Assembly.GetExportedTypes().Where(type => type.Name.EndsWith("Queries", StringComparison.Ordinal)))
            services.AddSingleton(queries, hub.GetRequiredService(queries));
        services.AddSingleton<IDecidedMotions, DecidedMotions>();
        services.AddWeekOfHearings().AddLeagueWeek();
        return services.AddSingleton(hub.GetRequiredService<FileStore>()).AddSingleton(hub.GetRequiredService<Mail.IncomingLog>());
    }
}
