using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Extracts;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Hearings;

/// <summary>Hearings out of extracts, on a real host with both databases. The extract's last change is of October 11, 2025, and the hub's clock stands at noon of the day after.</summary>
public abstract class HearingImportContract(string database) : IAsyncLifetime
{
    private static readonly BillId Trees = new("202520260AB9001");
    private static readonly HearingId First = new("CX15-2025-10-15"), Second = new("CX15-2025-10-22"), Past = new("CX15-2025-03-12"), Floor = new("AFLOOR-2025-10-14");

    private readonly ExtractFolder folder = new();
    private KeptDatabase kept = null!;
    private GrainHost? hub;

    public async ValueTask InitializeAsync()
    {
        kept = await KeptDatabase.New(database);
        var clock = new LaterClock { Later = California.At(Today, new(12, 0)) - TestClock.Now };
        hub = await GrainHost.Start(kept.ConnectionString, builder => builder.Services.AddSingleton<TimeProvider>(clock));
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        folder.Dispose();
        if (hub is not null)
            await hub.DisposeAsync();
        if (kept is not null)
            await kept.DisposeAsync();
    }

    [Fact]
    public async Task Hearings_agendas_and_floor_files_come_in_and_a_repeat_changes_nothing()
    {
        Hears((Trees, First), (new("202520260SB9002"), First), (Trees, Past));
        Write("COMMITTEE_AGENDA_TBL",
            "`CX15`\t`L. Gov.`\t2025-10-15 00:00:00\t`1:30 p.m.`\t`State Capitol, Room 447`\t`IN FILE  ORDER`\tNULL\tNULL\tNULL",
            "`CX15`\t`Asm. L. Gov.`\t2025-10-15 00:00:00\t`Upon call of the chair`\tNULL\tNULL\tNULL\t`1021 O Street`\t`1100`",
            "`JT12`\t`Joint Hearing`\t2025-10-15 00:00:00\t`9 a.m.`\tNULL\tNULL\tNULL\tNULL\tNULL");
        Write("DAILY_FILE_TBL",
            "`202520260SB9002`\t`AF0250`\tNULL\t`7`\t2025-10-14 00:00:00\t`Primero`\t`x`\t2025-10-13 20:00:00\t`0`\tNULL",
            "`202520260AB9001`\t`AF0240`\tNULL\t`8`\t2025-10-14 00:00:00\tNULL\t`x`\t2025-10-13 20:00:00\t`0`\tNULL");

        Assert.Equal(0, (await Import()).Refused);

        var hearing = await View(First);
        Assert.Equal(("Local Government", "AB 9001, SB 9002"), (hearing.Committee, Numbers(hearing)));
        Assert.Equal([new("1:30 p.m.", "State Capitol, Room 447", "IN FILE ORDER"), new Sitting("Upon call of the chair", "1021 O Street, Room 1100", "")], hearing.Sittings);
        Assert.Equal("SB 9002, AB 9001", Numbers(await View(Floor)));
        var rows = (await Queries.Between(new(2025, 10, 1), new(2025, 10, 31))).Rows;
        Assert.Equal([("Assembly floor", null, 2), ("Assembly Local Government", new TimeOnly(13, 30), 2)], rows.Select(row => (row.Committee, row.Clock, row.Count)));
        Assert.Equal([Past, Floor, First], (await Queries.Of(Trees)).Rows.Select(row => row.Hearing));

        // The rows of a table come in any order.
        await File.WriteAllLinesAsync(folder["COMMITTEE_AGENDA_TBL"], (await File.ReadAllLinesAsync(folder["COMMITTEE_AGENDA_TBL"], Cancel)).Reverse(), Cancel);
        var head = await Store.Head();
        Assert.Equal(0, (await Import()).Events);
        Assert.Equal(head, await Store.Head());
    }

