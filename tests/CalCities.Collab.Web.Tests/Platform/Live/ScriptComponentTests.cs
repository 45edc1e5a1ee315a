using Bunit;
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

    public sealed class Panel : ScriptComponent
    {
        public Task<bool> Start() => StartScript("./panel.js", "start", default);

        public Task Show() => CallScript("show");
    }
}
