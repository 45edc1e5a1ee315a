using System.Net;
using System.Net.Http.Headers;
using CalCities.Collab.Accounts;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Records;
using CalCities.Collab.Security;
using CalCities.Collab.Threads;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Api.V1;

/// <summary>The API before a token of everyone that its owner can be, with every command and every view that it offers: the answers are the rights table's.</summary>
public sealed class ApiRightsTests : IAsyncLifetime
{
    private const string Private = "Brush that burns at night", Hidden = "Rude words";

    /// <summary>The owners of tokens, and who shows none: a name for reports, what they are, and whose token it is.</summary>
    private static readonly ImmutableArray<(string Slug, ActorKinds Kinds)> Owners =
        [.. EveryKind.People.Select(person => (person.Slug, person.Kinds)), ("suspended", ActorKinds.Suspended), ("nobody", ActorKinds.Suspended), ("anonymous", ActorKinds.Anonymous)];

    private static readonly GroupId Eq = EveryKind.Eq;

    /// <summary>A thread's commands on the actor's own posts, then every other kind on somebody else's post, motion or poll.</summary>
    private static readonly ImmutableArray<ThreadCommand> ThreadCommands =
    [
        new ThreadCommand.Open(Eq, null, "Ours", Readers.GroupOnly),
        new ThreadCommand.Post(new("own"), null, null, Stance.None, "a", []),
        new ThreadCommand.Post(new("stance"), null, null, Stance.For, "a", []),
        new ThreadCommand.Edit(new("own"), "b", []),
        new ThreadCommand.Announce(new("own")),
        new ThreadCommand.Withdraw(new("own")),
        .. Sample.OfEvery<ThreadCommand>(new PostId("p1"), "why", ImmutableArray<MemberId>.Empty, 1, Eq, SomeBills.Number.Id, Stance.For)
            .Where(command => command is not (ThreadCommand.Open or ThreadCommand.Post or ThreadCommand.Announce))
            .OrderBy(command => command is ThreadCommand.Close or ThreadCommand.Reopen),
    ];

    /// <summary>Every command of the families that have an address.</summary>
    private static readonly ImmutableArray<(string Path, ICommand Command)> Commands =
    [
        .. ThreadCommands.Select(command => ("threads", (ICommand)command)),
        .. Sample.OfEvery<BillCommand>(SomeBills.Observed, SomeBills.Number).Select(command => ("bills", (ICommand)command)),
        .. Sample.OfEvery<GroupCommand>(BodyRules.OfTheLeague).Select(command => ("groups", (ICommand)command)),
    ];

    private WholeHost host = null!;

