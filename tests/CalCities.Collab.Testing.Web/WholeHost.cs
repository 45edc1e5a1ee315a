using System.Net;
using System.Net.Sockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Xunit;

namespace CalCities.Collab;

/// <summary>
/// The whole program as Program.cs builds it, in the test's process and on a free loopback port. A test starts its own, or a class
/// shares one as its fixture. A test that kills the program or reads what it prints needs a HostProcess.
/// </summary>
public class WholeHost : IAsyncLifetime
{
    private const string CookieScheme = CookieAuthenticationDefaults.AuthenticationScheme;

    /// <summary>The console shows errors, and why a page could not be shown. A test's own logger still gets everything.</summary>
    private static readonly string[] Logging =
    [
        "--Logging:Console:LogLevel:Default=Error",
        "--Logging:Console:LogLevel:Microsoft.AspNetCore.Components.Web.ErrorBoundary=Warning",
        "--Logging:Console:LogLevel:Microsoft.Hosting.Lifetime=None",
        "--Logging:Console:LogLevel:Orleans=None",
        "--Logging:Console:LogLevel:Polly=None",
    ];

    private readonly WholeHostOptions options;
    private HubDatabase? ownDatabase;
    private WebApplication? app;
    private int sent;

    static WholeHost() => TestClock.AddToWebHosts();

    /// <summary>Makes a fixture with an empty hub, which xUnit starts.</summary>
    public WholeHost() : this(new WholeHostOptions())
    {
    }

    /// <summary>Makes a fixture with other options.</summary>
    protected WholeHost(WholeHostOptions options) => this.options = options;

    public IServiceProvider Services => App.Services;

    public ICommandDispatcher Dispatcher => Services.GetRequiredService<ICommandDispatcher>();

    public IGrainFactory Grains => Services.GetRequiredService<IGrainFactory>();

    public Uri Address => new(App.Urls.Single());

    private WebApplication App => app ?? throw new InvalidOperationException("The host has not started.");

    /// <summary>Starts an empty hub on a new SQLite database.</summary>
    public static Task<WholeHost> Start(params string[] settings) => Start(new WholeHostOptions { Settings = settings });

    /// <summary>Starts a hub that is no demonstration on the test's database.</summary>
    public static Task<WholeHost> Start(HubDatabase database, params string[] settings) =>
        Start(new WholeHostOptions { Database = database, Settings = settings });

    /// <summary>Starts an empty hub in which the test replaces some services.</summary>
    public static Task<WholeHost> StartWith(Action<IServiceCollection> exchange, params string[] settings) =>
        Start(new WholeHostOptions { Exchange = exchange, Settings = settings });

    /// <summary>Starts the small demonstration on the test's database.</summary>
    public static Task<WholeHost> StartDemo(HubDatabase database, params string[] settings) =>
        Start(SmallDemo.Options with { Database = database, Settings = settings });

    public static async Task<WholeHost> Start(WholeHostOptions options)
    {
        var host = new WholeHost(options);
        await host.InitializeAsync();
        return host;
    }

    public async ValueTask InitializeAsync()
    {
        if (options.Database is null)
            ownDatabase = options.IsSmallDemo ? await HubDatabase.ForDemonstration() : HubDatabase.WithTables();

        app = Program.Build(Arguments(), ExchangeServices);
        options.Map?.Invoke(app);
        await SharedByHosts.Start(app);
    }

    /// <summary>Sends a command of the program and expects it to be recorded.</summary>
    public Task Do<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand
    {
        var number = Interlocked.Increment(ref sent);
        return Record(to, new CommandId($"do-{number}"), command);
    }

    /// <summary>Makes a member with this duty and these seats. Tests that share a host may each ask for the same member.</summary>
    public async Task<MemberId> Join(
        string slug, string office, string? city, Duty duty = Duty.None, params (GroupId Group, Role Role)[] seats)
    {
        var member = new MemberId(slug);
        await Record(member, new CommandId($"join-{slug}"), new MemberCommand.Join(office, city, duty));
        foreach (var (group, role) in seats)
            await Do(group, new GroupCommand.FillSeat(member, role));

        // A policy copies each seat to the member's profile, from which her rights follow.
        if (seats.Length > 0)
            await CaughtUp();
        return member;
    }

    /// <summary>Waits until the indexes and policies have taken all that is in the log now, and what the policies added to it.</summary>
    public Task CaughtUp() => GrainHost.CaughtUp(Services);

