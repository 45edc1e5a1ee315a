using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using CalCities.Collab.Hosting;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.Html;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;
using Microsoft.JSInterop.Infrastructure;

namespace CalCities.Collab.Live;

public sealed class BlazorInternalsTests
{
    [Fact]
    public async Task A_circuit_writes_its_arguments_as_ever_and_describes_no_interface_for_that()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.AddPages();
        await using var services = builder.Services.BuildServiceProvider();
        await using var circuit = services.CreateAsyncScope();
        var settings = BlazorInternals.SettingsOf((JSRuntime)circuit.ServiceProvider.GetRequiredService<IJSRuntime>());
        List<Type> described = [];
        settings.TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { info => described.Add(info.Type) } };
        using var owner = DotNetObjectReference.Create(this);
        var none = new Dictionary<string, Version>(StringComparer.Ordinal);

        var written = JsonSerializer.Serialize<object?[]>([7, "Davis", null, new object(), none, new { MayWrite = true }, owner], settings);

        Assert.Equal("""[7,"Davis",null,{},{},{"mayWrite":true},{"__dotNetObject":1}]""", written);
        Assert.Contains(typeof(int), described);
        Assert.DoesNotContain(described, type => type.IsInterface || type == typeof(Version));
        Assert.Equal(7, Assert.IsType<JsonElement>(JsonSerializer.Deserialize<object>("7", settings)).GetInt32());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Rows_ask_for_an_answer_only_if_the_protected_method_is_gone(bool isGone)
    {
        using var runtime = new Runtime(isGone);
        var channel = new CircuitChannel(runtime);

        channel.Send(new(IsWhole: true, new Dictionary<string, string?>(StringComparer.Ordinal) { ["row"] = "Davis" }));

        Assert.Equal([(isGone, $$$"""patchRows.{{{channel.Id}}} [{"isWhole":true,"parts":{"row":"Davis"}}]""")], runtime.Calls);
    }

    [Fact]
    public void A_runtime_without_the_protected_settings_is_used_as_it_is()
    {
        var services = new ServiceCollection().AddScoped<IJSRuntime, OtherRuntime>();

        BlazorInternals.SerializeArgumentsByType(services);

        using var provider = services.BuildServiceProvider();
        Assert.IsType<OtherRuntime>(provider.GetRequiredService<IJSRuntime>());
    }

    private sealed class OtherRuntime : IJSRuntime
    {
        public ValueTask<TValue> InvokeAsync<TValue>(string identifier, object?[]? args) => default;

        public ValueTask<TValue> InvokeAsync<TValue>(string identifier, CancellationToken cancellationToken, object?[]? args) => default;
    }

    private sealed class Runtime(bool isGone) : JSRuntime
    {
        public List<(bool AsksForAnswer, string Call)> Calls { get; } = [];

        protected override void BeginInvokeJS(
            long taskId, string identifier, string? argsJson, JSCallResultType resultType, long targetInstanceId) =>
            Calls.Add(taskId == 0 && isGone ? throw new MissingMethodException() : (taskId != 0, $"{identifier} {argsJson}"));

        protected override void EndInvokeDotNet(DotNetInvocationInfo invocationInfo, in DotNetInvocationResult invocationResult) =>
            throw new NotSupportedException();
    }
}
