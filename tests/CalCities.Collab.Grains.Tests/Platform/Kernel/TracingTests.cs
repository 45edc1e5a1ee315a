using System.Collections.Concurrent;
using System.Diagnostics;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Runtime.Placement;

namespace CalCities.Collab.Kernel;

/// <summary>A listener hears every hub of the process, so each test picks out the traces that it started.</summary>
public sealed class TracingTests : IDisposable
{
    private static readonly string[] ToPolicyAndItsCommit =
    [
        "command notebooks.shut [outcome=recorded]",
        "  decide notebook []",
        "  commit notebook [outcome=recorded]",
        "    rule copy-when-shut []",
        "      command notebooks.write [outcome=recorded]",
        "        decide notebook []",
        "        commit notebook [outcome=recorded]",
    ];

    private readonly AsyncLocal<bool> isThisTest = new();
    private readonly ConcurrentQueue<Activity> spans = [], roots = [];
    private readonly ActivityListener listener;

    public TracingTests() => ActivitySource.AddActivityListener(listener = new()
    {
        ShouldListenTo = source => source.Name == Tracing.SourceName,
        Sample = (ref _) => ActivitySamplingResult.AllDataAndRecorded,
        ActivityStarted = span =>
        {
            spans.Enqueue(span);
            if (isThisTest.Value && span.ParentSpanId == default)
                roots.Enqueue(span);
        },
    });

    public void Dispose() => listener.Dispose();

    [Fact]
    public async Task A_trace_follows_a_command_to_its_commit_and_its_policies_and_holds_nothing_of_who_sent_what()
    {
        await using var hub = await GrainHost.Start();
        var member = await hub.Join("eq-chair", "Mayor", "Davis");
        using var request = new Activity("request").AddBaggage("member", member.Value).Start();

        isThisTest.Value = true;
        await hub.Dispatcher.Execute(member, new NotebookId("private"), new("shut"), new NotebookCommand.Shut());
        await hub.Dispatcher.Execute(member, new NotebookId("private"), new("late"), new NotebookCommand.Write("My ballot"));
        await hub.CaughtUp();

        string[] refused = ["command notebooks.write [outcome=refused]", "  decide notebook []"];
        Assert.Equal(ToPolicyAndItsCommit.Concat(refused), roots.SelectMany(Tree));
        Assert.All(roots, root => Assert.NotEqual(request.TraceId, root.TraceId));
        Assert.Same(request, Activity.Current);
    }

    [Fact]
    public async Task A_trace_crosses_hosts()
    {
        Needs.Postgres();
        await using var database = await KeptDatabase.New("PostgreSQL");
        await using var first = await GrainHost.Start(database.ConnectionString);
        await using var second = await GrainHost.Start(database.ConnectionString);

        isThisTest.Value = true;
        foreach (var (i, hub) in Enumerable.Repeat<GrainHost[]>([first, second], 10).SelectMany(pair => pair).Index())
        {
            await PlaceNotebook($"n{i}", hub == first ? second : first);
            await hub.Dispatcher.Execute(new Actor.Program("test"), new NotebookId($"n{i}"), new("shut"), new NotebookCommand.Shut());
        }

        await first.CaughtUp();

        var grains = await first.Grains.GetGrain<IManagementGrain>(0).GetDetailedGrainStatistics();
        Assert.Equal(2, grains.Where(grain => grain.GrainId.Type.ToString() == "notebook").DistinctBy(grain => grain.SiloAddress).Count());
        Assert.Equal(20, roots.Count);
        Assert.All(roots, root => Assert.Equal(ToPolicyAndItsCommit, Tree(root)));
    }

    /// <summary>Without the hint Orleans places a grain by the hosts' load, and may put all on one.</summary>
    private static async Task PlaceNotebook(string key, GrainHost host)
    {
        RequestContext.Set(IPlacementDirector.PlacementHintKey, host.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress);
        await host.Grains.GetGrain<INotebookGrain>(key).CommittedVersion();
        RequestContext.Remove(IPlacementDirector.PlacementHintKey);
    }

    /// <summary>A line for the span and each below it, with everything that it carries.</summary>
    private IEnumerable<string> Tree(Activity span)
    {
        var carried = span.TagObjects.Select(tag => $"{tag.Key}={tag.Value}")
            .Concat(span.Baggage.Select(item => item.Key)).Concat(span.Events.Select(e => e.Name));
        var children = spans.Where(child => child.TraceId == span.TraceId && child.ParentSpanId == span.SpanId);
        return [$"{span.DisplayName} [{string.Join(' ', carried)}]{span.StatusDescription}", .. children.SelectMany(Tree).Select(Indent)];

        static string Indent(string line) => $"  {line}";
    }
}
