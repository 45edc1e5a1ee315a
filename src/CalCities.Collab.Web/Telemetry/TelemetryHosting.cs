using CalCities.Collab.Settings;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging.Console;
using OpenTelemetry;
using OpenTelemetry.Resources;

namespace CalCities.Collab.Telemetry;

/// <summary>What the hub tells of itself: its log, and metrics and traces where OpenTelemetry's variables name a collector.</summary>
internal static class TelemetryHosting
{
    private const string Time = "yyyy-MM-dd'T'HH:mm:ss.fff'Z'";

    private static readonly string[] Meters =
        [HubMetrics.Name, "Microsoft.AspNetCore.Hosting", "Microsoft.AspNetCore.Components.Server.Circuits", "System.Runtime"];

    /// <summary>After all that wraps the dispatcher.</summary>
    public static void AddTelemetry(this WebApplicationBuilder builder)
    {
        var settings = builder.Configuration;
        // Programs that read the log learn of a start from the framework's entries. People get one line, from HostLife.
        if (!IsForPeople(settings))
            settings["Logging:LogLevel:Microsoft.Hosting.Lifetime"] ??= "Information";
        if (IsJson(settings))
            builder.Logging.AddJsonConsole(json => (json.UseUtcTimestamp, json.TimestampFormat) = (true, Time));
        else if (IsForPeople(settings))
            builder.Logging.AddSimpleConsole(OneLine);
        if (settings["OTEL_EXPORTER_OTLP_ENDPOINT"] is { Length: > 0 })
            Export(builder.Services);
    }

    /// <summary>True if the log has its default text format.</summary>
    public static bool IsForPeople(IConfiguration settings) => !IsJson(settings) && settings["Logging:Console:FormatterName"] is null;

    private static bool IsJson(IConfiguration settings) =>
        "json".Equals(HubSettings.LogFormat.In(settings), StringComparison.OrdinalIgnoreCase);

    private static void OneLine(SimpleConsoleFormatterOptions text) =>
        (text.SingleLine, text.UseUtcTimestamp, text.TimestampFormat) = (true, true, $"{Time} ");

    /// <summary>Only commands are traced. A request's span holds its address, and those of sign-in links and feeds are secrets.</summary>
    private static void Export(IServiceCollection services)
    {
        services.AddSingleton<HubMetrics>();
        services.AddHostedService(provider => provider.GetRequiredService<HubMetrics>());
        var dispatcher = services.Last(service => service.ServiceType == typeof(ICommandDispatcher)).ImplementationFactory!;
        services.Replace(ServiceDescriptor.Singleton<ICommandDispatcher>(provider =>
            new CountingDispatcher((ICommandDispatcher)dispatcher(provider), provider.GetRequiredService<HubMetrics>())));
        services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService("collab").AddEnvironmentVariableDetector())
            .WithMetrics(metrics => metrics.AddMeter(Meters))
            .WithTracing(tracing => tracing.AddSource(Tracing.SourceName))
            .WithLogging()
            .UseOtlpExporter();
    }
}
