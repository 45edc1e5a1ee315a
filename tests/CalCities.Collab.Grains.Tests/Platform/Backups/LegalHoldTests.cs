using System.Text;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Mail;
using CalCities.Collab.StoredFiles;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace CalCities.Collab.Backups;

public sealed class LegalHoldTests
{
    private static readonly MemberId Admin = new("admin");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task Old_logs_uploads_and_audit_entries_stay_until_the_hold_is_lifted(string kind)
    {
        await using var kept = await KeptDatabase.New(kind);
        await using var hub = await GrainHost.Start(kept.ConnectionString);
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        var state = hub.Services.GetRequiredService<StateSource>();
        var clock = new FakeTimeProvider(TestClock.Now);
        var hold = new LegalHold(database);
        var since = clock.GetUtcNow();
        Assert.True(await hold.Place(since));
        await hub.Services.GetRequiredService<FileStore>().Save(new("draft", 100), "Unused"u8.ToArray(), Cancel);
        await Write("insert into sent_mail values ('old', 'hash', 4, '{}'); insert into incoming_mail values ('old', 4, '', '', '')");
        await Write("insert into audit (at, actor, action, detail) values (1, 'old', 'signed-in', '')");
        await Write(database.IsPostgres
            ? "alter table audit alter column id restart with 200000"
            : "update sqlite_sequence set seq = 200000 where name = 'audit'");
        await using var outbox = await state.Connections.OpenConnectionAsync(Cancel);
        await outbox.ExecuteAsync(
            """
            insert into outbox (id, member, kind, recipient, subject, body, made, until, tries, sent)
            values ('old', '', 'digest', 'mayor@davis.example', '', '', 4, 5, 1, 4)
            """);
        clock.Advance(TimeSpan.FromDays(100));

        Assert.Equal([1, 1, 1, 1], await LeftAfterCleaningUp());
        Assert.Equal(1, await OldEmails());

        Assert.False(await hold.Lift(since.AddSeconds(-1)));
        Assert.True(await hold.Lift(since));
        Assert.Equal([0, 0, 0, 0], await LeftAfterCleaningUp());
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (await OldEmails() > 0)
            await poll.WaitForNextTickAsync(patience.Token);

        Task Write(string sql) =>
            database.Write((connection, transaction) => connection.ExecuteAsync(sql, transaction: transaction), Cancel);

        Task<long> OldEmails() => outbox.ExecuteScalarAsync<long>("select count(*) from outbox where id = 'old'");

        async Task<IEnumerable<long>> LeftAfterCleaningUp()
        {
            await hub.Grains.GetGrain<IMailSenderGrain>(IMailSenderGrain.Key).Poke();
            using var cleanup = new FileCleanup(database, clock, NullLogger<FileCleanup>.Instance);
            await cleanup.Run(Cancel);
            await new IncomingLog(database, clock).Save("new", Admin, "Words");
            var tag = await hub.Services.GetRequiredService<ReplyKeys>().TagFor(new(Admin, "bins", ""));
            await new SentLog(database, clock).Record(new("mayor@davis.example", "Bins", "Text") { ReplyTo = $"hub+{tag}@league.example" });
            await hub.Services.GetRequiredService<IAudit>().Note("new", "signed-in", "");
            return await database.Read(connection => connection.QueryAsync<long>(
                """
                select count(*) from files where kind = 'draft'
                union all select count(*) from sent_mail where reply_key = 'old'
                union all select count(*) from incoming_mail where id = 'old'
                union all select count(*) from audit where actor = 'old'
                """), Cancel);
        }
    }

