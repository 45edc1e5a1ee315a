using System.Data.Common;
using Dapper;
using Microsoft.Data.Sqlite;

namespace CalCities.Collab.Kernel.Log;

/// <summary>What concerns both files of a SQLite database, the log's and the state's: making them, and upgrading them together.</summary>
internal static class SqliteFiles
{
    /// <summary>The table by which a state file says when it took the place of a lost one; it goes when that is put back.</summary>
    private const string Replacement = "replacement";

    private const string Durable = "pragma synchronous = full;";

    /// <summary>The tables that the first release had in the state file, with their columns then.</summary>
    private static readonly (string Name, string Columns)[] AccountTables =
    [
        ("accounts", "id, email, normalized_email, concurrency_stamp, invited, signed_in"),
        ("account_logins", "login_provider, provider_key, provider_display_name, user_id"),
        ("account_passkeys", "credential_id, user_id, data"),
    ];

    /// <summary>
    /// Makes what isn't there and brings both up to date; gives the migrations that it applied to an earlier version's tables.
    /// Each step is one transaction, so a start that is cut off goes on at the next. The caller holds the lock.
    /// </summary>
    public static string[] Upgrade(string file, string stateFile)
    {
        SqliteFile.Prepare(file);
        SqliteFile.Prepare(stateFile);
        var applied = Migrations.OfSqlite(file);
        using (var log = SqliteFile.Open(file, Durable))
        using (var state = SqliteFile.Open(stateFile, Durable))
        {
            if (IsStateLost(log, state))
                state.Execute($"create table {Replacement} as select unixepoch() as at");
            // The accounts of a lost state file are still taken when it turns up.
            if (!AreAccountsMoved(log) && !Has(state, Replacement))
                MoveAccounts(log, state);
        }

        return [.. applied, .. Migrations.OfSqliteState(stateFile)];
    }

    /// <summary>When the state file was made in place of a lost one; null for one that was there from the start.</summary>
    public static DateTimeOffset? Replaced(DbConnection state) => Has(state, Replacement)
        ? DateTimeOffset.FromUnixTimeSeconds(state.ExecuteScalar<long>($"select at from {Replacement}"))
        : null;

    /// <summary>The state file has all its content from an archive, whatever it was made for.</summary>
    public static void ForgetReplacement(DbConnection state) => state.Execute($"drop table if exists {Replacement}");

    /// <summary>True until the first start after an upgrade from a version that kept them there.</summary>
    public static bool AreAccountsInState(DbConnection log, DbConnection state) => Has(state, "accounts") && !AreAccountsMoved(log);

    public static bool AreAccountsMoved(DbConnection log) =>
        Has(log, "accounts_moved") && log.ExecuteScalar<long>("select count(*) from accounts_moved") > 0;

    /// <summary>The log has events, and the state file not even tables.</summary>
    private static bool IsStateLost(DbConnection log, DbConnection state) =>
        state.ExecuteScalar<long>("select count(*) from sqlite_schema") == 0 && log.ExecuteScalar<long>("select position from head") > 0;

    /// <summary>Accounts that were made while the state file was lost stay as they are.</summary>
    private static void MoveAccounts(SqliteConnection log, SqliteConnection state)
    {
        log.Execute("attach @file as old", new { file = state.DataSource });
        var tables = Has(state, "accounts") ? AccountTables : [];
        using var transaction = log.BeginTransaction(deferred: true);
        foreach (var table in tables)
        {
            var rows = table.Name == "accounts" ? "true" : "user_id in (select id from main.accounts)";
            log.Execute(
                $"""
                insert into main.{table.Name} ({table.Columns}) select {table.Columns} from old.{table.Name} where {rows}
                on conflict do nothing
                """, transaction: transaction);
        }

        log.Execute("insert into main.accounts_moved (id) values (1)", transaction: transaction);
        transaction.Commit();
    }

    private static bool Has(DbConnection file, string table) =>
        file.ExecuteScalar<long>("select count(*) from sqlite_schema where name = @table", new { table }) > 0;
}
