using AngleSharp.Dom;
using CalCities.Collab.Accounts;
using CalCities.Collab.Cities;
using CalCities.Collab.Conversations;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Records;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Today;

/// <summary>Setting up a hub that is no demonstration.</summary>
public sealed class NewHubTests : IAsyncLifetime
{
    private const string Create = "Create the league’s groups and cities", Councils = "Check the council sizes";

    private WholeHost host = null!;
    private HttpClient admin = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        host = await WholeHost.Start();
        await host.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(0);
        admin = await host.Browser(await host.Join("admin", "Admin", null, Duty.Admin));
    }

    public async ValueTask DisposeAsync()
    {
        admin.Dispose();
        await host.DisposeAsync();
    }

    [Fact]
    public async Task The_league_is_created_around_a_group_that_came_first_and_its_assumed_council_sizes_are_checked()
    {
        var own = new GroupId("latino");
        await host.Do(own, new GroupCommand.Found("Latino", GroupKind.PolicyCommittee, "Made by hand."));
        Assert.Empty(await Done());

        var guide = await admin.Press(await admin.Read("/"), "Create them");

        Assert.Equal([Create], DoneIn(guide));
        Assert.Contains("474 sizes are assumed", guide.Says(".todo").Single(), StringComparison.Ordinal);
        Assert.Equal(483, (await host.Services.GetRequiredService<CityQueries>().All(Cancel)).Length);
        Assert.False(((GroupFact)(await host.Grains.GetGrain<IGroupGrain>(own.Value).GetFact()).Fact!).IsOpen);
        Assert.Contains("assumed", await CouncilOf("davis"), StringComparison.Ordinal);
        Assert.Equal("Council 9 members; 5 are a majority", await CouncilOf("berkeley"));
        var third = await ThirdVoiceFromDavis();
        Assert.Contains("assumes", await third(), StringComparison.Ordinal);

        var form = await admin.Read("/admin/councils?division=sacramento-valley");
        var refused = await admin.Press(form, "Save", ("checked-davis", "on"), ("size-chico", 70));
        Assert.Equal(["Chico: enter 3 to 30 seats. Nothing was saved."], refused.Says(".refusal"));
        await admin.Press(refused, "Save", ("size-chico", 7));
        await admin.Press(form, "Save", ("checked-woodland", "on"));   // A form from before leaves Chico as it is now.
        var asked = await admin.Press(form, "Save", ("size-chico", 9));
        Assert.Equal(["Chico: someone saved 7 meanwhile. Nothing was saved. Save again to replace it."], asked.Says(".refusal"));
        await admin.Press(await admin.Press(asked, "Save"), "Save", ("size-chico", 7));

        Assert.Equal("Council 5 members; 3 are a majority", await CouncilOf("davis"));
        Assert.Equal("Council 7 members; 4 are a majority", await CouncilOf("chico"));
        Assert.Equal(ConversationRefusals.MajorityOfCouncil.Sentence, await third());
        Assert.Contains("471 sizes are assumed", (await admin.Read("/admin/setup")).Says(".todo").Single(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_step_is_done_once_the_hub_has_what_it_asks_for()
    {
        using var staff = await host.Browser(await host.Join("staff", "Staff", null, Duty.Staff));
        var mayor = await host.Join("mayor", "Mayor", "Davis");
        await host.Services.GetRequiredService<IAccountBook>().Save([(mayor, "mayor@davis.example")], Cancel);
        await host.Do(new CityId("davis"), new CityCommand.Register("Davis", "Yolo", new("valley")));
        Assert.Equal(["Add a league staff member"], await Done());

        await host.Do(new CityId("davis"), new CityCommand.SizeBody(LocalBody.Council, 5));
        await host.Services.GetRequiredService<AccountDirectory>().NoteInvited(mayor, TestClock.Now);
        foreach (var page in new[] { "mission", "membership" })
            await staff.Press(await staff.Read($"/admin/front/write?id={page}"), "Publish", ("body", "Words."));
        Assert.Equal(["Add a league staff member", Councils, "Invite people"], await Done());

        await staff.Press(await staff.Read("/admin/front/write?kind=Contact"), "Publish",
            ("title", "Dues"), ("summary", "Ask."), ("office", "Finance"), ("phone", "555 0100"), ("email", "dues@league.example"));
        Assert.Equal(["Add a league staff member", Councils, "Invite people", "Fill the public pages"], await Done());
    }

    private static string[] DoneIn(IDocument guide) =>
        [.. guide.QuerySelectorAll(".todo > li").Where(step => step.Says(".chip") is ["Done"]).SelectMany(step => step.Says("b"))];

    private async Task<string[]> Done()
    {
        await CaughtUp();
        return DoneIn(await admin.Read("/admin/setup"));
    }

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));

    private async Task<string> CouncilOf(string city) =>
        (await admin.Read($"/cities/{city}")).Says(".told > div").Single(fact => fact.StartsWith("Council", StringComparison.Ordinal))
            .Replace(" Check the size", "", StringComparison.Ordinal);

    /// <summary>Two council members post in a thread; gives what the guard says to a third.</summary>
    private async Task<Func<Task<string>>> ThirdVoiceFromDavis()
    {
        var (eq, thread) = (new GroupId("eq"), new ThreadId("water"));
        var council = new LocalBody(new("davis"), LocalBody.Council);
        foreach (var name in new[] { "one", "two", "three" })
            await host.Do(await host.Join(name, name, "Davis", Duty.None, (eq, Role.Member)), new MemberCommand.Sit(council));
        await CaughtUp();
        Assert.IsType<Outcome.Recorded>(await Send("one", new ThreadCommand.Open(eq, null, "Water", Readers.GroupOnly)));
        Assert.IsType<Outcome.Recorded>(await Post("one"));
        Assert.IsType<Outcome.Recorded>(await Post("two"));
        return async () => Assert.IsType<Outcome.Refused>(await Post("three")).Refusal.Sentence;

        Task<Outcome> Post(string by) => Send(by, new ThreadCommand.Post(new(by), null, null, Stance.None, "Yes.", []));

        Task<Outcome> Send(string by, ThreadCommand command) =>
            host.Dispatcher.Execute(Caller.InProcess(new(by)), thread, new($"{Guid.NewGuid()}"), command, Cancel);
    }
}
