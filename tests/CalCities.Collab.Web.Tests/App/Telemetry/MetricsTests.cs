using System.Text;
using System.Threading.Channels;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Security;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Telemetry;

public sealed class MetricsTests
{
    [Fact]
    public async Task A_collector_named_by_the_standard_variables_hears_kinds_and_numbers_but_no_names()
    {
        var heard = Channel.CreateUnbounded<string>();
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        await using var collector = builder.Build();
        collector.Run(async http => await heard.Writer.WriteAsync(await Body(http.Request)));
        await collector.StartAsync();
        await using var host = await WholeHost.Start(
            $"--OTEL_EXPORTER_OTLP_ENDPOINT={collector.Urls.Single()}", "--OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf",
            "--OTEL_METRIC_EXPORT_INTERVAL=100");
        var member = await host.Join("analyst-of-water", "Analyst", null, Duty.Staff);
        var caller = new Caller(member, await host.Grains.GetGrain<IAccessGrain>(member.Value).Begin("A browser", "test"));

        await host.Services.GetRequiredService<IDoor>().Execute(
            caller, new GroupId("quiet-group"), new("found"), new GroupCommand.Found("Water", GroupKind.PolicyCommittee, ""));

        string[] wanted = ["collab.command.duration", "groups.found", "recorded", "collab.lists.lag", "collab.mail.waiting", "dotnet.gc"];
        using var patience = new CancellationTokenSource(Effort.Patience);
        var told = await heard.Reader.ReadAllAsync(patience.Token)
            .FirstAsync(sent => wanted.All(word => sent.Contains(word, StringComparison.Ordinal)));
        Assert.DoesNotMatch("analyst-of-water|quiet-group", told);
    }

    /// <summary>Protocol buffers hold their strings as they are.</summary>
    private static async Task<string> Body(HttpRequest request)
    {
        using var reader = new StreamReader(request.Body, Encoding.Latin1);
        return await reader.ReadToEndAsync();
    }
}
