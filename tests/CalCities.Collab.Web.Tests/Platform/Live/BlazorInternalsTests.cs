using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.JSInterop;

namespace CalCities.Collab.Hosting;

public sealed class ScriptArgumentsTests
{
    [Fact]
    public async Task A_circuit_writes_its_arguments_as_ever_and_describes_no_interface_for_that()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.AddPages();
        await using var services = builder.Services.BuildServiceProvider();
        await using var circuit = services.CreateAsyncScope();
        var settings = ScriptArguments.SettingsOf((JSRuntime)circuit.ServiceProvider.GetRequiredService<IJSRuntime>());
        List<Type> described = [];
        settings.TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { info => described.Add(info.Type) } };
        using var owner = DotNetObjectReference.Create(this);

        var written = JsonSerializer.Serialize<object?[]>([7, "Davis", null, new object(), new { MayWrite = true }, owner], settings);

        Assert.Equal("""[7,"Davis",null,{},{"mayWrite":true},{"__dotNetObject":1}]""", written);
        Assert.Contains(typeof(int), described);
        Assert.DoesNotContain(described, type => type.IsInterface);
        Assert.Equal(7, Assert.IsType<JsonElement>(JsonSerializer.Deserialize<object>("7", settings)).GetInt32());
    }
}
