using System.Data.Common;
using System.Reflection;
using Dapper;
using DbUp;
using DbUp.Builder;
using DbUp.Engine;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace CalCities.Collab.Kernel.Log;

/// <summary>Brings a database to this program's tables: numbered SQL files of this assembly, each applied once in its own transaction, in the order of their names.</summary>
internal static class Migrations
{
    /// <summary>Two hosts that start at once take turns under this PostgreSQL advisory lock; the number means nothing else.</summary>
    private const long Turn = 0x43_43_43_6F_6C_6C_61_62;

    /// <summary>
    /// The first release lists its migrations in <see cref="FirstJournal"/> and would run on any later database. Not finding that table,
    /// it starts over and stops at its first statement.
    /// </summary>
    private const string Journal = "migrations", FirstJournal = "schemaversions";

    /// <summary>From this one on, no migration changes an archived column: a database without them can be checked and backed up.</summary>
    private const string FirstOfListsAlone = "0027";

    /// <summary>What a file in Migrations/Both writes where the two databases differ. Plain <c>text</c> is the same in both.</summary>
    private static readonly (string Placeholder, string Sqlite, string Postgres)[] Placeholders =
    [
        ("{key}", "text", "text collate \"C\""),   // text that is compared and sorted byte by byte
        ("{long}", "integer", "bigint"),
        ("{bytes}", "blob", "bytea"),
        ("{strict}", "strict", ""),   // ends a table with large rows or without a primary key
        ("{strict, without rowid}", "strict, without rowid", ""),   // ends any other table
    ];

    /// <summary>A file of Migrations/Both in one database's dialect.</summary>
    public static string FillIn(string sql, bool isPostgres) => Placeholders.Aggregate(sql, (text, row) =>
        text.Replace(row.Placeholder, isPostgres ? row.Postgres : row.Sqlite, StringComparison.Ordinal));

    /// <summary>Gives what it applied to a database that was there before; nothing for a new one.</summary>
    /// <exception cref="HubDatabaseException">A later version of the program has upgraded it, or a migration failed.</exception>
    public static string[] OfSqlite(string file) => OfFile(file, "Sqlite");

    /// <inheritdoc cref="OfSqlite"/>
    public static string[] OfSqliteState(string stateFile) => OfFile(stateFile, "SqliteState");

    /// <inheritdoc cref="OfSqlite"/>
    public static string[] OfPostgres(string connectionString)
    {
        // Not pooled: the lock ends with the connection, whatever happens.
        // Patient: a large table's new index takes minutes, and the other host's turn may be first.
        var patient = new NpgsqlConnectionStringBuilder(connectionString) { Pooling = false, CommandTimeout = 600 }.ConnectionString;
        using var turn = new NpgsqlConnection(patient);
        turn.Open();
        turn.Execute("select pg_advisory_lock(@Turn)", new { Turn });
        var upgrade = DeployChanges.To.PostgresqlDatabase(patient)
            .JournalToPostgresqlTable(turn.ExecuteScalar<string>("select current_schema()"), Journal);
        return Apply(turn, upgrade, "Postgres", "PostgresState");
    }

    /// <summary>Whether this program can read its log and what is archived with it; changes nothing.</summary>
    /// <exception cref="HubDatabaseException">A later version of the program has upgraded it.</exception>
    public static bool IsOfSqlite(string file) => IsReadable(Connection(file), "Sqlite");

    /// <inheritdoc cref="IsOfSqlite"/>
    public static bool IsOfSqliteState(string stateFile) => IsReadable(Connection(stateFile), "SqliteState");

    /// <inheritdoc cref="IsOfSqlite"/>
    public static bool IsOfPostgres(string connectionString) =>
        IsReadable(new NpgsqlConnection(connectionString), "Postgres", "PostgresState");

    private static SqliteConnection Connection(string file) => new(SqliteFile.ConnectionString(file));

    private static string[] OfFile(string file, string folder)
    {
        using var database = Connection(file);
        return Apply(database, DeployChanges.To.SqliteDatabase(database.ConnectionString).JournalToSqliteTable(Journal), folder);
    }

    private static bool IsReadable(DbConnection database, params string[] folders)
    {
        using (database)
        {
            return Missing(database, JournalOf(database), folders)
                .TrueForAll(script => string.CompareOrdinal(Path.GetFileName(script.Name), FirstOfListsAlone) >= 0);
        }
    }

    private static string[] Apply(DbConnection database, UpgradeEngineBuilder upgrade, params string[] folders)
    {
        var journal = JournalOf(database);
        var missing = Missing(database, journal, folders);
        if (journal == FirstJournal)
            database.Execute($"alter table {FirstJournal} rename to {Journal}");
        if (missing.Count == 0)
            return [];
        var result = upgrade.WithScripts(missing).WithTransactionPerScript().WithVariablesDisabled()
            .LogToNowhere().Build().PerformUpgrade();
        if (!result.Successful)
        {
            throw new HubDatabaseException(
                $"The database can't be brought up to date: {result.ErrorScript?.Name} failed ({result.Error.Message}).", result.Error);
        }
        return journal is null ? [] : [.. missing.Select(script => Path.GetFileNameWithoutExtension(script.Name))];
    }

    /// <summary>The table that lists what was applied; null in a new database.</summary>
    private static string? JournalOf(DbConnection database) => Array.Find([Journal, FirstJournal], name => database.ExecuteScalar<bool>(
        database is NpgsqlConnection
            ? "select to_regclass(@name) is not null"
            : "select count(*) from sqlite_schema where lower(name) = @name",
        new { name }));

    private static List<SqlScript> Missing(DbConnection database, string? journal, string[] folders)
    {
        var known = folders.SelectMany(Scripts).ToList();
        var applied = journal is null ? [] : database.Query<string>($"select scriptname from {journal}").ToList();
        if (applied.Find(name => !known.Exists(script => script.Name == name)) is { } unknown)
        {
            throw new HubDatabaseException(
                $"A later version of the program has upgraded this database ({unknown}), so this version leaves it alone: " +
                "use the later one, or restore a backup from before the upgrade into an empty database.");
        }
        return known.FindAll(script => !applied.Contains(script.Name));
    }

    /// <summary>A database's own files, and for the log's database those in "Both", which the journal lists as its own.</summary>
    private static IEnumerable<SqlScript> Scripts(string folder)
    {
        var shared = folder is "Sqlite" or "Postgres" ? Files("Both") : [];
        return Files(folder).Concat(shared.Select(file => (file.Name, Sql: FillIn(file.Sql, isPostgres: folder is "Postgres"))))
            .OrderBy(file => file.Name, StringComparer.Ordinal)
            .Select(file => new SqlScript($"{folder}/{file.Name}", file.Sql));
    }

    private static IEnumerable<(string Name, string Sql)> Files(string folder)
    {
        var assembly = Assembly.GetExecutingAssembly();
        // The project file names these resources, so they don't depend on where the folder is.
        var prefix = $"migrations.{folder}.";
        var names = Array.FindAll(assembly.GetManifestResourceNames(), name => name.StartsWith(prefix, StringComparison.Ordinal));
        if (names.Length == 0)
            throw new InvalidOperationException($"This build has no migrations named {prefix}*.");
        foreach (var name in names)
        {
            using var file = new StreamReader(assembly.GetManifestResourceStream(name)!);
            yield return (name[prefix.Length..], file.ReadToEnd());
        }
    }
}