    /// <summary>Waits until the indexes and policies have reached this position of the log.</summary>
    public async Task CaughtUp(long position)
    {
        var feed = Grains.GetGrain<IFeedRunner>(IFeedRunner.Key);
        var reached = await feed.Reached();
        while (reached.Indexes < position || reached.Policies < position)
            reached = await feed.WaitFor(position);
    }

    /// <summary>A client that asks for pages, keeps cookies and follows no redirect.</summary>
    /// <param name="member">Who is signed in, with a session of its own. Null for the public.</param>
    /// <param name="from">Another loopback address to call from.</param>
    public async Task<HttpClient> Browser(MemberId? member, IPAddress? from = null)
    {
        var cookies = member is { } who ? await Cookies(who) : new CookieContainer();
        return BrowserWith(cookies, from);
    }

    /// <summary>The same for a demonstration's persona, who signs in through the form.</summary>
    public async Task<HttpClient> BrowserOf(string persona)
    {
        var session = await HubSession.SignIn(Address, persona);
        return BrowserWith(session.Cookies, from: null);
    }

    /// <summary>What a member's browser holds after signing in.</summary>
    public async Task<CookieContainer> Cookies(MemberId who)
    {
        var credential = await Grains.GetGrain<IAccessGrain>(who.Value).Begin("A browser on a device", "test");
        var user = SignedIn.Principal(new Caller(who, credential), who.Value);

        // A test may have moved the host's clock ahead.
        var now = new[] { TestClock.Now, Services.GetRequiredService<TimeProvider>().GetUtcNow() }.Max();
        var validity = new AuthenticationProperties { IssuedUtc = now, ExpiresUtc = now.AddHours(1) };
        var ticket = new AuthenticationTicket(user, validity, CookieScheme);

        var format = Services.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>().Get(CookieScheme).TicketDataFormat;
        var cookies = new CookieContainer();
        cookies.Add(new Cookie("collab", format.Protect(ticket), "/", "127.0.0.1"));
        return cookies;
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (app is not null)
        {
            await app.StopAsync(CancellationToken.None);
            await app.DisposeAsync();
        }

        if (ownDatabase is not null)
            await ownDatabase.DisposeAsync();
    }

    private string[] Arguments()
    {
        var database = options.Database ?? ownDatabase!;
        string[] cluster = database.IsSqlite ? [] : [$"--Cluster:SiloPort={Ports.Reserve()}"];
        string[] demonstration = options.IsSmallDemo
            ? ["--Demo:Enabled=true", "--Demo:Small=true", "--Demo:Actors=false"]
            : ["--Demo:Enabled=false"];
        return
        [
            "--applicationName=CalCities.Collab.Web", "--urls=http://127.0.0.1:0", "--Backups:Folder=off",
            "--Limits:WritingPerMinute=1000000", "--Limits:OrdinaryPerMinute=1000000",
            $"--ConnectionStrings:Hub={database.ConnectionString}",
            .. cluster, .. demonstration, .. Logging, .. options.Settings,
        ];
    }

    private void ExchangeServices(IServiceCollection services)
    {
        SharedByHosts.GiveTo(services);
        if (options.WaitsForWholePages)
            services.Configure<OpeningOptions>(opening => opening.Patience = Effort.Patience);
        options.Exchange?.Invoke(services);
    }

    private async Task Record<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, CommandId id, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Dispatcher.Execute(new Actor.Program("test"), to, id, command, TestContext.Current.CancellationToken);
        Assert.True(outcome is Outcome.Recorded, $"{command.GetType().Name} was not recorded: {outcome}");
    }

    private HttpClient BrowserWith(CookieContainer cookies, IPAddress? from)
    {
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, CookieContainer = cookies };
        if (from is not null)
            handler.ConnectCallback = (asked, cancel) => Connect(from, asked.DnsEndPoint, cancel);

        var browser = new HttpClient(handler) { BaseAddress = Address };
        browser.DefaultRequestHeaders.Add("Accept", "text/html");
        return browser;
    }

    private static async ValueTask<Stream> Connect(IPAddress from, DnsEndPoint to, CancellationToken cancel)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(from, 0));
        await socket.ConnectAsync(to, cancel);
        return new NetworkStream(socket, ownsSocket: true);
    }
}
