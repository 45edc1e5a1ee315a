using System.Data.Common;
using CalCities.Collab.Bills;
using CalCities.Collab.CommonNames;
using CalCities.Collab.Inbox;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace CalCities.Collab.SavedSearches;

/// <summary>Saved searches on a real hub that imports the tests' extract, in which AB 9001 is about street trees.</summary>
public abstract class SavedSearchCheckerContract : IAsyncLifetime
{
    private const string Replaced = "AB 9001 was gutted and amended, and now matches your saved search “e-bike”.";

    private readonly ExtractFolder folder = new();
    private GrainHost hub = null!;
    private SavedSearchChecker checker = null!;
    private MemberId mayor;

    protected abstract string ConnectionString { get; }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public virtual async ValueTask InitializeAsync()
    {
        await Start();
        mayor = await hub.Join("mayor", "Mayor", "Davis");
    }

    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        folder.Dispose();
        checker?.Dispose();
        if (hub is not null)
            await hub.DisposeAsync();
    }

    [Fact]
    public async Task A_gut_and_amend_is_told_once_by_two_hosts_and_not_again_after_a_restart_and_a_rebuild()
    {
        await Import();
        var clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
        await Save(mayor, "e-bike", "housing");
        await Save(clerk, "street trees");
        Assert.Empty(await Told());

        await Amend(98, "Vehicles: electric bicycles.");
        using (var other = NewChecker())
            await Task.WhenAll(checker.Check(Cancel), other.Check(Cancel));
        Assert.Equal([Replaced], await Told());
        Assert.Empty(await Told(clerk));

        await Amend(97, "Vehicles: electric bicycles.");
        await Restart("update checkpoints set version = version - 1 where name in ('index:search', 'index:saved-searches')");
        await checker.Check(Cancel);
        Assert.Equal([Replaced], await Told());
    }

    [Fact]
    public async Task Bills_that_arrive_before_the_first_check_are_one_notice_and_those_of_an_earlier_session_are_none()
    {
        await Save(mayor, "green");
        await AddName(await hub.Join("staff", "Staff", null, Duty.Staff), "green", "street trees", "Arbor Week");
        await Import();

        const string Both = "2 more bills match your saved search “green”.";
        Assert.Equal([Both], await Told());
        Assert.Equal("New: AB 9001, ACR 9003.", (await Rows(mayor))[0].Excerpt);

        folder.InSession("20232024");
        await Import();
        Assert.Equal([Both], await Told());
    }

    [Fact]
    public async Task A_bill_that_matches_by_a_new_common_name_is_no_news_but_one_whose_text_arrives_is()
    {
        await Save(mayor, "canopy", "sycamore");
        await Import();
        Assert.Empty(await Told());

        await AddName(await hub.Join("staff", "Staff", null, Duty.Staff), "canopy", "street trees");
        Assert.Empty(await Told());

        folder.WithText(1, "Cities may plant a sycamore.");
        await Import();
        Assert.Equal(["AB 9001 was updated and now matches your saved search “sycamore”."], await Told());
    }

    [Fact]
    public async Task Nothing_is_checked_while_an_import_runs_or_the_index_is_behind_and_nothing_is_missed()
    {
        await Import();
        await Save(mayor, "e-bike");
        Assert.Empty(await Told());

        var imports = hub.Grains.GetGrain<IImportGrain>(IImportGrain.Key);
        await imports.Begin("other", "extract");
        Assert.False(await checker.Check(Cancel));
        await imports.End("other", new ImportEnded("extract", default, null));

        await Run("alter table search_vocabulary rename to broken");
        AddVersion(98, "Vehicles: electric bicycles.");
        await BillImport.Of(hub.Services).Run(folder.Path, cancel: Cancel);
        Assert.False(await checker.Check(Cancel));

        await Restart("alter table broken rename to search_vocabulary");
        Assert.Equal([Replaced], await Told());
    }

    protected abstract DbConnection Connect();

    private SavedSearchChecker NewChecker() => ActivatorUtilities.CreateInstance<SavedSearchChecker>(hub.Services);

    private async Task Start()
    {
        hub = await GrainHost.Start(ConnectionString, builder => builder.Services.AddSingleton<TimeProvider>(DuringSession.Clock()));
        checker = NewChecker();
    }

    private async Task Restart(string sql)
    {
        checker.Dispose();
        await hub.DisposeAsync();
        await Run(sql);
        await Start();
    }

    private async Task Run(string sql)
    {
        await using var connection = Connect();
        await connection.ExecuteAsync(sql);
    }

    private async Task Import()
    {
        await BillImport.Of(hub.Services).Run(folder.Path, cancel: Cancel);
        await hub.CaughtUp();
    }

    private Task Amend(int version, string subject)
    {
        AddVersion(version, subject);
        return Import();
    }

    private void AddVersion(int version, string subject)
    {
        var (id, day) = ($"20250AB9001{version}AMD", $"2025-04-{110 - version} 00:00:00");
        folder.With("BILL_VERSION_TBL", text => $"{text}`{id}`\t`202520260AB9001`\t{version}\t{day}\t`Amended Assembly`\tNULL\t"
            + $"`{subject}`\t`Majority`\t`No`\t`Yes`\t`No`\tNULL\t`No`\t`No`\tBILL_VERSION_TBL_{version}.lob\t`Y`\t`LEG_ESI`\t{day}\n");
        folder.With("BILL_TBL", text => string.Join('\n',
            from line in text.Split('\n')
            let fields = line.Split('\t')
            select fields[0] is "`202520260AB9001`"
                ? string.Join('\t', [.. fields[..10], $"`{id}`", .. fields[11..13], day, .. fields[14..]])
                : line));
    }

    private async Task Save(MemberId member, params string[] texts)
    {
        foreach (var text in texts)
            await Do<SavedSearchCommand, SavedSearchEvent>(member, SavedSearchesId.Of(member), new SavedSearchCommand.Save(text));
    }

    private Task AddName(MemberId staff, string name, params string[] meanings) =>
        Do<CommonNameCommand, CommonNameEvent>(staff, CommonNamesId.League, new CommonNameCommand.Add(new("own"), name, [.. meanings]));

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(
            await hub.Dispatcher.Execute(Caller.InProcess(by), to, new($"{Guid.NewGuid():N}"), command, Cancel));

    /// <summary>What the inbox says of saved searches after one more check.</summary>
    private async Task<string[]> Told(MemberId? member = null)
    {
        await hub.CaughtUp();
        Assert.True(await checker.Check(Cancel));
        await hub.CaughtUp();
        return [.. (await Rows(member ?? mayor)).Select(row => row.Notice.Sentence)];
    }

    private async Task<InboxRow[]> Rows(MemberId member) =>
        [.. (await hub.Services.GetRequiredService<InboxQueries>().Of(member, Cancel)).Rows.Where(row => row.Kind is InboxKind.Searches)];
}

public sealed class SqliteSavedSearchCheckerTests : SavedSearchCheckerContract
{
    private readonly string data = Migrated.Folder();

    protected override string ConnectionString => $"Data Source={Path.Combine(data, "collab.db")}";

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Directory.Delete(data, recursive: true);
    }

    protected override DbConnection Connect() => new SqliteConnection($"{ConnectionString};Pooling=False");
}

public sealed class PostgresSavedSearchCheckerTests : SavedSearchCheckerContract
{
    private readonly PostgresFixture postgres = new();

    protected override string ConnectionString => postgres.ConnectionString;

    public override async ValueTask InitializeAsync()
    {
        await postgres.InitializeAsync();
        await base.InitializeAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await postgres.DisposeAsync();
    }

    protected override DbConnection Connect() => new NpgsqlConnection($"{ConnectionString};Pooling=False");
}
