using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Backups;
using CalCities.Collab.Filings;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Mail;
using CalCities.Collab.StoredFiles;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Threads;

/// <summary>What is left of an erased file and a withheld text in the database and in a new backup.</summary>
public sealed class ErasureTests
{
    private const string InFile = "planted-in-the-memo", InEmail = "planted-in-the-email", InPost = "planted-in-the-post";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_erased_file_is_nowhere_in_SQLite_s_files_or_a_new_backup()
    {
        var folder = Migrated.Folder();
        await Erases($"Data Source={Path.Combine(folder, "collab.db")}");

        Assert.All(Directory.GetFiles(folder), file =>
            Assert.DoesNotContain(InFile, Encoding.Latin1.GetString(File.ReadAllBytes(file)), StringComparison.Ordinal));
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task An_erased_file_is_in_none_of_PostgreSQL_s_tables_or_a_new_backup()
    {
        await using var postgres = new PostgresFixture();
        await postgres.InitializeAsync();
        await Erases(postgres.ConnectionString);
    }

    private static async Task Erases(string database)
    {
        await using (var hub = await GrainHost.Start(database))
        {
            var group = await hub.Found("eq", "Environmental Quality");
            var author = await hub.Join("author", "Mayor", "Davis", Duty.None, (group, Role.Member));
            var reader = await hub.Join("reader", "Mayor", "Lodi", Duty.None, (group, Role.Member));
            var staff = await hub.Join("staff", "Legislative Advocate", null, Duty.Staff);
            var (thread, post, hash) = (new ThreadId("bins"), new PostId($"{StoredCopies.EmailPrefix}1"), "");
            foreach (var place in new[] { thread.Value, $"{StoredCopies.BillDraftPrefix}202520260SB54" })
            {
                hash = await hub.Services.GetRequiredService<FileStore>()
                    .Save(new($"{StoredCopies.KindPrefix(place)}/author/pdf"), Encoding.ASCII.GetBytes(InFile), Cancel);
            }

            await hub.Services.GetRequiredService<IncomingLog>().Save("1", author, InEmail);
            await Send(author, new ThreadCommand.Open(group, null, "Bins", Readers.GroupOnly));
            await Send(author, new ThreadCommand.Post(post, null, null, Stance.None, $"{InPost} @Mayor, Lodi", [reader])
            {
                Attachments = [new(hash, "memo.pdf", FileFormat.Pdf, InFile.Length)],
            });
            await Send(author, new ThreadCommand.RequestWithholding(post, TextAction.Withhold, [hash], "Privileged"));
            Assert.Equal(["file_pieces"], await TablesWith(hub, InFile));
            await Send(staff, new ThreadCommand.DecideWithholding(1, IsConfirmed: true));

            Assert.Empty(await TablesWith(hub, InFile));
            Assert.Empty(await TablesWith(hub, InEmail));
            Assert.Equal(["events"], await TablesWith(hub, InPost));
            Assert.Equal(["events"], await TablesWith(hub, "memo.pdf"));
            await ErasesFilings(hub, staff);

            async Task Send(MemberId by, ThreadCommand command)
            {
                Assert.IsType<Outcome.Recorded>(
                    await hub.Dispatcher.Execute(by, thread, new(Guid.NewGuid().ToString("N")), command, Cancel));
                await hub.CaughtUp();
            }
        }

        var (keeper, backup) = (new DatabaseMaintenance(HubDatabaseSetting.Parse(database), TestClock.Shared), Path.GetTempFileName());
        File.Delete(backup);
        await keeper.BackUp(backup, Cancel);
        await using (var zip = await ZipFile.OpenReadAsync(backup, Cancel))
            Assert.Equal(0, zip.GetEntry("file_pieces.tsv")!.Length);
        File.Delete(backup);
        Assert.Null((await keeper.Verify(Cancel)).FirstFault);
    }

    /// <summary>One is in the file store, and one in the table of the earliest releases.</summary>
    private static async Task ErasesFilings(GrainHost hub, MemberId staff)
    {
        var (files, kind) = (hub.Services.GetRequiredService<FileStore>(), new FileKind(UploadKey.FilingKind) { HasLegacyFiles = true });
        var clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
        byte[] recent = Encoding.ASCII.GetBytes($"%PDF {InFile}"), early = Encoding.ASCII.GetBytes($"%PDF {InFile}, long ago");
        string[] hashes = [await files.Save(kind, recent, Cancel), Convert.ToHexStringLower(SHA256.HashData(early))];
        await hub.Services.GetRequiredService<IHubDatabase>().Write((connection, transaction) =>
            connection.ExecuteAsync("insert into texts (hash, body) values (@hash, @early)", new { hash = hashes[1], early }, transaction),
            Cancel);

        foreach (var (number, hash) in hashes.Index())
        {
            var filing = new Filing("Form 460", new(2024, 1, 1), new(2024, 6, 30), new(2024, 7, 31), null, hash);
            await Send(staff, FilingsId.League, new FilingCommand.Post(filing));
            Assert.NotNull(await files.Read(kind, hash, Cancel));
            await Send(staff, StoredFilesId.League, new StoredFileCommand.RequestErasure(new(kind.Name, hash), "An address"));
            Assert.Null(await files.Read(kind, hash, Cancel));
            await Send(clerk, StoredFilesId.League, new StoredFileCommand.ConfirmErasure(number + 1, []));
        }

        await files.Save(kind, recent, Cancel);
        Assert.Empty(await TablesWith(hub, InFile));

        async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
            where TCommand : class, ICommand
        {
            Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(by, to, new(Guid.NewGuid().ToString("N")), command, Cancel));
            await hub.CaughtUp();
        }
    }

    private static Task<List<string>> TablesWith(GrainHost hub, string phrase)
    {
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        return database.Read(async connection =>
        {
            List<string> found = [];
            foreach (var table in await connection.QueryAsync<string>(database.IsPostgres
                ? "select cast(tablename as text) from pg_tables where schemaname = current_schema()"
                : "select name from sqlite_schema where type = 'table'"))
            {
                var values = (await connection.QueryAsync($"select {(table == "search_passages" ? "title, body" : "*")} from {table}"))
                    .SelectMany(row => ((IDictionary<string, object?>)row).Values);
                if (values.Any(value => $"{(value is byte[] bytes ? Encoding.Latin1.GetString(bytes) : value)}"
                    .Contains(phrase, StringComparison.Ordinal)))
                    found.Add(table);
            }

            return found;
        }, Cancel);
    }
}