    [Theory]
    [InlineData(false), InlineData(true)]
    public async Task Neither_a_hold_nor_a_restored_hub_deletes_a_backup_even_to_make_room(bool isRestored)
    {
        await using var hub = await GrainHost.Start();
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        var clock = new FakeTimeProvider(TestClock.Now);
        var folder = Directory.CreateTempSubdirectory("collab-held-");
        var hold = new LegalHold(database);
        await (isRestored ? RecoveryMark.Restored.Set(database, 1) : hold.Place(DateTimeOffset.UnixEpoch));
        try
        {
            for (var day = 0; day < 3; day++)
                await BackUpNextDay(keptFree: 0);
            await BackUpNextDay(keptFree: 1L << 60);
            Assert.Equal(3, folder.GetFiles("*.backup").Length);

            await RecoveryMark.Restored.Clear(database, 1);
            await hold.Lift(DateTimeOffset.UnixEpoch);
            await BackUpNextDay(keptFree: 0);
            Assert.Single(folder.GetFiles("*.backup"));
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        async Task BackUpNextDay(long keptFree)
        {
            clock.Advance(TimeSpan.FromDays(1));
            var settings = Options.Create(new BackupSettings { Folder = folder.FullName, Keep = 1 });
            using var schedule = new BackupSchedule(
                hub.Services.GetRequiredService<HubDatabaseSetting>(), database, new Audit(database, clock), new AuditQueries(database),
                new(database, []), settings, clock, NullLogger<BackupSchedule>.Instance)
            {
                Limits = ArchiveLimits.Default with { KeptFree = keptFree },
            };
            await schedule.Look(Cancel);
        }
    }

    [Fact]
    public async Task The_erasure_of_any_other_upload_is_confirmed_only_after_the_hold()
    {
        await using var hub = await GrainHost.Start();
        var staff = await hub.Join("staff", "Analyst", null, Duty.Staff);
        var colleague = await hub.Join("colleague", "Lobbyist", null, Duty.Staff);
        var hold = new LegalHold(hub.Services.GetRequiredService<IHubDatabase>());
        var request = new StoredFileCommand.RequestErasure(new(UploadKey.FilingKind, new('a', 64)), "Privileged");
        var confirm = new StoredFileCommand.ConfirmErasure(1, []);
        await hold.Place(DateTimeOffset.UnixEpoch);

        Assert.IsType<Outcome.Recorded>(await Send(staff, request));
        Assert.Equal(LegalHold.NoErasing, Assert.IsType<Outcome.Refused>(await Send(colleague, confirm)).Refusal);

        await hold.Lift(DateTimeOffset.UnixEpoch);
        Assert.IsType<Outcome.Recorded>(await Send(colleague, confirm));

        Task<Outcome> Send(MemberId by, StoredFileCommand command) =>
            hub.Dispatcher.Execute(by, StoredFilesId.League, new(Guid.NewGuid().ToString("N")), command, Cancel);
    }

    [Fact]
    public async Task Two_people_can_withhold_a_text_under_a_hold_but_erase_a_file_only_after_it()
    {
        await using var hub = await GrainHost.Start();
        var group = await hub.Found("eq", "Environmental Quality");
        var author = await hub.Join("author", "Mayor", "Davis", Duty.None, (group, Role.Chair));
        var staff = await hub.Join("staff", "Analyst", null, Duty.Staff);
        var thread = new ThreadId("bins");
        var files = hub.Services.GetRequiredService<FileStore>();
        var kind = new FileKind($"{StoredCopies.KindPrefix(thread.Value)}/author/pdf");
        var hash = await files.Save(kind, Encoding.ASCII.GetBytes("Memo"), Cancel);
        await Record(author, new ThreadCommand.Open(group, null, "Bins", Readers.GroupOnly));
        await Record(author, new ThreadCommand.Post(new("words"), null, null, Stance.None, "Words", []));
        await Record(author, new ThreadCommand.Post(new("file"), null, null, Stance.None, "See the memo.", [])
        {
            Attachments = [new(hash, "memo.pdf", FileFormat.Pdf, 4)],
        });
        await Record(author, new ThreadCommand.RequestWithholding(new("words"), TextAction.Withhold, [], "Privileged"));
        await Record(author, new ThreadCommand.RequestWithholding(new("file"), TextAction.None, [hash], "Privileged"));
        var hold = new LegalHold(hub.Services.GetRequiredService<IHubDatabase>());
        var since = TestClock.Now;
        await hold.Place(since);
        var erase = new ThreadCommand.DecideWithholding(2, IsConfirmed: true);

        await Record(staff, new ThreadCommand.DecideWithholding(1, IsConfirmed: true));
        Assert.Equal(LegalHold.NoErasing, Assert.IsType<Outcome.Refused>(await Send(staff, erase)).Refusal);
        Assert.Equal(WithholdingRefusals.MayNotConfirm, Assert.IsType<Outcome.Refused>(await Send(author, erase)).Refusal);
        Assert.NotNull(await files.Read(kind, hash, Cancel));

        await hold.Lift(since);
        await Record(staff, erase);
        Assert.Null(await files.Read(kind, hash, Cancel));

        Task<Outcome> Send(MemberId by, ThreadCommand command) =>
            hub.Dispatcher.Execute(by, thread, new(Guid.NewGuid().ToString("N")), command, Cancel);

        async Task Record(MemberId by, ThreadCommand command)
        {
            Assert.IsType<Outcome.Recorded>(await Send(by, command));
            await hub.CaughtUp();
        }
    }
}
