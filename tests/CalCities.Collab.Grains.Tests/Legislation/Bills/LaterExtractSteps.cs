using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>
/// Steps for tests of later extracts. Each test begins on October 1, 2026, after an import of the tests' extract. The league supports
/// AB 9001, and a mayor follows it.
/// </summary>
public abstract class LaterExtractSteps(string database) : IAsyncLifetime
{
    protected static readonly BillId Trees = SomeBills.Number.Id;

    private KeptDatabase kept = null!;
    private int changes;

    protected static CancellationToken Cancel => TestContext.Current.CancellationToken;
    protected ExtractFolder Folder { get; } = new();
    protected LaterClock Clock { get; } = DuringSession.Clock();
    protected GrainHost Hub { get; private set; } = null!;
    protected MemberId Staff { get; private set; }
    protected MemberId Mayor { get; private set; }

    public async ValueTask InitializeAsync()
    {
        kept = await KeptDatabase.New(database);
        Hub = await GrainHost.Start(kept.ConnectionString, builder => builder.Services.AddSingleton<TimeProvider>(Clock));
        Staff = await Hub.Join("staff", "Staff", null, Duty.Staff);
        Mayor = await Hub.Join("mayor", "Mayor", "Davis");
        await Import();
        await Do<PositionCommand, PositionEvent>(
            Staff, PositionId.Of(Trees), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3"));
        await Do<FollowingCommand, FollowingEvent>(Mayor, FollowingId.Of(Mayor), new FollowingCommand.Follow(SubjectId.Of(Trees.Stream)));
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        Folder.Dispose();
        if (Hub is not null)
            await Hub.DisposeAsync();
        if (kept is not null)
            await kept.DisposeAsync();
    }

    protected void SetDay(int year, int month, int day) =>
        Clock.Later = California.At(new(year, month, day), new(12, 0)) - TestClock.Now;

    protected async Task<ImportResult> Import()
    {
        var result = await BillImport.Of(Hub.Services).Run(Folder.Path, cancel: Cancel);
        await Hub.CaughtUp();
        return result;
    }

    protected Task<Outcome> Try<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Hub.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId(Guid.NewGuid().ToString("N")), command, Cancel);

    protected async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        Assert.IsType<Outcome.Recorded>(await Try(by, to, command));
        await Hub.CaughtUp();
    }

    /// <summary>Gives a bill of the extract another time of its last change.</summary>
    protected void Changed(string bill, string day) => Folder.With("BILL_TBL", text => string.Join('\n',
        from line in text.Split('\n')
        let fields = line.Split('\t')
        select fields[0] == $"`{bill}`" ? string.Join('\t', [.. fields[..13], $"{day} 09:00:00", .. fields[14..]]) : line));

    /// <summary>Adds a step to the history of AB 9001.</summary>
    protected void AddStep(string day, string words, string status = "In Committee Process", string applied = "Applied")
    {
        changes++;
        Changed(Trees.Value, day);
        Folder.With("BILL_HISTORY_TBL", text => $"{text}`{Trees}`\t{900 + changes}\t{day} 00:00:00\t`{words}`\t`x`\t{day} 09:00:00\t"
            + $"{10 + changes}\t`1`\t`{applied}`\t`Assembly`\t`Committee`\t`CX15`\t`{status}`\n");
    }

    protected async Task<BillRow> Row(BillId bill) =>
        Assert.Single(await Hub.Services.GetRequiredService<BillQueries>().Named([bill], Cancel));

    /// <summary>What the mayor's inbox says of bills, the newest first, without reminders of letters.</summary>
    protected async Task<string[]> Notices() =>
        [.. (await Hub.Services.GetRequiredService<InboxQueries>().Of(Mayor, Cancel)).Rows
            .Where(row => row.Kind != InboxKind.Letters).Select(row => row.Excerpt)];

    protected async Task<TView> View<TView, TEvent>(StreamId stream) where TView : class, IView<TView, TEvent> where TEvent : class =>
        (await Hub.Grains.GetGrain<IStreamGrain<TEvent>>(GrainId.Create(stream.Type, stream.Key)).ReadAfter(0))
        .Events.Aggregate(TView.Blank(stream), TView.Fold);
}
