using Bunit;
using CalCities.Collab.Contributions;
using CalCities.Collab.Live;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Shell;

/// <summary>What a page does when a call fails, as calls do while a host is dropped.</summary>
[Quick]
public sealed class HubComponentTests : BunitContext
{
    private readonly FakeTimeProvider clock = new();
    private readonly IRenderedComponent<OutageNotice> notice;
    private Exception? failure;
    private int calls;

    public HubComponentTests()
    {
        Services.AddSingleton<TimeProvider>(clock).AddSingleton<Outage>().AddScoped<FailedCalls>();
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        notice = Render<OutageNotice>();
    }

    [Fact]
    public void Every_Razor_component_has_this_base_but_for_layouts_and_boundaries() =>
        Assert.Empty(from type in PageLibraries.Types
                     where type.IsAssignableTo(typeof(ComponentBase)) && !type.IsAssignableTo(typeof(HubComponent))
                     where !type.IsAssignableTo(typeof(LayoutComponentBase)) && !type.IsAssignableTo(typeof(ErrorBoundaryBase))
                     // These make no calls, or are never in a circuit.
                     where !type.IsAssignableTo(typeof(StaticPage)) && !type.IsAssignableTo(typeof(PostInput))
                     where type != typeof(Contributions.Slot<>) && type != typeof(ThemeStyles) && !type.IsNestedPrivate
                     select type.Name);

    [Fact]
    public async Task A_load_that_fails_is_announced_and_repeated_until_it_works()
    {
        failure = new SiloUnavailableException();
        var panel = Open();
        await Until(() => Said == "Part of this page couldn’t be loaded");

        failure = null;

        await Until(() => panel.FindAll("#loaded") is [{ TextContent: "Loaded" }]);
        Assert.Null(Said);
    }

    [Fact]
    public async Task A_part_that_has_left_the_page_stops_loading_and_its_failed_disposal_ends_nothing()
    {
        failure = new SiloUnavailableException();
        var host = Render<FrameBoundary>(given => given.AddChildContent<CallingPanel>(panel => panel.Add(one => one.Call, Call)));
        await Until(() => Said is not null);

        host.Render(given => given.AddChildContent("Another page"));
        var before = calls;

        await Until(() => Said is null);
        Assert.Equal((before, false), (calls, Renderer.UnhandledException.IsCompleted));
    }

    [Fact]
    public async Task A_press_that_fails_says_so_does_not_go_on_and_works_the_next_time()
    {
        var panel = Open();
        failure = new TimeoutException();

        await panel.InvokeAsync(() => panel.Find("#press").ClickAsync(new()));
        Assert.Equal(("The hub couldn’t finish that", ""), (Said, panel.Find("#pressed").TextContent));

        failure = null;
        await panel.InvokeAsync(() => panel.Find("#press").ClickAsync(new()));
        Assert.Equal((null, "Done"), (Said, panel.Find("#pressed").TextContent));
    }

    [Fact]
    public async Task A_form_whose_call_fails_says_so_and_keeps_its_draft()
    {
        var panel = Open();
        await panel.InvokeAsync(() => panel.Find("#note").ChangeAsync(new() { Value = "Ask the author." }));
        failure = new SiloUnavailableException();

        await panel.InvokeAsync(() => panel.Find("form").SubmitAsync());

        Assert.StartsWith("The hub couldn’t finish that.", panel.Find("form [role=alert]").TextContent, StringComparison.Ordinal);
        Assert.Equal(("0", "1"), (panel.Find("form").GetAttribute("data-sent"), panel.Find("form").GetAttribute("data-answered")));
        Assert.Equal("Ask the author.", panel.Find("#note").GetAttribute("value"));
    }

    [Fact]
    public async Task A_bug_is_not_taken_for_a_failed_call()
    {
        var panel = Open();
        failure = new InvalidOperationException("As a bug.");

        await Assert.ThrowsAsync<InvalidOperationException>(() => panel.InvokeAsync(() => panel.Find("#press").ClickAsync(new())));
    }

    private string? Said => notice.FindAll("h2") is [var heading] ? heading.TextContent : null;

    private IRenderedComponent<CallingPanel> Open() => Render<CallingPanel>(given => given.Add(panel => panel.Call, Call));

    private Task Call()
    {
        calls++;
        return failure is null ? Task.CompletedTask : Task.FromException(failure);
    }

    private Task Until(Func<bool> reached) => MemoryLog.Until(() =>
    {
        clock.Advance(TimeSpan.FromSeconds(1));
        return reached();
    });
}
