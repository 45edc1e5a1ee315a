using System.Text;
using System.Threading.Channels;
using CalCities.Collab.Groups;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Telemetry;

public sealed class MetricsTests
{
    [Fact]
    public async Task A_collector_named_by_the_standard_variables_hears_metrics_and_traces_but_no_names()
    {
        var heard = Channel.CreateUnbounded<string>();
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        await using var collector = builder.Build();
        collector.Run(async http => await heard.Writer.WriteAsync(await Body(http.Request)));
        await collector.StartAsync();
        await using var host = await WholeHost.Start(
            $"--OTEL_EXPORTER_OTLP_ENDPOINT={collector.Urls.Single()}", "--OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf",
            "--OTEL_METRIC_EXPORT_INTERVAL=100", "--OTEL_BSP_SCHEDULE_DELAY=100");
        var member = await host.Join("analyst-of-water", "Analyst", null, Duty.Staff);
        var caller = new Caller(member, await host.Grains.GetGrain<IAccessGrain>(member.Value).Begin("A browser", "test"));

        await host.Services.GetRequiredService<ICommandDispatcher>().Execute(
            caller, new GroupId("quiet-group"), new("found"), new GroupCommand.Found("Water", GroupKind.PolicyCommittee, ""));

        List<string> wanted =
        [
            "collab.command.duration", "recorded", "collab.lists.lag", "collab.steps.parked", "collab.mail.waiting", "dotnet.gc",
            "command groups.found", "commit group",
        ];
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (wanted.Count > 0)
        {
            var sent = await heard.Reader.ReadAsync(patience.Token);
            Assert.DoesNotMatch("analyst-of-water|quiet-group", sent);
            wanted.RemoveAll(word => sent.Contains(word, StringComparison.Ordinal));
        }
    }

    /// <summary>Protocol buffers hold their strings as they are.</summary>
    private static async Task<string> Body(HttpRequest request)
    {
        using var reader = new StreamReader(request.Body, Encoding.Latin1);
        return await reader.ReadToEndAsync();
    }
}
