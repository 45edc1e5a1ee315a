using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Letters;

/// <summary>Letters through the real dispatcher, grains, log, feed and index.</summary>
public abstract class LetterIndexContract(string database)
{
    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly Addressee Committee = new(AddresseeKind.Committee, "CX15", "Assembly Local Government Committee");

    [Fact]
    public async Task A_letter_is_in_its_city_s_list_from_its_first_word_and_in_everyone_s_once_it_was_sent()
    {
        await using var kept = await KeptDatabase.New(database);
        await using var hub = await GrainHost.Start(kept.ConnectionString);
        var queries = hub.Services.GetRequiredService<LetterQueries>();
        var (davis, staff) = (await hub.Join("davis", "Mayor", "Davis"), await hub.Join("staff", "Legislative staff", null, Duty.Staff));
        var program = new Actor.Program("test");
        Recorded(await hub.Dispatcher.Execute(program, new CityId("davis"), new("city"), new CityCommand.Register("Davis", "Yolo", new GroupId("sacramento-valley")), Cancel));
        Recorded(await hub.Dispatcher.Execute(program, Bill, new("bill"), new BillCommand.Observe(SomeBills.Observed), Cancel));
        Recorded(await hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("position"), new PositionCommand.TakeUnderPolicy(new(Position.OpposeUnlessAmended, "fees stay", ""), "Summary, p. 12"), Cancel));
        Recorded(await hub.Dispatcher.Execute(Caller.InProcess(staff), SampleLetterId.Of(Bill), new("sample"), new SampleCommand.Write("The {city} opposes {bill}."), Cancel));

        await Do(new LetterCommand.Begin(Committee, "City of Davis"));
        await hub.CaughtUp();
        var draft = new LetterRow(new("davis"), "Davis", "Yolo", new("sacramento-valley"), Bill, "AB 9001", 1, Position.OpposeUnlessAmended, "fees stay", false, AddresseeKind.Committee, Committee.Name, LetterProgress.Draft, null, "");
        Assert.Equal([draft], (await queries.Of(new CityId("davis"), Cancel)).Rows);
        Assert.Empty((await queries.SentOn(Bill, Cancel)).Rows);
        Assert.Equal([new(Bill, "AB 9001", Position.OpposeUnlessAmended)], (await queries.Samples("", Cancel)).Rows);
        Assert.Equal([draft], (await queries.Of(new CityId("davis"), "20252026", Cancel)).Rows);
        Assert.Empty((await queries.Of(new CityId("davis"), "20232024", Cancel)).Rows);
        Assert.Empty((await queries.Samples("20272028", Cancel)).Rows);

        var today = California.Day(TestClock.Now);
        foreach (var command in new LetterCommand[] { new LetterCommand.Fill(1, LetterText.Signer, "Mayor"), new LetterCommand.Authorise(1, new(AuthorityKind.Council, new(2025, 3, 4))), new LetterCommand.Finish(1), new LetterCommand.MarkSent(1, today) })
            await Do(command);
        await hub.CaughtUp();
        Assert.Equal([draft with { Stage = LetterProgress.Sent, On = today, By = "Mayor, Davis" }], (await queries.SentOn(Bill, Cancel)).Rows);

        await Do(new LetterCommand.MarkUnsent(1));
        await hub.CaughtUp();
        Assert.Empty((await queries.SentOn(Bill, Cancel)).Rows);
        Assert.Equal([draft with { Stage = LetterProgress.Finished }], (await queries.Of(new CityId("davis"), Cancel)).Rows);
        await Do(new LetterCommand.Reopen(1));
        await hub.CaughtUp();
        Assert.Equal([draft], (await queries.Of(new CityId("davis"), Cancel)).Rows);

        async Task Do(LetterCommand command) =>
            Recorded(await hub.Dispatcher.Execute(Caller.InProcess(davis), CityLettersId.Of(new("davis"), Bill), new(Guid.NewGuid().ToString("N")), command, Cancel));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static void Recorded(Outcome outcome) => Assert.IsType<Outcome.Recorded>(outcome);
}

public sealed class SqliteLetterIndexTests() : LetterIndexContract("SQLite");

public sealed class PostgresLetterIndexTests() : LetterIndexContract("PostgreSQL");
