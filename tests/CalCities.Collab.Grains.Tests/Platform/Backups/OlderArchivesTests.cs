using System.Security.Cryptography;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Backups;

/// <summary>Archives and databases from before a table or a column was added.</summary>
public sealed class OlderArchivesTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("collab-older-").FullName;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Backup => Path.Combine(folder, "hub.backup");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("c5e01fa/meetings.backup", 7_735)]
    [InlineData("c5e01fa/bills.backup", 27_241)]
    public async Task An_archive_of_the_first_release_is_accepted_without_the_tables_that_came_later(string released, long events)
    {
        using var archive = await Archive.Open(Repository.Released(released), ArchiveLimits.Default, Cancel);

        Assert.Equal(events, archive.Manifest.Head);
    }

    [Fact]
    public async Task An_archive_of_the_second_release_is_restored_and_each_of_its_files_is_read()
    {
        await using var database = await KeptDatabase.New("SQLite");

        await database.Keeper.Restore(Repository.Released("201dec6f/mixed.backup"), Cancel);

        using var store = new SqliteEventStore(database.Setting.File!, database.Setting.StateFile!);
        var files = new FileStore(store, TestClock.Shared, NullLogger<FileStore>.Instance);
        var hashes = (await store.Read(connection => connection.QueryAsync<string>("select hash from texts"), Cancel)).ToList();
        var contents = await Task.WhenAll(hashes.Select(hash => files.Read(new("any") { HasLegacyFiles = true }, hash, Cancel)));
        Assert.Equal(10, hashes.Count);
        Assert.Equal(hashes, contents.Select(content => Convert.ToHexStringLower(SHA256.HashData(content!))));
    }

    [Fact]
    public async Task A_released_database_is_backed_up_before_its_upgrade_with_the_tables_that_it_has()
    {
        Repository.UnpackReleased("201dec6f/mixed-sqlite.tgz", folder);
        var setting = HubDatabaseSetting.Parse($"Data Source={Directory.GetFiles(folder, "*.db", SearchOption.AllDirectories).Single()}");

        await new DatabaseMaintenance(setting, TestClock.Shared).BackUp(Backup, Cancel);

        using var archive = await Archive.Open(Backup, ArchiveLimits.Default, Cancel);
        Assert.Equal(Manifest.OldestParts.ToDictionary(), archive.Manifest.Parts.ToDictionary(part => part.Name, part => part.Columns!));
    }

    [Theory]
    [InlineData("SQLite", "PostgreSQL")]
    [InlineData("PostgreSQL", "SQLite")]
    public async Task A_table_that_an_archive_lacks_is_restored_empty_and_a_column_with_its_default(string from, string to)
    {
        await using var older = await KeptDatabase.New(from);
        await using (var connection = await older.Connect())
        {
            await connection.ExecuteAsync(
                """
                drop table file_pieces; drop index files_by_expiry; alter table files drop column expires;
                insert into files (id, kind, length) values ('f1', 'filing', 7)
                """);
        }

        await older.Keeper.BackUp(Backup, Cancel);
        await using var newer = await KeptDatabase.New(to);
        await newer.Keeper.Restore(Backup, Cancel);

        var rows = await newer.Rows();
        Assert.Equal(("f1\tfiling\t\\N\t7\t\\N\n", ""), (rows["files"], rows["file_pieces"]));
    }
}
