using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.JSInterop;

namespace CalCities.Collab.Hosting;

/// <summary>
/// Writes what a circuit hands to a script as the type that it is. Left alone, System.Text.Json first describes each of the type's
/// interfaces, thirty for a number, and keeps that in settings of which Blazor makes one for each circuit: a sixth of a page's memory.
/// </summary>
internal sealed class ScriptArguments : JsonConverter<object>
{
    private static readonly ScriptArguments Instance = new();

    /// <summary>Call it after Blazor's services are added.</summary>
    public static void AddTo(IServiceCollection services)
    {
        var blazors = services.Last(service => service.ServiceType == typeof(IJSRuntime));
        var create = ActivatorUtilities.CreateFactory(blazors.ImplementationType!, []);
        services.AddScoped<IJSRuntime>(provider =>
        {
            var script = (JSRuntime)create(provider, null);
            SettingsOf(script).Converters.Add(Instance);
            return script;
        });
    }

    /// <summary>They are meant for subclasses, and a circuit takes no other than Blazor's own.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_JsonSerializerOptions")]
    internal static extern JsonSerializerOptions SettingsOf(JSRuntime script);

    public override object Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        JsonElement.ParseValue(ref reader);

    public override void Write(Utf8JsonWriter writer, object value, JsonSerializerOptions options)
    {
        if (value.GetType() == typeof(object))
            writer.WriteRawValue("{}");
        else
            JsonSerializer.Serialize(writer, value, value.GetType(), options);
    }
}
