using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Records;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Front;

/// <summary>A hub that is no demonstration, with one committee, its division, a caucus, the Board, a city and a bill.</summary>
public class SmallLeague : IAsyncLifetime
{
    public static readonly GroupId Eq = new("eq"), Valley = new("valley"), Latino = new("latino");
    public static readonly MemberId StaffMember = new("staff");

    public WholeHost Host { get; private set; } = null!;

    public HttpClient Anyone { get; private set; } = null!;

    public HttpClient Staff { get; private set; } = null!;

    public virtual async ValueTask InitializeAsync()
    {
        Host = await WholeHost.Start(Settings);
        await Host.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(0);
        await Host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, "Air and water."));
        await Host.Do(Valley, new GroupCommand.Found("Valley", GroupKind.Division, "A region."));
        await Host.Do(Latino, new GroupCommand.Found("Latino", GroupKind.Caucus, "A caucus."));
        await Host.Do(GroupId.Board, new GroupCommand.Found("Board", GroupKind.Board, "Decides."));
        await Host.Do(Latino, new GroupCommand.RequireApproval(false));
        await Host.Do(Eq, new GroupCommand.Allot(new(Valley.Value), 1));
        await Host.Do(new CityId("davis"), new CityCommand.Register("Davis", "Yolo", Valley));
        await Host.Do(new CityId("davis"), new CityCommand.Admit(new(1950, 1, 1)));
        await Host.Do(SomeBills.Number.Id, new BillCommand.Observe(SomeBills.Observed));
        (Anyone, Staff) = (await Host.Browser(null), await Host.Browser(await Host.Join("staff", "Staff", null, Duty.Staff)));
        await CaughtUp();
    }

    /// <summary>The browser of a new official of Davis, whose office is also their id.</summary>
    public async Task<HttpClient> Official(string office, params (GroupId, Role)[] seats)
    {
        var member = await Host.Join(office, office, "Davis", Duty.None, seats);
        await CaughtUp();
        return await Host.Browser(member);
    }

    public async Task ByStaff<TCommand, TEvent>(IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand
    {
        Assert.IsType<Outcome.Recorded>(
            await Host.Dispatcher.Execute(Caller.InProcess(StaffMember), to, new($"{Guid.NewGuid()}"), command));
        await CaughtUp();
    }

    public async Task CaughtUp() => await Host.CaughtUp(await Host.Services.GetRequiredService<RecordQueries>().Head());

    public virtual async ValueTask DisposeAsync()
    {
        Anyone.Dispose();
        Staff.Dispose();
        await Host.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    protected virtual string[] Settings => [];
}

public sealed class SmallLeagueOnPostgres : SmallLeague
{
    private readonly PostgresFixture database = new();

    protected override string[] Settings =>
        [$"--ConnectionStrings:Hub={GrainHost.WithFewConnections(database.ConnectionString)}", $"--Cluster:SiloPort={Ports.Reserve()}"];

    public override async ValueTask InitializeAsync()
    {
        if (!Needs.HasPostgres)
            return;
        await database.InitializeAsync();
        await base.InitializeAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        if (!Needs.HasPostgres)
            return;
        await base.DisposeAsync();
        await database.DisposeAsync();
    }
}
