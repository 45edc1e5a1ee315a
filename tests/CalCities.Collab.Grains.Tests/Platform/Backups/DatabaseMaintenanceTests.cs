using System.Runtime.Versioning;
using System.Security.Cryptography;
using CalCities.Collab.Accounts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Mail;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Dapper;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Backups;

/// <summary>The database of a stopped hub whose members have debated a bill, and its archive.</summary>
public abstract class ArchivedDebate(string kind) : IAsyncLifetime
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-archive-");

    public static FileKind FileKind { get; } = new("filing");

    /// <summary>Two pieces: one that is compressed, and one with every byte that is not.</summary>
    public static byte[] File => [.. new byte[FileStore.PieceBytes], .. Enumerable.Range(0, 256).Select(value => (byte)value)];

    public string Kind => kind;

    internal KeptDatabase Database { get; private set; } = null!;

    public string Archive => Path.Combine(folder.FullName, "hub.zip");

    public LogFindings Findings { get; private set; } = null!;

    /// <summary>What every table held when the archive was made: the audit tells of it afterwards.</summary>
    public IReadOnlyDictionary<string, string> Rows { get; private set; } = null!;

    public async ValueTask InitializeAsync()
    {
        if (kind == "PostgreSQL" && !Needs.HasPostgres)
            return;
        Database = await KeptDatabase.Bare(kind);
        await using (var hub = await GrainHost.Start(Database.ConnectionString))
            await Debate(hub);
        Findings = await Database.Keeper.Verify();
        Rows = await Database.Rows();
        await Database.Keeper.BackUp(Archive);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (Database is not null)
            await Database.DisposeAsync();
        folder.Delete(recursive: true);
    }

    private static async Task Debate(GrainHost hub)
    {
        var eq = await hub.Found("eq", "Environmental Quality");
        var chair = await hub.Join("eq-chair", "Mayor", "Davis", Duty.None, (eq, Role.Chair));
        var member = await hub.Join("eq-member-01", "Council Member", "Arcata", Duty.None, (eq, Role.Member));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("import"), SomeBills.Number.Id, new CommandId("observe"), new BillCommand.Observe(SomeBills.Observed)));
        var davis = CityId.OfName("Davis");
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), davis, new CommandId("davis"), new CityCommand.Register("Davis", "Yolo", new("sacramento-valley"))));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), davis, new CommandId("council"), new CityCommand.SizeBody(LocalBody.Council, 5)));
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(new Actor.Program("test"), chair, new CommandId("sit"), new MemberCommand.Sit(new(davis, LocalBody.Council))));
        var thread = new ThreadId("bins");
        await Say(chair, "open", new ThreadCommand.Open(eq, SomeBills.Number.Id, "Who pays for the bins?", Readers.GroupOnly));
        await Say(member, "1", new ThreadCommand.Post(new("p1"), null, null, Stance.For, "Rates:\n\\N\tfollow \\\\ costs — “ä” 🗳️", []));
        await Say(chair, "2", new ThreadCommand.Post(new("p2"), new("p1"), null, Stance.None, "Noted, @Council Member, Arcata", [member]));
        await hub.Grains.GetGrain<IDraftsAndMarksGrain>(member.Value).Save(new Draft("thread/bins", 1, new("d"), new("p3"), "Not sent yet", Stance.None, null, null, []));
        await hub.CaughtUp();

        await hub.Services.GetRequiredService<FileStore>().Save(FileKind, File);

        await RowsOfEveryTable.Add(hub.Services.GetRequiredService<IHubDatabase>());
        await hub.Services.GetRequiredService<IAccountBook>().Save([(chair, "Mayor@davis.example"), (member, "council.member@arcata.example")]);
        await using var accounts = hub.Services.CreateAsyncScope();
        var manager = accounts.ServiceProvider.GetRequiredService<UserManager<Account>>();
        var account = (await manager.FindByIdAsync(chair.Value))!;
        Assert.True((await manager.AddLoginAsync(account, new UserLoginInfo("https://league.example", "42", "League"))).Succeeded);
        Assert.True((await manager.AddOrUpdatePasskeyAsync(account, new([1, 0, 255], [2], DateTimeOffset.UnixEpoch, 1, ["internal"], true, true, false, [3], [4]) { Name = "A “phone”" })).Succeeded);
        await hub.Services.GetRequiredService<IOutbox>().Send(
            new(chair, "sign-in", "Mayor\n\t<mayor@davis.example>", "Sign in", "Here:\n\tlink", DateTimeOffset.MaxValue));

        async Task Say(MemberId who, string id, ThreadCommand command) =>
            Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(who, thread, new CommandId(id), command));
    }
}

