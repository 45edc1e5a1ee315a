using System.Data.Common;
using CalCities.Collab.Testing;
using Dapper;
using Npgsql;

namespace CalCities.Collab.Kernel.Log;

public sealed class MigrationsTests
{
    private static CancellationToken Ending => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_file_is_brought_up_to_date_once_however_often_the_program_starts()
    {
        var folder = Directory.CreateTempSubdirectory("collab-migrations-");
        var file = Path.Combine(folder.FullName, "collab.db");
        List<string> applied = [];
        for (var start = 0; start < 2; start++)
        {
            using (new SqliteEventStore(file, file + "-state"))
            {
            }

            await using var connection = SqliteFile.Open(file, "pragma query_only = on");
            applied.AddRange(await connection.QueryAsync<string>("select ScriptName from migrations order by SchemaVersionID"));
        }

        Assert.Equal(applied[..(applied.Count / 2)], applied[(applied.Count / 2)..]);
        Assert.Equal("Sqlite/0001-kernel.sql", applied[0]);
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Hosts_that_start_at_once_on_a_new_database_bring_it_up_to_date_once()
    {
        var database = new PostgresFixture { IsBare = true };
        await database.InitializeAsync();
        var stores = await Task.WhenAll(from i in Enumerable.Range(0, 4) select Task.Run(() => new PostgresEventStore(database.ConnectionString), Ending));
        await using (var connection = new NpgsqlConnection(new NpgsqlConnectionStringBuilder(database.ConnectionString) { Pooling = false }.ConnectionString))
        {
            var applied = (await connection.QueryAsync<string>("select scriptname from migrations order by schemaversionsid")).ToList();
            Assert.Equal(applied.Distinct(), applied);
            Assert.Equal("Postgres/0001-kernel.sql", applied[0]);
            Assert.Equal(0, await connection.ExecuteScalarAsync<long>("select count(*) from pg_locks where locktype = 'advisory' and database = (select oid from pg_database where datname = current_database())"));
        }

        foreach (var store in stores)
            await store.DisposeAsync();
        await database.DisposeAsync();
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_database_of_a_later_version_is_refused_with_a_sentence(string kind)
    {
        await using var database = await KeptDatabase.Bare(kind);
        Assert.Empty(Open(database));
        await using var connection = await database.Connect();
        await connection.ExecuteAsync("insert into migrations (scriptname, applied) values ('9999-later.sql', '2030-01-01')");

        const string Sentence = "A later version of the program has upgraded this database (9999-later.sql)";
        Assert.StartsWith(Sentence, Assert.Throws<HubDatabaseException>(() => Open(database)).Message, StringComparison.Ordinal);
        var refusal = await Assert.ThrowsAsync<HubDatabaseException>(() => database.Keeper.Verify());
        Assert.StartsWith(Sentence, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task An_upgrade_names_what_it_applied_and_leaves_the_first_release_no_journal_to_go_by(string kind)
    {
        await using var database = await KeptDatabase.Bare(kind);
        Open(database);
        await using var connection = await database.Connect();
        await connection.ExecuteAsync("""
            alter table members_list drop column words;
            delete from migrations where scriptname like '%/0027-%';
            alter table migrations rename to schemaversions;
            """);
        Assert.Null((await database.Keeper.Verify()).FirstFault);

        Assert.Equal(["0027-words-of-members"], Open(database));

        Assert.Empty(Open(database));
        await Assert.ThrowsAnyAsync<DbException>(() => connection.ExecuteAsync("select * from schemaversions"));
    }

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task A_migration_written_once_makes_the_same_table_in_either_database(string kind)
    {
        await using var database = await KeptDatabase.Bare(kind);
        Open(database);
        await using var connection = await database.Connect();

        await connection.ExecuteAsync(Migrations.FillIn(
            """
            create table samples (name {key} primary key, size {long} not null) {strict, without rowid};
            create table bodies (body {bytes} not null) {strict};
            insert into samples values ('a', 1), ('B', 5000000000);
            """, database.Setting.IsPostgres));

        Assert.Equal([("B", 5_000_000_000), ("a", 1)], await connection.QueryAsync<(string, long)>("select * from samples order by name"));
        await Assert.ThrowsAnyAsync<DbException>(() => connection.ExecuteAsync("insert into samples values ('c', 'large')"));
    }

    [Fact]
    public void Both_databases_have_the_same_numbered_files()
    {
        static IEnumerable<string> Files(string folder) =>
            from name in typeof(IEventStore).Assembly.GetManifestResourceNames()
            where name.Contains($"migrations.{folder}.", StringComparison.Ordinal)
            select name[(name.IndexOf($".{folder}.", StringComparison.Ordinal) + folder.Length + 2)..] into name
            orderby name
            select name;

        // PostgreSQL has had the accounts beside the log from the start.
        Assert.Equal(Files("Sqlite").Except(["0035-accounts.sql"]), Files("Postgres"));
        Assert.Equal("0001-kernel.sql", Files("Sqlite").First());
    }

    private static IReadOnlyList<string> Open(KeptDatabase database)
    {
        using IDisposable store = database.Setting is { File: { } file, StateFile: { } state }
            ? new SqliteEventStore(file, state)
            : new PostgresEventStore(database.ConnectionString);
        return ((IHubDatabase)store).Migrated;
    }
}
