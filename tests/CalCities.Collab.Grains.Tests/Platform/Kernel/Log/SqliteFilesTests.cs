using CalCities.Collab.Backups;
using Dapper;
using Microsoft.Data.Sqlite;

namespace CalCities.Collab.Kernel.Log;

/// <summary>The first release's two files, with an account, its sign-on and its passkey where that release kept them.</summary>
public sealed class SqliteFilesTests : IDisposable
{
    private const string Accounts =
        """
        select id || ' ' || email || ' ' || invited || ' ' || signed_in from accounts
        union all select login_provider || ' ' || provider_key || ' ' || user_id from account_logins
        union all select hex(credential_id) || ' ' || user_id || ' ' || data from account_passkeys
        """;

    private static readonly string[] Kept = ["m1 Clerk@davis.example 1 2", "league 42 m1", "0100FF m1 {}"];

    private readonly string folder = Directory.CreateTempSubdirectory("collab-files-").FullName;

    private string LogFile => Path.Combine(folder, "hub.db");

    private string StateFile => LogFile + "-state";

    private string Elsewhere => Path.Combine(folder, "elsewhere");

    private DatabaseMaintenance Keeper => new(HubDatabaseSetting.Parse($"Data Source={LogFile}"), TestClock.Shared);

    public SqliteFilesTests()
    {
        Repository.UnpackReleased("c5e01fa/meetings-sqlite.tgz", folder);
        Ask(StateFile,
            """
            insert into accounts values ('m1', 'Clerk@davis.example', 'CLERK@DAVIS.EXAMPLE', 'stamp', 1, 2);
            insert into account_logins values ('league', '42', 'League', 'm1');
            insert into account_passkeys values (x'0100ff', 'm1', '{}');
            """);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task The_first_start_moves_the_accounts_beside_the_log_and_a_backup_holds_the_same_before_and_after()
    {
        var before = await Archived();
        Assert.Equal(Kept, Ask(StateFile, Accounts));

        Assert.Null(Start());

        Assert.Equal(Kept, Ask(LogFile, Accounts));
        Assert.Empty(Ask(StateFile, "select name from sqlite_schema where name like 'account%'"));
        Assert.Equal([1L, 1, 1], before.Select(part => part.Rows));
        Assert.Equal(before, await Archived());
    }

    [Theory]
    [InlineData("account_passkeys")]
    [InlineData("accounts_moved")]
    public async Task A_start_that_is_cut_off_while_it_copies_has_copied_and_dropped_nothing_and_the_next_goes_on(string table)
    {
        Migrations.OfSqlite(LogFile);
        CutOffAt(LogFile, table);

        Assert.Empty(Ask(LogFile, Accounts));
        Assert.Equal([1L, 1, 1], (await Archived()).Select(part => part.Rows));
        Start();
        Assert.Equal(Kept, Ask(LogFile, Accounts));
    }

    [Fact]
    public void A_start_that_is_cut_off_while_it_drops_the_old_tables_has_the_accounts_and_the_next_goes_on()
    {
        CutOffAt(StateFile, "schemaversions");

        Assert.Equal(Kept, Ask(LogFile, Accounts));
        Assert.Equal(Kept, Ask(StateFile, Accounts));
        Start();
        Assert.Equal(Kept, Ask(LogFile, Accounts));
        Assert.Empty(Ask(StateFile, "select name from sqlite_schema where name like 'account%'"));
    }

    [Fact]
    public void A_state_file_from_before_the_move_brings_back_no_passkey_that_was_removed_since()
    {
        File.Copy(StateFile, Elsewhere);
        Start();
        Ask(LogFile, "delete from account_passkeys");

        File.Move(Elsewhere, StateFile, overwrite: true);
        Start();

        Assert.Equal(Kept[..2], Ask(LogFile, Accounts));
    }

    [Fact]
    public void A_state_file_that_was_missing_at_the_upgrade_gives_its_accounts_when_it_is_put_back()
    {
        File.Move(StateFile, Elsewhere);
        Assert.NotNull(Start());

        File.Move(Elsewhere, StateFile, overwrite: true);

        Assert.Null(Start());
        Assert.Equal(Kept, Ask(LogFile, Accounts));
    }

    [Fact]
    public async Task A_lost_state_file_costs_no_account_and_verify_names_what_is_gone_before_and_after_a_start_has_replaced_it()
    {
        Start();
        File.Delete(StateFile);

        var missing = $"The file {StateFile} is missing or empty. Gone with it: {StateLoss.Gone}. {StateLoss.Remedy}";
        Assert.Equal(missing, (await Keeper.Verify()).FirstFault);
        Assert.Equal(missing, (await Assert.ThrowsAsync<HubDatabaseException>(Archived)).Message);

        var replaced = Assert.NotNull(Start());
        Assert.Equal(replaced, Start());
        Assert.Equal(Kept, Ask(LogFile, Accounts));
        var found = await Keeper.Verify();
        Assert.Null(found.FirstFault);
        Assert.StartsWith($"The file {StateFile} was missing at a start on ", found.EarlierLoss, StringComparison.Ordinal);
    }

    /// <summary>Opens the files as a hub does; when the state file was replaced.</summary>
    private DateTimeOffset? Start()
    {
        using var store = new SqliteEventStore(LogFile, StateFile);
        return store.StateReplaced;
    }

    /// <summary>A start that gets no further than its first row for this table.</summary>
    private void CutOffAt(string file, string table)
    {
        Ask(file, $"create trigger cut before insert on {table} begin select raise(abort, 'Cut off.'); end");
        Assert.Contains("Cut off.", Assert.Throws<HubDatabaseException>(() => Start()).Message, StringComparison.Ordinal);
        Ask(file, "drop trigger cut");
    }

    /// <summary>What a backup holds of the accounts.</summary>
    private async Task<ManifestPart[]> Archived()
    {
        var file = Path.Combine(folder, $"{Guid.NewGuid():N}.backup");
        await Keeper.BackUp(file);
        using var archive = await Archive.Open(file, ArchiveLimits.Default, CancellationToken.None);
        return [.. archive.Manifest.Parts.Where(part => part.Name.StartsWith("account", StringComparison.Ordinal))];
    }

    private static string[] Ask(string file, string sql)
    {
        using var connection = new SqliteConnection(SqliteFile.ConnectionString(file));
        return [.. connection.Query<string>(sql)];
    }
}
