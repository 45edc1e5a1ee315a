using System.Reflection;
using System.Security.Claims;
using Bunit;
using CalCities.Collab.Contributions;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.SharedViews;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Shell;

/// <summary>The two drawings of a page that opens, around one panel on a log in memory.</summary>
[Quick]
public sealed class OpeningTests : BunitContext
{
    private static readonly TimeSpan Patience = Effort.Patience;

    private readonly MemoryLog log = new();
    private readonly MemberId me;

    public OpeningTests()
    {
        me = log.Join("eq-chair");
        Eq.Append(me, new GroupEvent.Founded("Environmental Quality", GroupKind.PolicyCommittee, ""));
        Services.AddSingleton(log.Topics).AddScoped<CircuitLine>().AddSingleton<TimeProvider>(log.Clock);
        Services.AddSingleton<ICommandDispatcher>(new LiveComponentTests.OpenDispatcher(log));
        this.AddAuthorization().SetAuthorized(me.Value).SetClaims(new Claim(ClaimTypes.NameIdentifier, me.Value));
    }

    private MemoryStream<GroupEvent> Eq => log.Of<GroupEvent>(new GroupId("eq").Stream);

    [Fact]
    public async Task A_first_look_is_not_here_takes_no_step_sends_nothing_and_lets_everything_go()
    {
        var page = Open(isLive: false);
        await page.WaitForAssertionAsync(() => Assert.Equal("threads of eq", page.Find("p").TextContent), Patience);

        await Assert.ThrowsAsync<InvalidOperationException>(() => page.FindComponent<GroupPanel>().Instance.Fill(me, Role.Chair));
        var steps = 0;
        await using (await log.Topics.Watch(new GroupId(Eq.Events[0].Stream.Key), me, Count, cancel: Cancel))
        {
            Eq.Append(me, new GroupEvent.SeatFilled(me, Role.Chair));
            await MemoryLog.Until(() => Passes(ChangeNotifier.Interval) && Volatile.Read(ref steps) > 0);
        }

        Assert.Empty(await page.InvokeAsync(() => page.FindAll("li")));
        Assert.Empty(Eq.Signals);
        await DisposeComponentsAsync();
        await MemoryLog.Until(() => Passes(SharedView.KeepUnwatched) && log.Topics.Count == 0);

        Task Count(Action step) => Task.FromResult(Interlocked.Increment(ref steps));
    }

    [Theory]
    [InlineData(false, "eq-chair: Chair")]
    [InlineData(true, "Nothing to see")]
    public async Task A_first_look_has_every_acknowledged_command_although_its_hint_was_lost(bool isSuspended, string shown)
    {
        await using var earlier = await log.Topics.Watch(new GroupId("eq"), me, _ => Task.CompletedTask, cancel: Cancel);
        log.OnNotice = _ => { };
        Eq.Append(me, new GroupEvent.SeatFilled(me, Role.Chair));
        if (isSuspended)
            log.Of<MemberEvent>(me.Stream).Append(me, new MemberEvent.Suspended("Left office"));

        var page = Open(isLive: false);

        await page.WaitForAssertionAsync(() => Assert.NotEqual("Loading", page.Find("p").TextContent), Patience);
        Assert.Equal(shown, await page.InvokeAsync(() => page.Find("li, p").TextContent));
    }

    [Fact]
    public async Task A_first_look_shows_what_the_host_has_when_the_stream_cannot_be_asked()
    {
        await using var earlier = await log.Topics.Watch(new GroupId("eq"), me, _ => Task.CompletedTask, cancel: Cancel);
        log.BeforeCall = () => throw new TimeoutException();

        var page = Open(isLive: false);

        await page.WaitForAssertionAsync(() => Assert.Equal("Environmental Quality", page.Find("h2").TextContent), Patience);
    }

    [Fact]
    public async Task A_first_look_goes_out_without_what_gives_no_answer_in_time()
    {
        var page = Open(isLive: false);
        await page.WaitForAssertionAsync(() => Assert.Equal("threads of eq", page.Find("p").TextContent), Patience);
        var silent = new TaskCompletionSource();
        var waiting = Task.CompletedTask;
        await page.InvokeAsync(() => { waiting = page.Instance.WaitFor(silent.Task); });
        Assert.False(waiting.IsCompleted);

        log.Clock.Advance(new OpeningOptions().Patience);

        await MemoryLog.Until(() => waiting.IsCompletedSuccessfully);
    }

    [Theory]
    [InlineData(true, "threads of eq")]
    [InlineData(false, "Loading")]
    public async Task The_circuits_drawing_is_complete_when_all_is_read_or_its_patience_ends(bool answers, string shown)
    {
        var answer = new TaskCompletionSource();
        log.BeforeCall = () => answer.Task;
        var page = Open(isLive: true);
        Assert.Empty(page.FindAll("[data-complete]"));

        if (answers)
            answer.SetResult();
        else
            log.Clock.Advance(new OpeningOptions().Patience);

        await page.WaitForElementAsync("[data-complete]", Patience);
        Assert.Equal(shown, page.Find("p").TextContent);
    }

    [Fact]
    public void Whatever_reads_before_it_is_drawn_is_waited_for_unless_it_stands_on_no_live_page()
    {
        const BindingFlags Own = BindingFlags.Instance | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        string[] onNoLivePage =
        [
            "AccountLegislatorsCard", "AccountsDesk", "AuditDesk", "ByTheNumbers", "CityChoices", "DestinationForm", "LinkForm",
            "RosterDesk", "RosterRowForm", "SaveSearch", "StalePositions",
        ];

        // The banner asks only who is signed in, which is known.
        Assert.Equal(onNoLivePage,
            from type in PageLibraries.Types
            where (type.GetMethod("OnInitializedAsync", Own) ?? type.GetMethod("OnParametersSetAsync", Own)) is not null
            where !type.IsAbstract && !type.IsAssignableTo(typeof(ReadingComponent))
            where !type.IsDefined(typeof(ExcludeFromInteractiveRoutingAttribute))
            where type != typeof(Demo.DemoBanner)
            orderby type.Name
            select type.Name, StringComparer.Ordinal);
    }

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    private bool Passes(TimeSpan time)
    {
        log.Clock.Advance(time);
        return true;
    }

    private IRenderedComponent<Opening> Open(bool isLive)
    {
        SetRendererInfo(new RendererInfo(isLive ? "Server" : "Static", isLive));
        return Render<Opening>(opening => opening.AddChildContent<GroupPanel>(panel => panel.Add(one => one.Slug, "eq")));
    }
}
