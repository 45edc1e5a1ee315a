using CalCities.Collab.Accounts;
using CalCities.Collab.Backups;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Hosting;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Records;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using CalCities.Collab.StoredFiles;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Admin;

/// <summary>What an operator gets from backups, "verify" and "restore" without a setting or an option.</summary>
public sealed class DefaultBackupTests : IDisposable
{
    private static readonly MemberId Admin = new("admin"), Mayor = new("mayor"), Staff = new("staff");
    private static readonly MeetingId Meeting = new("eq-june");
    private static readonly ThreadId Thread = new("bins");
    private static readonly UploadKey Filing = new(UploadKey.FilingKind, new('a', 64));

    private readonly string folder = Migrated.Folder();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Backups => Path.Combine(folder, "backups");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("Data Source=/srv/hub/collab.db", "", false, "/srv/hub/backups")]
    [InlineData("Data Source=/srv/hub/trial.db", "", false, "/srv/hub/trial-backups")]
    [InlineData("Host=localhost;Database=collab", "", false, "data/backups")]
    [InlineData("Data Source=/srv/hub/collab.db", "off", false, null)]
    [InlineData("", "", true, null)]
    [InlineData("", "/mnt/backups", true, "/mnt/backups")]
    public void Backups_go_beside_the_data_of_a_real_hub(string database, string given, bool isDemonstration, string? expected)
    {
        Needs.Unix("paths");
        var settings = new ConfigurationBuilder()
            .AddInMemoryCollection([new("ConnectionStrings:Hub", database), new("Backups:Folder", given)]).Build();

        Assert.Equal(expected, BackupSettings.FolderIn(settings, isDemonstration));
    }

    [Fact]
    public async Task A_hub_on_PostgreSQL_saves_a_private_backup_and_a_head_which_shows_that_its_database_was_replaced()
    {
        await using var postgres = new PostgresFixture();
        await postgres.InitializeAsync();
        var database = $"--ConnectionStrings:Hub={postgres.ConnectionString}";
        var backups = BackupSettings.FolderIn(new ConfigurationBuilder().AddCommandLine([database]).Build(), isDemonstration: false)!;
        await using (await Start(database))
            await Until(() => Directory.Exists(backups) && Directory.GetFiles(backups, "*.head").Length > 0);

        Assert.Equal(0, await Run("verify", database));
        Directory.CreateDirectory(Backups);
        foreach (var file in Directory.GetFiles(backups))
        {
            Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(file) == (UnixFileMode.UserRead | UnixFileMode.UserWrite));
            File.Move(file, Path.Combine(Backups, Path.GetFileName(file)));
        }

        Directory.Delete(backups);
        Assert.Equal(1, await Run("verify", Database("collab")));
    }

    [Fact]
    public async Task An_older_backup_is_restored_with_sessions_ended_and_what_it_undid_listed_and_verify_accepts_only_that()
    {
        var older = Path.Combine(folder, "older.backup");
        var credential = await RunAHubThatIsBackedUpHalfway(older);
        Assert.Equal(0, await Run("verify", Database("collab")));
        var here = $"--Backups:Folder={Backups}";

        // Rolled back behind the hub's back.
        await new DatabaseMaintenance(HubDatabaseSetting.Parse($"Data Source={folder}/moved.db"), TestClock.Shared).Restore(older, Cancel);
        Assert.Equal(1, await Run("verify", Database("moved"), here));
        Assert.Equal(0, await Run("finish-restore", "--keep-sessions", Database("moved"), here));
        Assert.Equal(0, await Run("verify", Database("moved"), here));
        await using (var moved = await WholeHost.Start(Database("moved")))
            Assert.Equal((CredentialState.Session, "key"), await WaysIn(moved, credential));

        Assert.Equal(0, await Run("restore", older, Database("restored"), here));
        Assert.Equal(0, await Run("verify", Database("restored"), here));
        await using var host = await WholeHost.Start(Database("restored"));
        Assert.Equal((CredentialState.Ended, null), await WaysIn(host, credential));
        using var admin = await host.Browser(Admin);
        var undone = (await admin.Read("/admin")).Says("td .line").SkipWhile(line => line != RecoveryStatus.KnownToRepeat).Skip(1).Take(4);
        Assert.Equal(
            [
                "a file of the post at /threads/bins#post-p1 was erased.", "the account of mayor@davis.example was suspended.",
                $"the file at {Filing.Address()} was erased.", "the post at /threads/bins#post-p1 was withheld.",
            ],
            undone.Select(line => line.Split(": ")[^1]).Order(StringComparer.Ordinal));
        Assert.Equal(0, await Run("restore", older, "--end-sessions", Database("scripted")));
    }

    [Fact]
    public async Task A_hub_whose_database_is_gone_does_not_start_empty_and_names_the_backup_that_brings_it_back()
    {
        Directory.CreateDirectory(Backups);
        var backup = Path.Combine(Backups, "collab-daily-2025-01-05-023000.backup");
        await using (var lost = await WholeHost.Start(Database("lost")))
        {
            await lost.Join(Admin.Value, "Administrator", null, Duty.Admin);
            await new DatabaseMaintenance(lost.Services.GetRequiredService<HubDatabaseSetting>(), TestClock.Shared).BackUp(backup, Cancel);
        }

        var refusal = await Assert.ThrowsAsync<StartRefusedException>(() => HostLife.Run(exchange => Program.Build(
            [Database("collab"), "--urls=http://127.0.0.1:0", $"--Cluster:SiloPort={Ports.Reserve()}"], exchange)));

        Assert.Contains($"collab restore {backup}", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(0, await Run("restore", backup, Database("collab")));
        await using var host = await Start(Database("collab"));
        Assert.NotNull(await host.Grains.FactOf(Admin));
    }

    private static async Task<(CredentialState, string?)> WaysIn(WholeHost host, string credential) =>
        (await host.Grains.GetGrain<IAccessGrain>(Mayor.Value).StateOf(credential), await host.Grains.WallKeyOf(Meeting).Key());

    /// <summary>Returns the pass of a session that the backup holds.</summary>
    private async Task<string> RunAHubThatIsBackedUpHalfway(string backup)
    {
        var clock = new LaterClock();
        await using var host = await Start(Database("collab"), services => services.AddSingleton<TimeProvider>(clock));
        var group = new GroupId("eq");
        await host.Do(group, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, ""));
        await host.Join(Admin.Value, "Administrator", null, Duty.Admin);
        await host.Join(Staff.Value, "Analyst", null, Duty.Staff);
        await host.Join(Mayor.Value, "Mayor", "Davis", Duty.None, (group, Role.Member));
        await host.Services.GetRequiredService<IAccountBook>().Save([(Mayor, "mayor@davis.example")], Cancel);
        await host.CaughtUp();
        var memo = await host.Services.GetRequiredService<FileStore>()
            .Save(new($"{StoredCopies.KindPrefix(Thread.Value)}/mayor/pdf"), [1], Cancel);
        await Send(Mayor, Thread, new ThreadCommand.Open(group, null, "Bins", Readers.GroupOnly));
        await Send(Mayor, Thread, new ThreadCommand.Post(new("p1"), null, null, Stance.None, "See the memo.", [])
        {
            Attachments = [new(memo, "memo.pdf", FileFormat.Pdf, 1)],
        });
        var hall = new Place("City hall", "", "", "", true);
        await Send(Staff, Meeting, new MeetingCommand.Schedule(group, "June", false, TestClock.Now.AddDays(7), hall));
        await host.Grains.WallKeyOf(Meeting).Change("key");
        var credential = await host.Grains.GetGrain<IAccessGrain>(Mayor.Value).Begin("A browser", "link");
        await new DatabaseMaintenance(host.Services.GetRequiredService<HubDatabaseSetting>(), clock).BackUp(backup, Cancel);

        // A day later, the ledger has one more seal.
        clock.Later = TimeSpan.FromDays(1);
        await Until(() => Directory.Exists(Backups) && Directory.GetFiles(Backups, "*.head").Any(IsOfTheSecondSeal));
        await Send(Mayor, Thread, new ThreadCommand.RequestWithholding(new("p1"), TextAction.Withhold, [memo], "Privileged"));
        await Send(Staff, Thread, new ThreadCommand.DecideWithholding(1, IsConfirmed: true));
        await host.Do(Mayor, new MemberCommand.Suspend("Left the city"));
        var clerk = await host.Join("clerk", "Clerk", null, Duty.Clerk);
        await Send(Staff, StoredFilesId.League, new StoredFileCommand.RequestErasure(Filing, "An address"));
        await Send(clerk, StoredFilesId.League, new StoredFileCommand.ConfirmErasure(1, []));
        var end = await host.Services.GetRequiredService<RecordQueries>().Head();
        var recovery = host.Services.GetRequiredService<RecoveryQueries>();
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (EventsIn(await recovery.LastOwnBackup()) < end)
            await poll.WaitForNextTickAsync(patience.Token);
        return credential;

        async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
            where TCommand : class, ICommand =>
            Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(by, to, new(Guid.NewGuid().ToString("N")), command, Cancel));

        static bool IsOfTheSecondSeal(string file) => TreeHead.FindIn(File.ReadAllText(file))?.Size == 2;

        static long EventsIn(AuditEntry? backup) => long.Parse(backup?.Detail.Split(' ')[0] ?? "0", provider: null);
    }

    private string Database(string name) => $"--ConnectionStrings:Hub=Data Source={Path.Combine(folder, $"{name}.db")}";

    /// <summary>Test hosts turn backups off; an empty value is the same as no setting.</summary>
    private static Task<WholeHost> Start(string database, Action<IServiceCollection>? exchange = null) =>
        WholeHost.StartWith(exchange ?? (_ => { }), database, "--Backups:Folder=", $"--Cluster:SiloPort={Ports.Reserve()}");

    private static Task<int> Run(params string[] line) => ProgramCommands.Run(line, _ => Task.CompletedTask);

    private static async Task Until(Func<bool> holds)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!holds())
            await poll.WaitForNextTickAsync(patience.Token);
    }
}