    [Fact]
    public async Task What_a_snapshot_lists_no_longer_was_moved_or_is_no_longer_scheduled_but_a_delta_and_a_day_that_is_over_say_nothing()
    {
        Hears((Trees, First), (new("202520260SB9002"), First), (Trees, Past));
        await Import();

        // A delta: the tables that hardly ever change aren't there.
        var locations = File.ReadAllText(folder["LOCATION_CODE_TBL"]);
        File.Delete(folder["LOCATION_CODE_TBL"]);
        Hears((new("202520260ACR9003"), First));
        await Import();
        Assert.Equal([HearingStatus.Set, HearingStatus.Set, HearingStatus.Set], (await View(First)).Bills.Select(bill => bill.Status));

        File.WriteAllText(folder["LOCATION_CODE_TBL"], locations);
        Hears((Trees, Second));
        await Import();

        Assert.Equal([("AB 9001", HearingStatus.Moved, Second.Day), ("ACR 9003", HearingStatus.Gone, null), ("SB 9002", HearingStatus.Gone, (DateOnly?)null)],
            (await View(First)).Bills.Select(bill => (bill.Number, bill.Status, bill.MovedTo)));
        Assert.Equal([HearingStatus.Set], (await View(Second)).Bills.Select(bill => bill.Status));
        Assert.Equal([HearingStatus.Set], (await View(Past)).Bills.Select(bill => bill.Status));

        // Listed again as it was before.
        Hears((Trees, First));
        await Import();
        Assert.Equal(HearingStatus.Set, (await View(First)).Find(Trees)!.Status);
    }

    [SqliteFact]
    public async Task A_bill_that_stood_on_two_days_and_keeps_the_later_one_has_moved_there()
    {
        Hears((Trees, First), (Trees, Second));
        await Import();
        Hears((Trees, Second));
        await Import();

        Assert.Equal((HearingStatus.Moved, Second.Day), ((await View(First)).Find(Trees)!.Status, (await View(First)).Find(Trees)!.MovedTo));
        Assert.Equal(HearingStatus.Set, (await View(Second)).Find(Trees)!.Status);
    }

    /// <summary>As three Senate bills of February 2025 did, whose histories alone were left.</summary>
    [SqliteFact]
    public async Task One_number_that_vanishes_from_a_whole_session_holds_back_no_news_of_hearings()
    {
        var bills = await File.ReadAllLinesAsync(folder["BILL_TBL"], Cancel);
        string[] many = [.. bills, .. Enumerable.Range(1, 600).Select(number => bills[0].Replace("AB9001`\t`2", $"AB{number}`\t`2", StringComparison.Ordinal).Replace("\t9001\t", $"\t{number}\t", StringComparison.Ordinal).Replace("`20250AB900199INT`", "NULL", StringComparison.Ordinal))];
        await File.WriteAllLinesAsync(folder["BILL_TBL"], many, Cancel);
        Hears((Trees, First));
        Assert.Equal(0, (await Import()).Refused);

        await File.WriteAllLinesAsync(folder["BILL_TBL"], many[..^1], Cancel);
        Hears((Trees, Second));
        await Import();

        Assert.Equal(HearingStatus.Moved, (await View(First)).Find(Trees)!.Status);
    }

    /// <summary>The row of a bill that isn't heard is damaged, or counts no more.</summary>
    [Theory]
    [InlineData("2025-02-06 10:00:00", "soon")]
    [InlineData("`Y`\t`HS_INT`\t2025-02-06", "`N`\t`HS_INT`\t2025-02-06")]
    public async Task One_bad_row_of_a_bill_holds_back_no_news_of_the_other_bills_hearings(string row, string bad)
    {
        Hears((Trees, First));
        await Import();

        folder.With("BILL_TBL", text => text.Replace(row, bad, StringComparison.Ordinal));
        Hears((Trees, Second));
        Assert.Equal(3, (await Import()).Bills);

        Assert.Equal(HearingStatus.Moved, (await View(First)).Find(Trees)!.Status);
    }

