using System.Text.Json;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Counts;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Demo;

/// <summary>The whole demonstration, filled into a database that already holds an extract.</summary>
public sealed class DemoAfterImportTests
{
    // The demonstration has these two with more versions, and quotes made-up words of the first. The second is imported as a law.
    private static readonly BillId Opposed = new("202520260AB306");
    private static readonly BillId Quoted = new("202520260AB1018"), Enacted = new("202520260SB594");
    private static readonly BillId OnlyImported = new("202520260ACR9003");

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Imported_bills_and_legislators_get_nothing_made_up_and_members_debate_and_vote_on_such_a_bill()
    {
        await using var hub = await GrainHost.Start(null, host =>
        {
            host.AddDemonstration();
            host.Services.Remove(host.Services.Single(one => !one.IsKeyedService && one.ImplementationType == typeof(DemoFill)));
        }, ("Demo:Enabled", "true"), ("Demo:Actors", "false"));
        await Import(hub, "1018");
        await Import(hub, "306");
        string[] imported = [await Record(hub, Quoted), await Record(hub, Enacted)];

        await ActivatorUtilities.CreateInstance<DemoFill>(hub.Services).StartAsync(Cancel);

        Assert.Equal(imported, (string[])[await Record(hub, Quoted), await Record(hub, Enacted)]);
        var player = hub.Services.GetRequiredService<DemoPlayer>();
        Assert.Equal(0, (await player.Ask(CountId.Of(Opposed).Stream)).Version);
        Assert.Equal(0, (await player.Ask(new AcquaintancesId("4").Stream)).Version);
        Assert.NotEmpty((await hub.Services.GetRequiredService<LetterQueries>().SentOn(Opposed, Cancel)).Rows);
        await DebateAndVote(hub.Services.GetRequiredService<DemoClock>(), player);
        var position = await View<PositionView, PositionEvent>(hub, PositionId.Of(OnlyImported).Stream);
        Assert.Equal(Position.Support, Assert.Single(position.Entries).Words.Position);
    }

    /// <summary>Imports the tests' extract with its AB 9001 under this number, and its SB 9002 as SB 594.</summary>
    private static async Task Import(GrainHost hub, string number)
    {
        using var extract = new ExtractFolder();
        foreach (var table in Directory.GetFiles(extract.Path))
        {
            extract.With(Path.GetFileNameWithoutExtension(table),
                rows => rows.Replace("9001", number, StringComparison.Ordinal).Replace("9002", "594", StringComparison.Ordinal));
        }

        Assert.Equal(0, (await BillImport.Of(hub.Services).Run(extract.WithTexts().Path, cancel: Cancel)).Refused);
    }

    /// <summary>Plays the first thread and a committee's last meeting again, on a bill that the demonstration doesn't know.</summary>
    private static async Task DebateAndVote(DemoClock clock, DemoPlayer player)
    {
        var now = clock.GetUtcNow();
        var content = player.Files.Read(new(California.Day(now), now));
        var thread = content.Threads[0] with { Id = new("arbor-week"), Bill = OnlyImported, Acts = [] };
        var item = new DemoItem(ItemKind.Action, "Arbor Week", OnlyImported, new(Position.Support, "", ""), Approves: null, Files: [],
            Docket: false, Moved: null, No: 1, Abstain: 0, RollCall: true);
        var last = content.Meetings.Where(one => one.Group == thread.Group && one.Starts < now).MaxBy(one => one.Starts)!;
        var meeting = last with { Id = new("arbor-week"), Items = [item], Acts = [] };

        foreach (var minute in DemoAct.Numbered("test", [thread, meeting], content).GroupBy(act => act.At).OrderBy(acts => acts.Key))
        {
            clock.StepTo(minute.Key);
            Assert.Empty(await player.Play(minute, Cancel));
        }

        clock.ReturnToPresent();
        await player.CatchUp(Cancel);
    }

    /// <summary>All that the Legislature says of a bill.</summary>
    private static async Task<string> Record(GrainHost hub, BillId id)
    {
        var bill = await View<BillView, BillEvent>(hub, id.Stream);
        Assert.NotEmpty(bill.History);
        return JsonSerializer.Serialize(
            new { bill.Subject, bill.Place, bill.Authors, bill.Versions, bill.Words, bill.Analyses, bill.History, bill.RollCalls });
    }

    private static async Task<TView> View<TView, TEvent>(GrainHost hub, StreamId stream)
        where TView : class, IView<TView, TEvent>
        where TEvent : class
    {
        var grain = hub.Grains.GetGrain<IStreamGrain<TEvent>>(GrainId.Create(stream.Type, stream.Key));
        return (await grain.ReadAfter(0)).Events.Aggregate(TView.Blank(stream), TView.Fold);
    }
}
