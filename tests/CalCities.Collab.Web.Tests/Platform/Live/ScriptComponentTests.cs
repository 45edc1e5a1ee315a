using Bunit;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live;

[Quick]
public sealed class ScriptComponentTests : BunitContext
{
    private readonly BunitJSModuleInterop script;

    public ScriptComponentTests()
    {
        script = JSInterop.SetupModule("./panel.js").SetupModule("start", _ => true);
        script.Mode = JSRuntimeMode.Loose;
    }

    [Fact]
    public async Task A_script_is_started_once_and_stopped_with_its_component()
    {
        var panel = Render<Panel>().Instance;
        await panel.Show();
        Assert.Equal((true, false), (await panel.Start(), await panel.Start()));
        await panel.Show();

        await DisposeComponentsAsync();
        await panel.Show();

        Assert.Equal(["show", "stop"], script.Invocations.Select(call => call.Identifier));
    }

    [Fact]
    public async Task A_component_that_has_gone_starts_no_script()
    {
        var panel = Render<Panel>().Instance;
        await DisposeComponentsAsync();

        Assert.False(await panel.Start());
        Assert.Empty(JSInterop.Invocations);
    }

    [Fact]
    public async Task Calls_to_a_browser_that_has_gone_are_dropped()
    {
        var panel = Render<Panel>().Instance;
        await panel.Start();
        foreach (var function in (string[])["show", "stop"])
            script.SetupVoid(function).SetException(new JSDisconnectedException("The circuit has ended."));

        await panel.Show();
        await panel.DisposeAsync();

        Assert.Equal(["show", "stop"], script.Invocations.Select(call => call.Identifier));
    }

    [Fact]
    public async Task An_element_that_comes_back_gets_its_script_again()
    {
        var panel = Render<Panel>();
        await panel.Instance.Start();

        panel.Render(given => given.Add(one => one.IsHidden, true));
        panel.Render(given => given.Add(one => one.IsHidden, false));

        Assert.Equal((true, false), (await panel.Instance.Start(), await panel.Instance.Start()));
        Assert.Equal(["stop"], script.Invocations.Select(call => call.Identifier));
    }

    [Fact]
    public async Task A_call_that_fails_is_a_bug_only_while_its_element_is_in_the_browser()
    {
        var panel = Render<Panel>().Instance;
        await panel.Start();
        foreach (var function in (string[])["show", "stop"])
            script.SetupVoid(function).SetException(new JSException("Cannot read properties of null."));
        var isThere = JSInterop.Setup<bool>("document.contains", _ => true).SetResult(true);
        await Assert.ThrowsAsync<JSException>(panel.Show);

        isThere.SetResult(false);
        await panel.Show();
        await panel.DisposeAsync();

        Assert.Equal(["show", "show", "stop"], script.Invocations.Select(call => call.Identifier));
    }

    public sealed class Panel : ScriptComponent
    {
        private ElementReference root;

        [Parameter] public bool IsHidden { get; set; }

        public Task<bool> Start() => StartScript("./panel.js", "start", root);

        public Task Show() => CallScript("show");

        protected override void BuildRenderTree(RenderTreeBuilder builder)
        {
            if (IsHidden)
                return;
            builder.OpenElement(0, "div");
            builder.AddElementReferenceCapture(1, element => root = element);
            builder.CloseElement();
        }
    }
}
