using System.Data.Common;
using CalCities.Collab.Testing;
using Microsoft.Data.Sqlite;
using Npgsql;
using Xunit;

namespace CalCities.Collab;

/// <summary>A database for hosts, new and empty, gone when the test is done with it.</summary>
public sealed class HubDatabase : IAsyncDisposable
{
    private static readonly Lock Filling = new();
    private static readonly Dictionary<string, Task<HubDatabase>> Filled = [];

    private readonly Func<Task> drop;

    private HubDatabase(string connectionString, Func<Task> drop) => (ConnectionString, this.drop) = (connectionString, drop);

    /// <summary>For a feature's kill test. The gate kills hosts on PostgreSQL only over posts and ballots.</summary>
    public static TheoryData<string> KindsForKills => Effort.Of<TheoryData<string>>(gate: ["SQLite"], full: ["SQLite", "PostgreSQL"]);

    /// <summary>What the setting ConnectionStrings:Hub gets.</summary>
    public string ConnectionString { get; }

    public bool IsSqlite => ConnectionString.StartsWith("Data Source", StringComparison.Ordinal);

    /// <summary>Where one on SQLite lies.</summary>
    public string Folder => Path.GetDirectoryName(new SqliteConnectionStringBuilder(ConnectionString).DataSource)!;

    public static HubDatabase OnSqlite(string file = "collab.db") =>
        InFolder(Directory.CreateTempSubdirectory("collab-e2e-db-").FullName, file);

    /// <summary>One on SQLite that has the hub's tables already, so a host starts sooner.</summary>
    public static HubDatabase WithTables() => InFolder(Migrated.Folder(), "collab.db");

    /// <summary>Skips the test where there is no PostgreSQL.</summary>
    public static async Task<HubDatabase> OnPostgres(string template = "template1")
    {
        var server = Needs.Postgres();
        var name = $"e2e_{Guid.NewGuid():N}";
        await Run(server, $"create database {name} template {template}");
        return new(new NpgsqlConnectionStringBuilder(server) { Database = name }.ConnectionString,
            () => Run(server, $"drop database {name} with (force)"));
    }

    /// <summary>One of the two, by name, for tests that hold on both.</summary>
    public static async Task<HubDatabase> On(string kind) => kind switch
    {
        "SQLite" => OnSqlite(),
        "PostgreSQL" => await OnPostgres(),
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "SQLite or PostgreSQL."),
    };

    /// <summary>For a host with Demo:Enabled: a copy of the demonstration that was filled once for the run.</summary>
    public static async Task<HubDatabase> ForDemonstration(string kind = "SQLite")
    {
        Task<HubDatabase> filling;
        lock (Filling)
            filling = Filled[kind] = Filled.GetValueOrDefault(kind) ?? Fill();
        var filled = await filling;
        if (kind != "SQLite")
            return await OnPostgres(new NpgsqlConnectionStringBuilder(filled.ConnectionString).Database!);

        var copy = OnSqlite();
        foreach (var file in new DirectoryInfo(filled.Folder).GetFiles())
            file.CopyTo(Path.Combine(copy.Folder, file.Name));
        return copy;

        // It goes with the run's temporary folder.
        async Task<HubDatabase> Fill()
        {
            var first = await On(kind);
            await using var host = await WholeHost.StartDemo(first);
            return first;
        }
    }

    /// <summary>What a query finds in its first column, in order, while a host writes or after it was killed; nothing while the tables aren't there yet.</summary>
    public async Task<string[]> Rows(string sql)
    {
        await using var connection = Connect("ReadOnly");
        List<string> rows = [];
        try
        {
            await connection.OpenAsync(TestContext.Current.CancellationToken);
            await using var command = connection.CreateCommand();
            command.CommandText = sql;
            await using var reader = await command.ExecuteReaderAsync(TestContext.Current.CancellationToken);
            while (await reader.ReadAsync(TestContext.Current.CancellationToken))
                rows.Add(reader.GetString(0));
        }
        catch (DbException)
        {
            return [];
        }

        rows.Sort(StringComparer.Ordinal);
        return [.. rows];
    }

    /// <summary>Changes the log as someone could who owns the database, while no host runs.</summary>
    public async Task Tamper(string sql)
    {
        await using var connection = Connect("ReadWrite");
        await connection.OpenAsync(TestContext.Current.CancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = connection is SqliteConnection
            ? $"drop trigger if exists events_are_never_changed; drop trigger if exists events_are_never_removed; {sql}"
            : $"drop trigger if exists events_are_never_changed on events; {sql}";
        Assert.True(await command.ExecuteNonQueryAsync(TestContext.Current.CancellationToken) > 0, sql);
    }

    public async ValueTask DisposeAsync() => await drop();

    private static HubDatabase InFolder(string folder, string file) => new($"Data Source={Path.Combine(folder, file)}", () =>
    {
        Directory.Delete(folder, recursive: true);
        return Task.CompletedTask;
    });

    private DbConnection Connect(string mode) => IsSqlite
        ? new SqliteConnection($"{ConnectionString};Mode={mode};Pooling=False")
        : new NpgsqlConnection(ConnectionString);

    private static async Task Run(string server, string sql)
    {
        await using var source = NpgsqlDataSource.Create(new NpgsqlConnectionStringBuilder(server) { Pooling = false }.ConnectionString);
        await using var command = source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }
}
