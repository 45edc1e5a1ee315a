using System.Diagnostics;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Mail;
using Dapper;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace CalCities.Collab.Testing;

/// <summary>
/// A host without pages, in the test's process: the log, a silo, the dispatcher, indexes and policies. A test starts its own, or a
/// class shares one as its fixture.
/// </summary>
public class GrainHost : IAsyncLifetime
{
    private static readonly Kinds KindsWithNotebook = new(typeof(Kinds).Assembly, typeof(NotebookId).Assembly);

    private readonly string? connectionString;
    private readonly Action<IHostApplicationBuilder>? configure;
    private readonly (string Key, string Value)[] settings;
    private IHost? host;
    private string? ownFolder;

    /// <summary>Makes a fixture with an empty hub, which xUnit starts.</summary>
    public GrainHost() : this(connectionString: null, configure: null)
    {
    }

    /// <summary>Makes a fixture with the options of <see cref="Start"/>.</summary>
    protected GrainHost(
        string? connectionString = null, Action<IHostApplicationBuilder>? configure = null, params (string Key, string Value)[] settings)
    {
        this.connectionString = connectionString;
        this.configure = configure;
        this.settings = settings;
    }

    public IServiceProvider Services => host?.Services ?? throw new InvalidOperationException("The host has not started.");
    public IGrainFactory Grains => Services.GetRequiredService<IGrainFactory>();
    public ICommandDispatcher Dispatcher => Services.GetRequiredService<ICommandDispatcher>();

    /// <param name="connectionString">Without one, the host makes a SQLite database and deletes it at the end.</param>
    /// <param name="configure">Adds or replaces services, after the hub has added its own.</param>
    /// <param name="settings">Settings such as "Limits:WritingPerMinute". They override the host's own.</param>
    public static async Task<GrainHost> Start(
        string? connectionString = null, Action<IHostApplicationBuilder>? configure = null, params (string Key, string Value)[] settings)
    {
        var hub = new GrainHost(connectionString, configure, settings);
        await hub.InitializeAsync();
        return hub;
    }

    public async ValueTask InitializeAsync()
    {
        if (connectionString is null)
            ownFolder = Migrated.Folder();
        var database = WithFewConnections(connectionString) ?? $"Data Source={Path.Combine(ownFolder!, "collab.db")}";

        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Configuration.AddInMemoryCollection(new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["ConnectionStrings:Hub"] = database,
            ["Cluster:SiloPort"] = $"{Ports.Reserve()}",
            ["Limits:WritingPerMinute"] = "1000000",
            ["Limits:OrdinaryPerMinute"] = "1000000",
        });
        builder.Configuration.AddInMemoryCollection(settings.Select(setting => KeyValuePair.Create(setting.Key, (string?)setting.Value)));
        builder.Logging.AddConsole().SetMinimumLevel(LogLevel.Error);
        builder.Services.AddDataProtection();
        TestClock.AddTo(builder.Services);
        builder.AddEventLog();
        builder.AddCluster();
        builder.AddAccounts();
        builder.AddMail();
        builder.Services.Replace(ServiceDescriptor.Singleton(KindsWithNotebook));
        foreach (var policy in PolicyLine.All(typeof(NotebookId).Assembly))
            builder.Services.AddSingleton(policy);
        foreach (var deadline in DeadlineLine.All(typeof(NotebookId).Assembly))
            builder.Services.AddSingleton(deadline);
        SharedByHosts.GiveTo(builder.Services);
        configure?.Invoke(builder);
        host = builder.Build();
        await SharedByHosts.Start(host);
    }

    /// <summary>Makes an account with seats as the demonstration does, and waits until its standing says so.</summary>
    public async Task<MemberId> Join(string slug, string office, string? city, Duty duty = Duty.None, params (GroupId Group, Role Role)[] seats)
    {
        var program = new Actor.Program("test");
        var member = new MemberId(slug);
        Assert.IsType<Outcome.Recorded>(await Dispatcher.Execute(program, member, new($"join-{slug}"), new MemberCommand.Join(office, city, duty)));
        foreach (var (group, role) in seats)
            Assert.IsType<Outcome.Recorded>(await Dispatcher.Execute(program, group, new($"seat-{slug}-{role}"), new GroupCommand.FillSeat(member, role)));
        await CaughtUp();
        return member;
    }

    public async Task<GroupId> Found(string slug, string name, GroupKind kind = GroupKind.PolicyCommittee)
    {
        var group = new GroupId(slug);
        Assert.IsType<Outcome.Recorded>(await Dispatcher.Execute(new Actor.Program("test"), group, new($"found-{slug}"), new GroupCommand.Found(name, kind, name)));
        return group;
    }

    /// <summary>Sends what a rule of the hub (a …When… function) would send.</summary>
    public Task<Outcome> ByRule<TCommand, TEvent>(string rule, IAggregateId<TCommand, TEvent> to, string id, TCommand command) where TCommand : class, ICommand =>
        Services.GetRequiredService<CommandDispatcher>().Execute(new Actor.Policy(rule, null), to.Stream, new CommandId(id), command, TestContext.Current.CancellationToken);

    /// <summary>Waits until the indexes and policies have taken all that is in the log now, and what the policies added to it.</summary>
    public Task CaughtUp() => CaughtUp(Services);

    /// <summary>The same for any host in this process.</summary>
    internal static async Task CaughtUp(IServiceProvider host)
    {
        var store = host.GetRequiredService<IEventStore>();
        var runner = host.GetRequiredService<IGrainFactory>().GetGrain<IFeedRunner>(IFeedRunner.Key);
        for (var head = await store.Head(); ; head = await store.Head())
        {
            var reached = await runner.WaitFor(head);
            var stalled = Stopwatch.StartNew();
            while (Math.Min(reached.Indexes, reached.Policies) < head && stalled.Elapsed < Effort.Patience)
            {
                foreach (var index in reached.Lagging)
                    await runner.WaitForIndex(index.Name, head);
                (var before, reached) = (reached, await runner.WaitFor(head));
                if (reached.Progress > before.Progress || reached.Policies > before.Policies)
                    stalled.Restart();
            }

            Assert.True(reached.Indexes >= head && reached.Policies >= head,
                $"The log is at {head}, the feed at {reached}; lagging: {string.Join(", ", reached.Lagging)}.");
            if (await store.Head() == head)
                return;
        }
    }

    /// <summary>How many events the log has, once the rules have caught up, without those of one kind.</summary>
    public async Task<long> CountEventsExcept(params string[] kinds)
    {
        await CaughtUp();
        var counts = await Services.GetRequiredService<IHubDatabase>()
            .Read(connection => connection.QueryAsync<(string Kind, long Count)>("select kind, count(*) from events group by kind"));
        return counts.Where(one => !kinds.Contains(one.Kind)).Sum(one => one.Count);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (host is not null)
        {
            await host.StopAsync();
            host.Dispose();
        }

        if (ownFolder is not null)
            Directory.Delete(ownFolder, recursive: true);
    }

    /// <summary>Each connection to PostgreSQL is a process that reads the catalog anew: more work than most tests give it.</summary>
    public static string? WithFewConnections(string? database) =>
        !Effort.IsLong && database?.StartsWith("Host=", StringComparison.Ordinal) is true ? $"Maximum Pool Size=4;{database}" : database;
}