public sealed class ArchivedOnSqlite() : ArchivedDebate("SQLite");

public sealed class ArchivedOnPostgres() : ArchivedDebate("PostgreSQL");

/// <summary>Checking, backing up and restoring, from a database of the subclass's kind.</summary>
public abstract class DatabaseMaintenanceContract(ArchivedDebate stopped)
{
    protected static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_backup_is_noted_in_the_audit_of_the_database_that_it_is_of()
    {
        await using var connection = await stopped.Database.Connect();
        var (actor, detail) = await connection.QuerySingleAsync<(string, string)>("select actor, detail from audit where action = @action", new { action = AuditActions.BackedUp });

        Assert.Equal(("backup", $"{stopped.Findings.Events} events, {new FileInfo(stopped.Archive).Length} bytes."), (actor, detail));
        Assert.DoesNotContain(AuditActions.BackedUp, stopped.Rows["audit"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_hub_is_restored_with_all_that_it_held_into_an_empty_database_of_either_kind_and_goes_on_there(string kind)
    {
        await using var other = await KeptDatabase.Bare(kind);

        var restored = await other.Keeper.Restore(stopped.Archive, Ending);

        Assert.Equal((0L, null, IIndex.OfTheHub.Except([typeof(DueIndex), typeof(Search.SearchIndex)]).Count()), (stopped.Findings.Faults, stopped.Findings.FirstFault, stopped.Findings.Lists));
        Assert.Equal(stopped.Findings.Events, restored.Events);
        Assert.Equal(stopped.Rows, await other.Rows());
        Assert.All(await other.Rows(), table => Assert.NotEmpty(table.Value));
        Assert.Equal(stopped.Findings with { Lists = 0, Seconds = 0 }, await other.Keeper.Verify(Ending) with { Seconds = 0 });
        await using (var hub = await GrainHost.Start(other.ConnectionString))
        {
            await hub.CaughtUp();
            Assert.Equal([("bins", 2)], from row in (await hub.Services.GetRequiredService<ThreadQueries>().Of(new GroupId("eq"))).Rows select (row.Thread.Value, row.Posts));
            Assert.Equal(new MemberId("eq-chair"), (await hub.Services.GetRequiredService<IAccountBook>().MembersOf(["mayor@davis.example"], Ending))["mayor@davis.example"]);
            var hash = Convert.ToHexStringLower(SHA256.HashData(ArchivedDebate.File));
            var files = hub.Services.GetRequiredService<FileStore>();
            Assert.Equal(ArchivedDebate.File, await files.Read(ArchivedDebate.FileKind, hash, Ending));
            await using var accounts = hub.Services.CreateAsyncScope();
            Assert.Equal("A “phone”", (await accounts.ServiceProvider.GetRequiredService<UserManager<Account>>().GetPasskeysAsync(new Account { Id = "eq-chair" })).Single().Name);
            Assert.Equal("Not sent yet", (await hub.Grains.GetGrain<IDraftsAndMarksGrain>("eq-member-01").Draft("thread/bins"))?.Text);
            Assert.Equal(
                new Outcome.Recorded(4, restored.Events + 1),
                await hub.Dispatcher.Execute(new MemberId("eq-chair"), new ThreadId("bins"), new CommandId("3"),
                    new ThreadCommand.Close()));
            await hub.CaughtUp();
            await hub.Services.GetRequiredService<IHubDatabase>().Write((connection, transaction) => connection.ExecuteAsync("insert into audit (at, actor, action, detail) values (3, 'clerk', '', '')", transaction: transaction), Ending);
        }

        Assert.Equal(stopped.Findings with { Events = restored.Events + 1, Head = restored.Events + 1, Seconds = 0 }, await other.Keeper.Verify(Ending) with { Seconds = 0 });
    }

    [Theory]
    [InlineData("update events set body = '{\"post\":\"p1\"}' where stream = 'thread/bins' and version = 2", "thread/bins, version 2 (position {0}) can't be read: ", 2)]
    [InlineData("update events set kind = 'members.unseated.v1', body = '{\"group\":\"eq\"}' where stream = 'thread/bins' and version = 2", "thread/bins, version 2 (position {0}) can't be folded: 'Unseated' is no kind of ThreadEvent.", 2)]
    [InlineData("update events set kind = 'threads.unheard-of.v1' where stream = 'thread/bins' and version = 3", "thread/bins, version 3 (position {0}) can't be read: 'threads.unheard-of.v1' is no kind of Object.", 3)]
    [InlineData("update events set actor = '{}' where stream = 'thread/bins' and version = 3", "thread/bins, version 3 (position {0}) can't be read: ", 3)]
    [InlineData("update events set time = 'yesterday' where stream = 'thread/bins' and version = 3", "thread/bins, version 3 (position {0}) can't be read: ", 3)]
    [InlineData("update events set version = 9 where stream = 'thread/bins' and version = 2; update events set version = 2 where stream = 'thread/bins' and version = 3; update events set version = 3 where stream = 'thread/bins' and version = 9", "thread/bins, version 3 (position {0}): the stream stood at version 1.", 2)]
    [InlineData("update events set stream = 'thread/fires', version = 1 where stream = 'thread/bins' and version = 3", "thread/fires, version 1 (position {0}) can't be folded: ", 3)]
    [InlineData("update events set stream = 'nowhere/bins', version = 1 where stream = 'thread/bins' and version = 3", "nowhere/bins, version 1 (position {0}) can't be folded: There is no aggregate called nowhere.", 3)]
    [InlineData("update events set command = 'another' where stream = 'bill/202520260AB9001' and part = 2", "bill/202520260AB9001, version 3 (position {0}): it is part 2 of the command another, and part 1 does not stand before it.", -3)]
    [InlineData("update events set fingerprint = substr(fingerprint, 1, 31) where stream = 'thread/bins' and version = 2", "thread/bins, version 2 (position {0}): part 0 of the command eq-member-01:1 has no fingerprint.", 2)]
    [InlineData("update head set position = position + 1", "The head stands at position {1}, but the last event at {2}.", 0)]
    [InlineData("update texts set hash = '0000000000000000000000000000000000000000000000000000000000000000'", "The text 0000000000000000000000000000000000000000000000000000000000000000 is not the one that was kept under this hash.", 0)]
    [InlineData("delete from file_pieces where number = 1", "The file ", 0)]
    public async Task What_was_changed_behind_the_logs_back_is_found_and_named(string change, string named, int version)
    {
        await using var other = await KeptDatabase.New(stopped.Kind);
        await other.Keeper.Restore(stopped.Archive, Ending);
        var position = await PositionOf(other, version < 0 ? "bill/202520260AB9001" : "thread/bins", Math.Abs(version));

        await other.Tamper(change);

        var found = await other.Keeper.Verify(Ending);
        Assert.StartsWith(string.Format(System.Globalization.CultureInfo.InvariantCulture, named, position, stopped.Findings.Head + 1, stopped.Findings.Head), found.FirstFault, StringComparison.Ordinal);
        Assert.True(found.Faults >= 1);
    }

    [Fact]
    public async Task An_event_that_was_removed_is_missed_by_position_and_by_version_and_such_a_log_is_not_backed_up()
    {
        await using var other = await KeptDatabase.Bare(stopped.Kind);
        await other.Keeper.Restore(stopped.Archive, Ending);
        var position = await PositionOf(other, "thread/bins", 2);

        await other.Tamper("delete from events where stream = 'thread/bins' and version = 2");

        var found = await other.Keeper.Verify(Ending);
        Assert.Equal($"The log goes from position {position - 1} to {position + 1}.", found.FirstFault);
        Assert.Equal(stopped.Kind == "SQLite" ? 3 : 2, found.Faults);   // SQLite still knows its command
        var file = Path.Combine(Path.GetDirectoryName(stopped.Archive)!, $"{Guid.NewGuid():N}.zip");
        await Assert.ThrowsAsync<HubDatabaseException>(() => other.Keeper.BackUp(file, Ending));
        Assert.False(File.Exists(file));
    }

    [Fact]
    public async Task Words_that_were_changed_to_others_that_can_be_read_do_not_fit_the_lists_that_were_made_of_them()
    {
        await using var other = await KeptDatabase.Bare(stopped.Kind);
        await other.Keeper.Restore(stopped.Archive, Ending);
        await using (var hub = await GrainHost.Start(other.ConnectionString))
            await hub.CaughtUp();

        await other.Tamper("update events set body = replace(body, 'Noted', 'Never') where stream = 'thread/bins' and version = 3");

        var found = await other.Keeper.Verify(Ending);
        Assert.Equal(("The list threads_list is not what the log makes of it, at bins.", 2L), (found.FirstFault, found.Faults)); // and what the inbox told of it
    }

    [Theory]
    [InlineData("cut off")]
    [InlineData("a byte changed")]
    [InlineData("a part changed")]
    [InlineData("a row more than told")]
    [InlineData("a part missing")]
    [InlineData("a part missing, well told")]
    [InlineData("a table of a later version")]
    [InlineData("a column of a later version")]
    [InlineData("a file more")]
    [InlineData("of a later format")]
    [InlineData("without a format")]
    [InlineData("no zip")]
    [InlineData("another zip")]
    [InlineData("not there")]
    public async Task An_archive_that_is_not_whole_is_refused_and_nothing_is_written(string how)
    {
        await using var other = await KeptDatabase.Bare(stopped.Kind);
        using var bad = new BadArchive(stopped.Archive, how);

        await Assert.ThrowsAsync<ArchiveException>(() => other.Keeper.Restore(bad.File, Ending));

        Assert.True(await other.IsUntouched());
    }

    [Theory]
    [InlineData(10_000, int.MaxValue)]
    [InlineData(long.MaxValue / 2, 3_000)]
    public async Task An_archive_that_unpacks_to_more_than_a_hub_can_hold_is_refused_and_no_such_one_is_made(long maxBytes, int maxLineBytes)
    {
        await using var other = await KeptDatabase.Bare(stopped.Kind);
        var limits = new ArchiveLimits(maxBytes, maxLineBytes);

        await Assert.ThrowsAsync<ArchiveException>(() => new DatabaseMaintenance(other.Setting, TestClock.Shared, limits).Restore(stopped.Archive, Ending));

        Assert.True(await other.IsUntouched());
        var file = Path.Combine(Path.GetDirectoryName(stopped.Archive)!, $"{Guid.NewGuid():N}.zip");
        await Assert.ThrowsAsync<ArchiveException>(() => new DatabaseMaintenance(stopped.Database.Setting, TestClock.Shared, limits).BackUp(file, Ending));
        Assert.Empty(Directory.GetFiles(Path.GetDirectoryName(file)!, $"{Path.GetFileName(file)}*"));
    }

    [Theory]
    [InlineData("a gap, well told")]
    [InlineData("a row with a field more, well told")]
    [InlineData("a row with a field less, well told")]
    public async Task A_log_that_no_hub_can_have_is_not_restored_however_well_its_archive_is_made(string how)
    {
        await using var other = await KeptDatabase.Bare(stopped.Kind);
        using var bad = new BadArchive(stopped.Archive, how);

        var refused = await Assert.ThrowsAnyAsync<Exception>(() => other.Keeper.Restore(bad.File, Ending));

        Assert.True(refused is ArchiveException or HubDatabaseException, refused.ToString());
        Assert.All(await other.Rows(), table => Assert.Empty(table.Value));
        Assert.Equal(stopped.Findings.Events, (await other.Keeper.Restore(stopped.Archive, Ending)).Events);
    }

    [Fact]
    public async Task A_database_that_has_a_log_already_stays_as_it_is()
    {
        await using var other = await KeptDatabase.Bare(stopped.Kind);
        await using (var hub = await GrainHost.Start(other.ConnectionString))
            await hub.Found("cs", "Community Services");
        var before = await other.Rows();

        var refused = await Assert.ThrowsAsync<HubDatabaseException>(() => other.Keeper.Restore(stopped.Archive, Ending));

        Assert.Contains(" has a log already, and it stays as it is", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, await other.Rows());
    }

    [Fact, UnsupportedOSPlatform("windows")]
    public async Task An_archive_is_its_owners_alone_and_takes_no_other_files_place()
    {
        Needs.Unix("Unix file modes");
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(stopped.Archive));
        var before = await File.ReadAllBytesAsync(stopped.Archive, Ending);
        var refused = await Assert.ThrowsAsync<ArchiveException>(() => stopped.Database.Keeper.BackUp(stopped.Archive, Ending));

        Assert.StartsWith($"There is a file {stopped.Archive} already", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, await File.ReadAllBytesAsync(stopped.Archive, Ending));
    }

    [Fact]
    public async Task A_backup_that_is_cut_off_leaves_no_file()
    {
        var folder = Directory.CreateTempSubdirectory("collab-cut-");
        using var cut = new CancellationTokenSource();
        await using var whole = await WholeDatabase.Read(stopped.Database.Setting, Ending);

        // The first byte that reaches the disk ends it.
        using var watch = new FileSystemWatcher(folder.FullName) { EnableRaisingEvents = true };
        watch.Created += (_, _) => cut.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
        {
            while (true)
            {
                var file = Path.Combine(folder.FullName, $"{Guid.NewGuid():N}.zip");
                await Archive.Write(whole, file, stopped.Findings.Head, DateTimeOffset.UnixEpoch, ArchiveLimits.Default, cut.Token);
                File.Delete(file);
            }
        });

        Assert.Empty(folder.GetFileSystemInfos());
        folder.Delete();
    }

    /// <summary>A new table is either carried by an archive or can be made again: whoever adds one says which.</summary>
    [Fact]
    public async Task Every_table_is_archived_with_all_its_columns_or_made_again()
    {
        using var unread = new ReadOnlyLog(database: null!);
        string[] madeAgain =
        [
            "head", "commands",   // by the events
            "migrations", "orleansquery", "accounts_moved",   // by the migrations
            "cluster_versions", "cluster_members", "cluster_certificate",   // by the hosts that run
            "extract_marks", "ledger_keys", "recovery_marks",   // by the next import, the notary, and the restore
            .. IIndex.CreateAll(unread, unread).SelectMany(index => index.Tables),   // by the feed
        ];
        List<string> columns = [];
        if (stopped.Kind == "SQLite")
        {
            foreach (var file in new[] { stopped.Database.Setting.File!, stopped.Database.Setting.StateFile! })
            {
                await using var connection = SqliteFile.Open(file, "pragma query_only = on");
                columns.AddRange(await connection.QueryAsync<string>("select t.name || '.' || c.name from pragma_table_list t, pragma_table_info(t.name) c where t.type = 'table' and t.name not like 'sqlite_%'"));
            }
        }
        else
        {
            await using var connection = await stopped.Database.Connect();
            columns.AddRange(await connection.QueryAsync<string>("select table_name || '.' || column_name from information_schema.columns join information_schema.tables using (table_schema, table_name) where table_schema = 'public' and table_type = 'BASE TABLE' and table_name not in (select inhrelid::regclass::text from pg_inherits)"));
        }

        Assert.Equal(
            (from table in ArchivedTable.All from column in table.Columns select $"{table.Name}.{column}").Order(),
            from column in columns where !madeAgain.Contains(column.Split('.')[0].ToLowerInvariant()) orderby column select column);
    }

    private static async Task<long> PositionOf(KeptDatabase database, string stream, int version)
    {
        await using var connection = await database.Connect();
        return await connection.ExecuteScalarAsync<long>("select position from events where stream = @stream and version = @version", new { stream, version });
    }
}

public sealed class DatabaseMaintenanceOnSqliteTests(ArchivedOnSqlite stopped)
    : DatabaseMaintenanceContract(stopped), IClassFixture<ArchivedOnSqlite>
{
    [Fact]
    public async Task A_command_that_is_known_otherwise_than_its_event_says_is_named()
    {
        await using var other = await KeptDatabase.Bare("SQLite");
        await other.Keeper.Restore(stopped.Archive, Ending);

        await other.Tamper("delete from commands where command = 'eq-member-01:1'");

        Assert.StartsWith("The command eq-member-01:1 of thread/bins ", (await other.Keeper.Verify(Ending)).FirstFault, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_damaged_file_is_a_fault_and_no_crash()
    {
        await using var other = await KeptDatabase.Bare("SQLite");
        await other.Keeper.Restore(stopped.Archive, Ending);
        var bytes = await File.ReadAllBytesAsync(other.Setting.File!, Ending);
        bytes.AsSpan(bytes.Length / 4, bytes.Length / 2).Fill(0xA5);
        await File.WriteAllBytesAsync(other.Setting.File!, bytes, Ending);

        try
        {
            Assert.NotEqual(0, (await other.Keeper.Verify(Ending)).Faults);
        }
        catch (HubDatabaseException)
        {
            // So damaged that it doesn't open.
        }
    }

    [Fact]
    public async Task A_database_that_a_hub_has_open_is_not_restored_into_and_one_that_is_not_there_is_not_made()
    {
        await using var other = await KeptDatabase.Bare("SQLite");
        var nothing = await Assert.ThrowsAsync<HubDatabaseException>(() => other.Keeper.Verify(Ending));
        Assert.StartsWith("There is no database ", nothing.Message, StringComparison.Ordinal);
        Assert.True(await other.IsUntouched());
        await using var hub = await GrainHost.Start(other.ConnectionString);

        var refused = await Assert.ThrowsAsync<HubDatabaseException>(() => other.Keeper.Restore(stopped.Archive, Ending));
        Assert.StartsWith("Another program has the database ", refused.Message, StringComparison.Ordinal);
    }
}

public sealed class DatabaseMaintenanceOnPostgresTests : DatabaseMaintenanceContract, IClassFixture<ArchivedOnPostgres>
{
    private readonly ArchivedDebate stopped;

    public DatabaseMaintenanceOnPostgresTests(ArchivedOnPostgres stopped) : base(stopped)
    {
        Needs.Postgres();
        this.stopped = stopped;
    }

    [Fact]
    public async Task A_log_is_checked_and_backed_up_beside_a_running_hub_and_restored_only_where_none_runs()
    {
        await using var other = await KeptDatabase.Bare("PostgreSQL");
        var file = stopped.Archive + "-beside";
        await using (var hub = await GrainHost.Start(other.ConnectionString))
        {
            Assert.StartsWith("A host runs on this database", (await Assert.ThrowsAsync<HubDatabaseException>(() => other.Keeper.Restore(stopped.Archive, Ending))).Message, StringComparison.Ordinal);

            var founding = Task.WhenAll(Enumerable.Range(1, 200).Select(i => hub.Found($"group-{i}", $"Group {i}")));
            while (!founding.IsCompleted)
                Assert.Null((await other.Keeper.Verify(Ending)).FirstFault);
            await founding;
            Assert.Equal(200, (await other.Keeper.BackUp(file, Ending)).Events);
        }

        await Assert.ThrowsAsync<HubDatabaseException>(() => other.Keeper.Restore(file, Ending));
    }

    [Fact]
    public async Task A_database_without_the_hubs_tables_is_told_so_and_stays_as_it_is()
    {
        await using var other = await KeptDatabase.Bare("PostgreSQL");

        await Assert.ThrowsAsync<HubDatabaseException>(() => other.Keeper.Verify(Ending));

        Assert.True(await other.IsUntouched());
    }
}
