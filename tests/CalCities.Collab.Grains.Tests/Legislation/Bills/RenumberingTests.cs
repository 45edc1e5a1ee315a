using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bills;

/// <summary>A measure with a private discussion, a follower and the Board's vote gets another number.</summary>
public abstract class RenumberingContract(string database) : IAsyncLifetime
{
    private static readonly BillId Old = new("202520260USHR49"), New = new("202720280USHR50"), Bill = SomeBills.Number.Id;
    private static readonly BodyMotion Motion = new(GroupId.Board, "Board", GroupPower.Decides, new("june"), 1, 1, 1);

    private KeptDatabase kept = null!;
    private GrainHost hub = null!;
    private GroupId eq;
    private MemberId staff, davis;
    private int sent;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private BillQueries Bills => hub.Services.GetRequiredService<BillQueries>();

    public async ValueTask InitializeAsync()
    {
        kept = await KeptDatabase.New(database);
        hub = await GrainHost.Start(kept.ConnectionString);
        eq = await hub.Found("eq", "Environmental Quality");
        staff = await hub.Join("staff", "Staff", null, Duty.Staff);
        davis = await hub.Join("davis", "Mayor", "Davis", seats: (eq, Role.Chair));
        await Do(staff, Old, new BillCommand.Enter(Old.Number!, "Local taxes", new("Proponents", "", null, "")));
        await Do(staff, Old, new BillCommand.AddVersion("Text", California.Day(TestClock.Now), new("text.pdf", new('a', 64))));
        await Do(davis, new ThreadId("taxes"), new ThreadCommand.Open(eq, Old, "Taxes", Readers.GroupOnly));
        await Do(davis, FollowingId.Of(davis), new FollowingCommand.Follow(SubjectId.Of(Old.Stream)));
        await Vote(ResolutionStatus.Adopted);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await hub.DisposeAsync();
        await kept.DisposeAsync();
    }

    [Fact]
    public async Task Everything_follows_it_to_its_new_number_and_back_and_so_does_a_corrected_vote()
    {
        var june = Motion.Meeting;
        var add = new MeetingCommand.AddItem(new(ItemKind.Action, "H.R. 49: taxes", Old, null, []));
        await Do(staff, june, new MeetingCommand.Schedule(eq, "June", false, TestClock.Now.AddDays(7), new("K Street", "", "", "", false)));
        foreach (var command in new MeetingCommand[] { add, new MeetingCommand.PostAgenda(), add })
            await Do(staff, june, command);

        await Do(staff, Old, new BillCommand.Renumber(New));
        await Do(staff, june, add);

        var meeting = (await hub.Grains.GetGrain<IMeetingGrain>(june.Value).ReadAfter(0)).Events
            .Aggregate(MeetingView.Blank(june.Stream), MeetingView.Fold);
        Assert.Equal([(Old, "H.R. 49: taxes"), (New, "H.R. 50: taxes"), (New, "H.R. 50: taxes")],
            meeting.Plan!.Items.Select(item => (item.Text.Bill!.Value, item.Text.Title)));
        Assert.Equal(("H.R. 50", "taxes", ""), (await WithPositions(), await ThreadsOn(New), await ThreadsOn(Old)));
        Assert.True(await IsFresh(New));
        Assert.Equal(2, (await Bills.Find(new() { FollowedBy = davis }, Cancel)).Total);
        Assert.Equal("H.R. 49 (2025–26) is now H.R. 50 (2027–28).", await LastNotice());
        Assert.Equal("202520261USHR49", (await Bills.NumberFor("20252026", "USHR", 49, Cancel)).Id.Value);
        var tookOver = (await hub.Grains.GetGrain<IBillGrain>(New.Value).ReadAfter(0)).Events[^1];
        Assert.True(BillVisibility.For(By.Person("ojai").Looking(), BillView.Unknown, tookOver)!.Event
            is BillEvent.TookOver { Threads: [], Followers: [] });

        await Vote(ResolutionStatus.TakenBack);
        Assert.Equal("", await WithPositions());
        await Vote(ResolutionStatus.Adopted);

        foreach (var (from, to) in new[] { (New, Old), (Old, New) })
        {
            await Do(staff, from, new BillCommand.Renumber(to));
            Assert.Equal(($"{to.Number}", "taxes", ""), (await WithPositions(), await ThreadsOn(to), await ThreadsOn(from)));
        }
    }

    [Fact]
    public async Task Tied_to_a_bill_its_position_needs_confirming_and_an_undo_takes_back_only_what_it_brought()
    {
        await hub.Dispatcher.Execute(new Actor.Program("test"), Bill, new("seen"), new BillCommand.Observe(SomeBills.Observed), Cancel);
        await Do(davis, new ThreadId("own"), new ThreadCommand.Open(eq, Bill, "Trees", Readers.GroupOnly));

        await Do(staff, Old, new BillCommand.Renumber(Bill));
        Assert.Equal(($"{Bill.Number}", "own taxes", false), (await WithPositions(), await ThreadsOn(Bill), await IsFresh(Bill)));

        await Do(staff, Old, new BillCommand.Renumber(null));
        Assert.Equal(("H.R. 49", "own", "taxes"), (await WithPositions(), await ThreadsOn(Bill), await ThreadsOn(Old)));
    }

    private async Task<bool> IsFresh(BillId bill) =>
        ((PositionFact)(await hub.Grains.FactOf(PositionId.Of(bill)))!).IsFreshOn((await hub.Grains.FactOf(bill))!.Prints);

    private async Task<string> WithPositions() =>
        string.Join(' ', (await Bills.Find(new() { HasPosition = true }, Cancel)).Rows.Select(row => row.Number));

    private async Task<string> ThreadsOn(BillId bill) => string.Join(' ',
        (await hub.Services.GetRequiredService<ThreadQueries>().On(bill, Cancel)).Rows
        .Select(row => row.Thread.Value).Order(StringComparer.Ordinal));

    private async Task<string> LastNotice() => (await hub.Services.GetRequiredService<InboxQueries>().Of(davis, Cancel)).Rows
        .First(row => row.Type == MeasureNotices.Renumbered).Notice.Sentence;

    private async Task Vote(ResolutionStatus standing)
    {
        var resolve = new PositionCommand.Resolve(Motion, new(Position.Oppose, "", ""), standing, TestClock.Now);
        Assert.IsType<Outcome.Recorded>(await hub.ByRule(ResolveWhenVoted.Name, PositionId.Of(Old), $"r{++sent}", resolve));
        await hub.CaughtUp();
    }

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Caller.InProcess(by), to, new($"c{++sent}"), command, Cancel));
        await hub.CaughtUp();
    }
}

public sealed class SqliteRenumberingTests() : RenumberingContract("SQLite");

public sealed class PostgresRenumberingTests() : RenumberingContract("PostgreSQL");
