using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live.Circuits;

/// <summary>
/// The two savings for which Blazor has no public API. They use protected members of JSRuntime, because a circuit accepts no subclass of
/// ours. If .NET removes one, pages work the same and cost more.
/// </summary>
public static class BlazorInternals
{
    /// <summary>Calls a script's function. The browser's answer would cost the host as much as the call.</summary>
    /// <param name="arguments">A JSON array.</param>
    public static async Task CallWithoutAnswer(IJSRuntime script, string function, string arguments)
    {
        try
        {
            if (!Try(script, (function, arguments), static (runtime, call) =>
                    BeginInvokeJS(runtime, taskId: 0, call.function, call.arguments, JSCallResultType.JSVoidResult, 0)))
            {
                await script.InvokeVoidAsync(function, JsonSerializer.Deserialize<object[]>(arguments));
            }
        }
        catch (Exception gone) when (gone is JSDisconnectedException or InvalidOperationException or OperationCanceledException)
        {
            // The browser is disconnected.
        }
    }

    /// <summary>
    /// Saves a sixth of a page's memory. For an argument of type object, System.Text.Json describes each of its type's interfaces, and
    /// keeps that in settings that Blazor makes for each circuit. Call it after Blazor's services are added.
    /// </summary>
    public static void SerializeArgumentsByType(IServiceCollection services)
    {
        if (services.Last(service => service.ServiceType == typeof(IJSRuntime)).ImplementationType is not { } type)
            return;
        var create = ActivatorUtilities.CreateFactory(type, []);
        services.AddScoped(provider =>
        {
            var script = (IJSRuntime)create(provider, null);
            Try(script, new ByRuntimeType(), static (runtime, converter) => SettingsOf(runtime).Converters.Add(converter));
            return script;
        });
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = "get_JsonSerializerOptions")]
    internal static extern JsonSerializerOptions SettingsOf(JSRuntime runtime);

    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern void BeginInvokeJS(
        JSRuntime runtime, long taskId, string function, string? arguments, JSCallResultType result, long target);

    private static bool Try<T>(IJSRuntime script, T given, Action<JSRuntime, T> use)
    {
        try
        {
            use((JSRuntime)script, given);
            return true;
        }
        catch (Exception changed) when (changed is MissingMethodException or InvalidCastException)
        {
            return false;
        }
    }

    private sealed class ByRuntimeType : JsonConverter<object>
    {
        public override object Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            JsonElement.ParseValue(ref reader);

        public override void Write(Utf8JsonWriter writer, object value, JsonSerializerOptions options)
        {
            // Blazor opens each circuit with two empty dictionaries, whose types take 7 KiB to describe.
            if (value.GetType() == typeof(object) || value is System.Collections.IDictionary { Count: 0 })
                writer.WriteRawValue("{}");
            else
                JsonSerializer.Serialize(writer, value, value.GetType(), options);
        }
    }
}