    /// <summary>Each is new on the day that the other one left.</summary>
    [SqliteFact]
    public async Task Bills_that_change_days_with_each_other_have_moved_and_their_followers_hear_nothing_else()
    {
        await Import();
        var (taxes, follower) = (new BillId("202520260SB9002"), await hub!.Join("follower", "Council Member", "Danville", Duty.Follower));
        foreach (var bill in new[] { Trees, taxes })
            Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Caller.InProcess(follower), FollowingId.Of(follower), new($"follow-{bill}"), new FollowingCommand.Follow(SubjectId.Of(bill.Stream))));
        await hub.CaughtUp();
        var (sooner, later) = (HearingId.Of("CX15", Today.AddDays(8)), HearingId.Of("CX15", Today.AddDays(15)));
        Hears((Trees, sooner), (taxes, later));
        await Import();

        Hears((Trees, later), (taxes, sooner));
        var result = await Import();

        Assert.Equal(
            new[] { $"AB 9001: Set for hearing {Day(sooner)}.", $"AB 9001: {Day(sooner)} hearing moved to {Day(later)}.", $"SB 9002: Set for hearing {Day(later)}.", $"SB 9002: {Day(later)} hearing moved to {Day(sooner)}." }.Order(StringComparer.Ordinal),
            (await Told(follower, withBill: true)).Order(StringComparer.Ordinal));
        Assert.Equal(4, result.Events);

        static string Day(HearingId hearing) => hearing.Day.ToString("MMMM d", CultureInfo.InvariantCulture);
    }

    /// <summary>"In committee: Set, first hearing. Hearing canceled …" names no day, and a day's news has no list to miss the bill on.</summary>
    [Theory, InlineData(true), InlineData(false)]
    public async Task A_hearing_that_the_Assembly_calls_off_is_off_and_its_followers_hear_it_once(bool isWhole)
    {
        var (next, later) = (HearingId.Of("CX15", Today.AddDays(8)), HearingId.Of("CX15", Today.AddDays(15)));
        Hears((Trees, next), (Trees, later));
        await Import();
        var follower = await Follows(Trees);

        Reports("In committee: Set,  first hearing. Hearing canceled at the request of author.", 1);
        Hears((Trees, later));
        if (!isWhole)
            folder.Without("LOCATION_CODE_TBL", "COMMITTEE_HEARING_TBL");
        await Import();

        Assert.Equal([HearingStatus.Cancelled, HearingStatus.Set], [(await View(next)).Find(Trees)!.Status, (await View(later)).Find(Trees)!.Status]);
        Reports("Re-referred to Com. on  L. GOV.", 2);   // the history comes whole with every change
        await Import();
        Assert.Equal(HearingStatus.Set, (await View(later)).Find(Trees)!.Status);
        Assert.Equal(["In committee: Set, first hearing. Hearing canceled at the request of author."], await Told(follower));
    }

    [SqliteFact]
    public async Task A_hearing_that_is_put_off_is_told_and_so_is_the_day_on_which_it_is_held_instead()
    {
        var (first, second) = (HearingId.Of("CX15", Today.AddDays(8)), HearingId.Of("CX15", Today.AddDays(15)));
        Hears((Trees, first));
        await Import();
        var follower = await Follows(Trees);

        Reports("In committee: Hearing postponed by committee.", 1);
        Hears((Trees, second));
        await Import();

        Assert.Equal([$"Set for hearing {second.Day.ToString("MMMM d", CultureInfo.InvariantCulture)}.", "In committee: Hearing postponed by committee."], await Told(follower));
    }

    [Fact]
    public async Task Lists_have_the_room_that_staff_know_before_the_Legislature_s()
    {
        var hearing = HearingId.Of("CX15", Today.AddDays(8));
        Hears((Trees, hearing));
        Write("COMMITTEE_AGENDA_TBL", $"`CX15`\t`Asm. L. Gov.`\t{hearing.Day:yyyy-MM-dd} 00:00:00\t`1:30 p.m.`\t`State Capitol, Room 447`\tNULL\tNULL\tNULL\tNULL");
        await Import();
        var staff = await hub!.Join("staff", "Staff", null, Duty.Staff);

        Assert.Equal(["State Capitol, Room 447", "1021 O Street, Room 1100", "State Capitol, Room 447"], [await Room(), await Room("1021 O Street, Room 1100"), await Room("")]);

        async Task<string> Room(string? said = null)
        {
            if (said is not null)
                Assert.IsType<Outcome.Recorded>(await hub!.Dispatcher.Execute(Caller.InProcess(staff), hearing, new($"room-{said.Length}"), new HearingCommand.Arrange(new("", said, "", null, false))));
            await hub!.CaughtUp();
            return Assert.Single((await Queries.Between(hearing.Day, hearing.Day)).Rows).Room;
        }
    }

    [Fact]
    public async Task A_bill_of_which_every_report_was_taken_back_was_not_heard()
    {
        var hearing = HearingId.Of("CX15", Today);
        Hears((Trees, hearing));
        await Import();
        var staff = await hub!.Join("staff", "Staff", null, Duty.Staff);

        Assert.True(await IsHeardAfter(Report(MomentKind.ItemUp)));
        Assert.True(await IsHeardAfter(Report(MomentKind.Passed)));
        Assert.True(await IsHeardAfter(new HearingCommand.Strike(2)));
        Assert.False(await IsHeardAfter(new HearingCommand.Strike(1)));

        static HearingCommand Report(MomentKind kind) => new HearingCommand.Report(Trees, new(kind, null, null, ""));

        async Task<bool> IsHeardAfter(HearingCommand said)
        {
            Assert.IsType<Outcome.Recorded>(await hub!.Dispatcher.Execute(Caller.InProcess(staff), hearing, new(Guid.NewGuid().ToString("N")), said));
            await hub.CaughtUp();
            return Assert.Single((await Queries.Between(Today, Today)).Rows).LastReportAt is not null;
        }
    }

    [SqliteFact]
    public async Task Rows_that_can_t_be_are_counted_and_a_torn_table_stops_the_whole_import()
    {
        Write("COMMITTEE_HEARING_TBL", Row(Trees, First), Row(new("AB9001"), First), "`202520260AB9001`\t`CX`\t15\t2025-10-15 00:00:00\t`CZ01`\t`x`\tNULL", "`202520260AB9001`\t`CX`\t15\tsoon\t`CX15`\t`x`\tNULL", Row(Trees, new("CX15-0001-01-01")));
        var result = await Import();
        Assert.Equal(
            [
                new RefusedRow("COMMITTEE_HEARING_TBL.dat", 2, "'AB9001' is not a bill id"), new("COMMITTEE_HEARING_TBL.dat", 3, "'CZ01' is not a committee code"),
                new("COMMITTEE_HEARING_TBL.dat", 4, "hearing_date is not a date with a time: 'soon'"), new("COMMITTEE_HEARING_TBL.dat", 5, "0001-01-01 is not in the bill's session"),
            ], result.Rows.OrderBy(row => row.Line));
        Assert.Equal("AB 9001", Numbers(await View(First)));

        var head = await Store.Head();
        File.WriteAllText(folder["COMMITTEE_HEARING_TBL"], Row(Trees, Second) + "\n`202520260AB9001`\t`CX`");
        Assert.Contains("breaks off", (await Import()).NotAnExtract, StringComparison.Ordinal);
        Assert.Equal(head, await Store.Head());
    }

    [SqliteFact]
    public async Task A_row_that_can_t_be_taken_takes_no_bill_off_its_hearing_and_keeps_none_of_the_bills_out()
    {
        Hears((Trees, First), (new("202520260SB9002"), First));
        await Import();

        Write("COMMITTEE_HEARING_TBL", Row(Trees, First).Replace("`CX15`", "`CZ01`", StringComparison.Ordinal), Row(new("202520260SB9002"), First).Replace("2025-10-15", "soon", StringComparison.Ordinal));
        var result = await Import();

        Assert.Equal((null, 4, 2), (result.NotAnExtract, result.Bills, result.Refused));
        Assert.Equal([HearingStatus.Set, HearingStatus.Set], (await View(First)).Bills.Select(bill => bill.Status));
    }

    [SqliteFact]
    public async Task An_extract_of_another_session_or_an_older_one_takes_nothing_back()
    {
        Hears((Trees, First));
        await Import();

        using var old = new ExtractFolder();
        foreach (var table in Directory.GetFiles(old.Path))
            await File.WriteAllTextAsync(table, (await File.ReadAllTextAsync(table, Cancel)).Replace("20252026", "20232024", StringComparison.Ordinal).Replace("`2025", "`2023", StringComparison.Ordinal), Cancel);
        var formerly = new HearingId("CX15-2023-03-15");
        await File.WriteAllTextAsync(old["COMMITTEE_HEARING_TBL"], Row(new("202320240AB9001"), formerly) + "\n", Cancel);
        Assert.Equal(4, (await BillImport.Of(hub!.Services).Run(old.Path, cancel: Cancel)).New);
        Assert.Equal(HearingStatus.Set, (await View(First)).Find(Trees)!.Status);
        Assert.Equal("AB 9001", Numbers(await View(formerly)));

        var before = await File.ReadAllTextAsync(folder["BILL_TBL"], Cancel);
        folder.With("BILL_TBL", text => text.Replace("2025-03-03 14:05:22\t`CX15`", "2025-10-12 14:05:22\t`CX29`", StringComparison.Ordinal));
        Hears((Trees, Second));
        Assert.False((await Import()).IsOlder);
        await File.WriteAllTextAsync(folder["BILL_TBL"], before, Cancel);
        Hears((Trees, First));
        Assert.True(await Import() is { Events: 0, IsOlder: true });
        Assert.Equal(HearingStatus.Moved, (await View(First)).Find(Trees)!.Status);
    }

    [Fact]
    public async Task A_day_s_news_of_hours_and_rooms_alone_reaches_the_hearings_that_are_known()
    {
        Hears((Trees, First));
        Write("COMMITTEE_AGENDA_TBL", Agenda(First, "1:30 p.m."));
        await Import();

        folder.Without("LOCATION_CODE_TBL", "COMMITTEE_HEARING_TBL");
        Write("COMMITTEE_AGENDA_TBL", Agenda(First, "9 a.m."), Agenda(Second, "9 a.m."));
        await Import();

        Assert.Equal(["9 a.m."], (await View(First)).Sittings.Select(sitting => sitting.Time));
        Assert.Equal("AB 9001", Numbers(await View(First)));
        Assert.Same(HearingView.Nothing, await View(Second));

        static string Agenda(HearingId hearing, string time) => $"`{hearing.Committee}`\t`Asm. L. Gov.`\t{hearing.Day:yyyy-MM-dd} 00:00:00\t`{time}`\t`State Capitol, Room 447`\tNULL\tNULL\tNULL\tNULL";
    }

    [Fact]
    public async Task Lists_name_the_bills_that_someone_here_minds()
    {
        Hears((Trees, First), (new("202520260SB9002"), First));
        await Import();
        Assert.Empty(Assert.Single(await Days()).Bills);

        foreach (var slug in new[] { "follower", "other" })
        {
            var follower = await hub!.Join(slug, "Council Member", "Danville", Duty.Follower);
            Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Caller.InProcess(follower), FollowingId.Of(follower), new("follow"), new FollowingCommand.Follow(SubjectId.Of(Trees.Stream))));
        }

        // That a bill ended says nothing of the league where it never had a position.
        Assert.IsType<Outcome.Recorded>(await hub!.ByRule("conclude", PositionId.Of(Trees), "ends", new PositionCommand.Conclude(Ending.Died, "Died.")));
        Assert.Equal([("AB 9001", false, false)], await Named());

        var staff = await hub.Join("staff", "Staff", null, Duty.Staff);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Trees), new("watch"), new PositionCommand.TakeUnderPolicy(new(Voting.Position.Watch, "", ""), "p. 3")));
        Assert.Equal([("AB 9001", true, false)], await Named());
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Trees), new("take"), new PositionCommand.TakeUnderPolicy(new(Voting.Position.Support, "", ""), "p. 3")));
        Assert.Equal([("AB 9001", true, true)], await Named());

        async Task<IEnumerable<(string, bool, bool)>> Named()
        {
            await hub.CaughtUp();
            return Assert.Single(await Days()).Bills.Select(bill => (bill.Number, bill.ByLeague, bill.ForLetters));
        }

        async Task<IEnumerable<HearingRow>> Days() => (await Queries.Between(First.Day, First.Day)).Rows;
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static DateOnly Today => new(2025, 10, 12);

    private HearingQueries Queries => hub!.Services.GetRequiredService<HearingQueries>();
    private IEventStore Store => hub!.Services.GetRequiredService<IEventStore>();

    private async Task<ImportResult> Import()
    {
        var result = await BillImport.Of(hub!.Services).Run(folder.Path);
        await hub.CaughtUp();
        return result;
    }

    private async Task<MemberId> Follows(BillId bill)
    {
        var follower = await hub!.Join("follower", "Council Member", "Danville", Duty.Follower);
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(Caller.InProcess(follower), FollowingId.Of(follower), new("follow"), new FollowingCommand.Follow(SubjectId.Of(bill.Stream))));
        await hub.CaughtUp();
        return follower;
    }

    private async Task<IEnumerable<string>> Told(MemberId follower, bool withBill = false) =>
        (await hub!.Services.GetRequiredService<InboxQueries>().Of(follower, Cancel)).Rows.Where(row => row.Kind == InboxKind.Bills)
            .Select(row => withBill ? $"{row.Notice.Title}: {row.Excerpt}" : row.Excerpt);

    /// <summary>The history of AB 9001 has an action more, of today.</summary>
    private void Reports(string action, int hour) => folder
        .With("BILL_TBL", text => System.Text.RegularExpressions.Regex.Replace(text, "(?<=`20250AB900199INT`\t`Y`\t`HS_INT`\t)[^\t]+", $"{Today:yyyy-MM-dd} 0{hour}:00:00"))
        .With("BILL_HISTORY_TBL", text => text + $"`{Trees}`\t{900 + hour}\t{Today:yyyy-MM-dd} 00:00:00\t`{action}`\t`LEG_ESI`\t{Today:yyyy-MM-dd} 0{hour}:00:00\t{10 + hour}\t`316`\t`Applied`\t`Assembly`\t`Committee`\t`CX15`\t`In Committee Process`\n");

    private void Hears(params (BillId Bill, HearingId Hearing)[] rows) => Write("COMMITTEE_HEARING_TBL", [.. rows.Select(row => Row(row.Bill, row.Hearing))]);

    private void Write(string table, params string[] lines) => File.WriteAllText(folder[table], string.Concat(lines.Select(line => $"{line}\n")));

    private static string Row(BillId bill, HearingId hearing) =>
        string.Create(CultureInfo.InvariantCulture, $"`{bill}`\t`{hearing.Committee[..2]}`\t{int.Parse(hearing.Committee[2..], CultureInfo.InvariantCulture)}\t{hearing.Day:yyyy-MM-dd} 00:00:00\t`{hearing.Committee}`\t`x`\t2025-10-11 09:00:00");

    private async Task<HearingView> View(HearingId hearing) =>
        (await hub!.Grains.GetGrain<IStreamGrain<HearingEvent>>(GrainId.Create("hearing", hearing.Value)).ReadAfter(0)).Events.Aggregate(HearingView.Nothing, HearingView.Fold);

    private static string Numbers(HearingView hearing) => string.Join(", ", hearing.Bills.Select(bill => bill.Number));
}

public sealed class SqliteHearingImportTests() : HearingImportContract("SQLite");

public sealed class PostgresHearingImportTests() : HearingImportContract("PostgreSQL");