    public async ValueTask InitializeAsync()
    {
        host = await WholeHost.Start();
        await EveryKind.Join(host);
        await host.Join("author", "Council Member", "Woodland", Duty.None, (Eq, Role.Member));
        await host.Join("second", "Council Member", "Winters", Duty.None, (Eq, Role.Member));
        await host.Do(await host.Join("suspended", "Mayor", "Davis", Duty.None, (Eq, Role.Chair)), new MemberCommand.Suspend("Left"));
        await host.Do(SomeBills.Number.Id, new BillCommand.Observe(SomeBills.Observed));
        await host.Do(new CityId("davis"), new CityCommand.Register("Davis", "Yolo", new GroupId("sacramento-valley")));
        await CaughtUp();
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(new("chair")), new MeetingId("june"), new CommandId("schedule"),
            new MeetingCommand.Schedule(Eq, "June", false, TestClock.Now.AddDays(7), new Place("City hall", "", "", "", true)), Cancel));
        await Open("private", Readers.GroupOnly);
        await Say("chair", "private", new ThreadCommand.Post(new("p2"), null, null, Stance.None, Hidden, []));
        await Say("chair", "private", new ThreadCommand.Hide(new("p2"), "Rude"));
        await Open("open", Readers.AllMembers);
        await CaughtUp();
    }

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact]
    public void Everyone_who_can_own_a_token_and_every_command_with_an_address_is_tried_here()
    {
        // A program and a rule of the hub hold no token; a token itself and "oneself" are what every owner here is beside their kind; recused one is in a meeting, and a city's official writes its letters: neither has an address here.
        var tried = Owners.Aggregate(ActorKinds.ApiToken | ActorKinds.Oneself | ActorKinds.Program | ActorKinds.Rule | ActorKinds.Recused | ActorKinds.CityOfficial, (kinds, owner) => kinds | owner.Kinds);
        tried |= ActorKinds.Secretary;   // has rights only in meetings
        Assert.Equal(Enum.GetValues<ActorKinds>().Aggregate((all, kind) => all | kind), tried | ActorKinds.Guest);

        Assert.Equal(ApiRights.Rows[0].Acts.Where(act => act.StartsWith("POST ", StringComparison.Ordinal)).Order(StringComparer.Ordinal),
            Commands.Select(one => $"POST /api/v1/{one.Path}/{{id}}/commands").Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_token_does_what_the_table_lets_its_owner_do_by_a_program()
    {
        await AssertWhatTokensDo("private", Readers.GroupOnly, mayWrite: true);
        await AssertWhatTokensDo("open", Readers.AllMembers, mayWrite: true);
        await AssertWhatTokensDo("read-only", Readers.GroupOnly, mayWrite: false);
    }

    [Fact]
    public async Task A_token_sees_what_the_table_lets_its_owner_see()
    {
        await Advocacy.Arrange(host);

        await AssertWhatTokensSee(mayWrite: true);
        await AssertWhatTokensSee(mayWrite: false);
    }

    private async Task AssertWhatTokensDo(string round, Readers readers, bool mayWrite)
    {
        List<string> wrong = [];
        foreach (var (slug, kinds) in Owners)
        {
            using var program = await Program(slug, mayWrite);
            var thread = $"{round}-of-{slug}";
            await Open(thread, readers);
            await Say("author", thread, new ThreadCommand.Propose(null, new(null, "", "Clear the brush")));
            await Say("second", thread, new ThreadCommand.SuggestChange(1, 1, new(null, "", "Clear the brush in May"), ""));
            await Say("author", thread, new ThreadCommand.OpenPoll("When?", Voting.PollKind.OneChoice, ["May", "June"]));
            foreach (var (path, command) in Commands)
            {
                var id = path switch
                {
                    "threads" => command is ThreadCommand.Open ? $"new-{thread}" : thread,
                    "bills" => SomeBills.Number.Id.Value,
                    _ => "eq",
                };
                var (status, body) = await program.Command($"/api/v1/{path}/{id}/commands", Guid.NewGuid().ToString("N"), command);
                var isAllowed = status == HttpStatusCode.OK || (status == HttpStatusCode.Conflict && MayMisfit(command));
                var came = isAllowed ? "done" : $"{(int)status} {body.Text("code")}";
                var due = Due(command, kinds, readers, mayWrite);
                if (came != due)
                    wrong.Add($"{round}, {slug}, {Kinds.OfTheHub.NameOf(command)}: {came}, not {due}");
            }
        }

        Assert.Equal([], wrong);
    }

    private async Task AssertWhatTokensSee(bool mayWrite)
    {
        List<string> wrong = [];
        foreach (var (slug, kinds) in Owners)
        {
            using var program = await Program(slug, mayWrite);
            var reads = Row("see thread", "the group's own").Allows(kinds);
            foreach (var act in ApiRights.Rows[0].Acts.Where(act => act.StartsWith("GET ", StringComparison.Ordinal)))
                foreach (var path in Filled(act[4..]))
                {
                    var (status, body) = await program.Ask(path);
                    var came = status == HttpStatusCode.OK ? "seen" : $"{(int)status} {body.Text("code")}";
                    var isHidden = (path.Contains("/threads/private", StringComparison.Ordinal) && !reads) || Advocacy.Hides(path, slug);
                    var due = Closed(kinds) ?? (isHidden ? $"404 {ApiRefusals.NotFound.Code}" : "seen");
                    if (came == "seen" && Advocacy.WrongIn(path, slug, body.ToString()) is { } fault)
                        wrong.Add($"{slug} at {path}: {fault}");
                    if (came != due)
                        wrong.Add($"{slug} at {path}: {came}, not {due}");
                    if (body.ToString().Contains(Private, StringComparison.Ordinal) && !reads)
                        wrong.Add($"{slug} at {path} reads the private thread");
                    if (path == "/api/v1/threads" && came == "seen" && body.GetProperty("items").EnumerateArray().Any(item => item.Text("id") == "private") != reads)
                        wrong.Add($"{slug} at {path}: the private thread is {(reads ? "missing" : "listed")}");
                    if (path.StartsWith("/api/v1/threads/private/posts", StringComparison.Ordinal) && came == "seen")
                    {
                        // "chair" wrote it.
                        var shown = body.ToString().Contains(Hidden, StringComparison.Ordinal);
                        if (shown != Row("see thread", "a hidden or withdrawn post").Allows(slug == "chair" ? kinds | ActorKinds.Oneself : kinds))
                            wrong.Add($"{slug} at {path}: the hidden post is {(shown ? "shown" : "held back")}");
                    }
                }
        }

        Assert.True(wrong.Count == 0, $"With a token that {(mayWrite ? "writes" : "only reads")}:\n{string.Join('\n', wrong)}");
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static Right Row(string act, string state) => RightsTable.OfTheDomain.Of(act).Single(row => row.State == state);

    /// <summary>Their samples need not fit the thread. A conflict then shows that the right was there.</summary>
    private static bool MayMisfit(ICommand command) =>
        command is IAboutProposal or IAboutPoll or ThreadCommand.Summarize or ThreadCommand.MarkAnswer or ThreadCommand.Propose
            or ThreadCommand.OpenPoll or ThreadCommand.SetReaders or ThreadCommand.AskGroup or ThreadCommand.RemindGroup
            or ThreadCommand.CloseAsDuplicate or ThreadCommand.Remove or ThreadCommand.MergeConditions or ThreadCommand.RemoveCondition;

    /// <summary>What stands against someone whatever they ask; null for who has standing.</summary>
    private static string? Closed(ActorKinds kinds) => kinds switch
    {
        ActorKinds.Anonymous => $"401 {ApiRefusals.NoToken.Code}",
        ActorKinds.Suspended => $"403 {KernelRefusals.NoStanding.Code}",
        _ => null,
    };

    /// <summary>The table's answer to a command in a thread of another, by a token.</summary>
    private static string Due(ICommand command, ActorKinds kinds, Readers readers, bool mayWrite)
    {
        var kind = Kinds.OfTheHub.NameOf(command);
        var rows = RightsTable.OfTheDomain.Of(kind);
        if (Closed(kinds) is { } closed)
            return closed;
        if (!mayWrite)
            return $"403 {KernelRefusals.TokenReadsOnly.Code}";
        if (!rows.Any(row => row.Allows(ActorKinds.ApiToken)))
            return $"403 {KernelRefusals.NotByToken.Code}";
        if (command is not ThreadCommand.Open && !Row("see thread", readers == Readers.GroupOnly ? "the group's own" : "open to all members").Allows(kinds))
            return $"404 {ThreadRefusals.NoSuchThread.Code}";
        if (Row("threads.open", "open").Validate(kinds) is { } noSeat)
            return $"403 {noSeat.Code}";
        var own = command is ThreadCommand.Edit { Id.Value: "own" } or ThreadCommand.Withdraw { Id.Value: "own" };
        var hasStance = command is ThreadCommand.Post { Stance: not Stance.None } or ThreadCommand.SetStance;
        var row = rows.First(row => row.State == "open, with a stance" == hasStance);
        return row.Validate(own ? kinds | ActorKinds.Oneself : kinds) is { } refusal ? $"403 {refusal.Code}" : "done";
    }

    /// <summary>An address with ids in it: of the private thread and the open one, where it has a thread's.</summary>
    private static string[] Filled(string route) => route switch
    {
        "/api/v1/threads/{id}" => ["/api/v1/threads/private", "/api/v1/threads/open"],
        "/api/v1/threads/{id}/posts" => ["/api/v1/threads/private/posts", "/api/v1/threads/private/posts?limit=1&cursor=1", "/api/v1/threads/open/posts"],
        "/api/v1/threads/{id}/summary" or "/api/v1/threads/{id}/motions" or "/api/v1/threads/{id}/polls" =>
            [route.Replace("{id}", "private", StringComparison.Ordinal), route.Replace("{id}", "open", StringComparison.Ordinal)],
        "/api/v1/bills/{id}" => [$"/api/v1/bills/{SomeBills.Number.Id}"],
        "/api/v1/groups/{id}" => ["/api/v1/groups/eq"],
        "/api/v1/groups/{id}/roster" => ["/api/v1/groups/eq/roster"],
        "/api/v1/members/{id}" => ["/api/v1/members/chair"],
        "/api/v1/meetings/{id}" => ["/api/v1/meetings/june"],
        "/api/v1/meetings/{id}/votes" => ["/api/v1/meetings/june/votes"],
        "/api/v1/cities/{id}" => ["/api/v1/cities/davis"],
        _ when Advocacy.Addresses(route) is { Length: > 0 } addresses => addresses,
        _ when !route.Contains('{', StringComparison.Ordinal) => [route],
        _ => throw new InvalidOperationException($"Give {route} an id here."),
    };

    private async Task<HttpClient> Program(string slug, bool mayWrite)
    {
        var program = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false }) { BaseAddress = host.Address };
        if (slug != "anonymous")
            program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await host.Grains.GetGrain<ITokenGrain>(slug).Make("A test", mayWrite, TestClock.Now.AddDays(1))).Secret);
        return program;
    }

    private async Task Open(string thread, Readers readers)
    {
        await Say("author", thread, new ThreadCommand.Open(Eq, null, readers == Readers.GroupOnly ? Private : "Open to all", readers));
        await Say("author", thread, new ThreadCommand.Post(new("p1"), null, null, Stance.None, readers == Readers.GroupOnly ? Private : "Open to all", []));
    }

    private async Task Say(string member, string thread, ThreadCommand command) =>
        Assert.IsType<Outcome.Recorded>(await host.Dispatcher.Execute(Caller.InProcess(new(member)), new ThreadId(thread), new CommandId(Guid.NewGuid().ToString("N")), command, Cancel));

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));
}
