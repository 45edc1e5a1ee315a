using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Records;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Api.V1;

/// <summary>Meetings for programs: what they may read of a roll call that its body hides until the close, and that no program casts a ballot.</summary>
public sealed class ApiMeetingsTests : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq");
    private static readonly MeetingId June = new("june");
    private WholeHost host = null!;
    private MemberId chair, ana, ben, follower;
    private int sent;

    public async ValueTask InitializeAsync()
    {
        host = await WholeHost.Start();
        await host.Do(Eq, new GroupCommand.Found("Environmental Quality", GroupKind.PolicyCommittee, "Air"));
        chair = await host.Join("chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        ana = await host.Join("ana", "Mayor", "La Cañada Flintridge", Duty.None, (Eq, Role.Member));
        ben = await host.Join("ben", "Mayor", "Ojai", Duty.None, (Eq, Role.Member));
        follower = await host.Join("follower", "Reader", null, Duty.Follower);
        await host.Do(Eq, new GroupCommand.SetRules(BodyRules.OfTheLeague with { Quorum = QuorumRule.Fixed(2), Tally = TallyPolicy.AfterClose }));
        await CaughtUp();
        await Do(chair, new MeetingCommand.Schedule(Eq, "June", false, TestClock.Now.AddDays(7), new Place("City hall", "", "", "", true)));
        await Do(chair, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "The air", null, new MotionWords(null, "", "Write to the author"), [])));
    }

    public ValueTask DisposeAsync() => host.DisposeAsync();

    [Fact, Everyday]
    public async Task A_meeting_is_listed_and_told_as_it_goes()
    {
        using var program = await Program(follower);
        await CaughtUp();
        var row = Assert.Single((await program.Ask("/api/v1/meetings")).Body.GetProperty("items").EnumerateArray());
        Assert.Equal(("june", "Planned"), (row.Text("id"), row.Text("stage")));
        Assert.Empty((await program.Ask("/api/v1/meetings?group=cs")).Body.GetProperty("items").EnumerateArray());
        Assert.Single((await program.Ask("/api/v1/meetings?group=eq")).Body.GetProperty("items").EnumerateArray());
        Assert.Equal(JsonValueKind.Null, (await program.Ask("/api/v1/meetings/june")).Body.GetProperty("roll").ValueKind);

        await Open();
        var told = (await program.Ask("/api/v1/meetings/june")).Body;
        Assert.Equal(("InSession", "Draft, not yet approved"), (told.Text("stage"), told.Text("minutes")));
        Assert.Equal((3, 2, true), (told.GetProperty("roll").GetProperty("attending").GetInt32(), told.GetProperty("roll").GetProperty("quorumNeeded").GetInt32(), told.GetProperty("roll").GetProperty("hasQuorum").GetBoolean()));
        Assert.Equal("Write to the author", Assert.Single(told.GetProperty("motions").EnumerateArray()).Text("words"));
        var item = Assert.Single(told.GetProperty("agenda").EnumerateArray());
        Assert.Equal(("The air", true, "Write to the author"), (item.Text("title"), item.GetProperty("isUp").GetBoolean(), item.Text("staffRecommends")));
        foreach (var none in new[] { "/api/v1/meetings/none", "/api/v1/meetings/none/votes", "/api/v1/meetings/UP..x" })
            Assert.Equal((HttpStatusCode.NotFound, ApiRefusals.NotFound.Code), (await program.Ask(none)).Refused());
    }

    [Fact]
    public async Task A_roll_call_hidden_until_its_close_tells_a_program_its_owner_s_ballot_and_no_other_and_afterwards_each()
    {
        await Open();
        await Do(ana, new MeetingCommand.Cast(1, ana, Choice.No, 1));
        foreach (var (owner, seen) in new[] { (ana, "ana No"), (ben, ""), (chair, ""), (follower, "") })
        {
            using var program = await Program(owner);
            var (_, votes) = await program.Ask("/api/v1/meetings/june/votes");
            var open = Assert.Single(votes.GetProperty("items").EnumerateArray());
            Assert.Equal(("Open", true), (open.Text("state"), open.GetProperty("isHidden").GetBoolean()));
            Assert.Equal(seen, string.Join(", ", Ballots(open)));
            Assert.Empty(open.GetProperty("why").EnumerateArray());
            // Nor does a version count the ballots.
            Assert.Equal(0, (await program.Ask("/api/v1/meetings/june")).Body.GetProperty("version").GetInt64());
            foreach (var address in new[] { "/api/v1/meetings/june", "/api/v1/meetings/june/votes" })
                Assert.Null((await program.GetAsync(new Uri(address, UriKind.Relative), Cancel)).Headers.ETag);
            if (owner != ana)
                Assert.DoesNotContain("Flintridge", votes.ToString() + (await program.Ask("/api/v1/meetings/june")).Body, StringComparison.Ordinal);
        }

        await Do(ben, new MeetingCommand.Cast(1, ben, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.CloseVote(1));
        using var reads = await Program(follower);
        var closed = Assert.Single((await reads.Ask("/api/v1/meetings/june/votes")).Body.GetProperty("items").EnumerateArray());
        Assert.Equal(("Closed", "Adopted", false), (closed.Text("state"), closed.Text("outcome"), closed.GetProperty("isHidden").GetBoolean()));
        Assert.Equal(["ana No", "ben Yes", "chair Yes"], Ballots(closed));
        Assert.StartsWith("Adopted: 2 Yes, 1 No.", string.Join(' ', closed.GetProperty("why").EnumerateArray().Select(sentence => sentence.GetString())), StringComparison.Ordinal);
        Assert.All(closed.GetProperty("ballots").EnumerateArray(), ballot => Assert.Matches("^[0-9A-F]{4}-[0-9A-F]{4}$", ballot.Text("receipt")));

        await Do(chair, new MeetingCommand.VoidVote(1, "Nobody heard it"));
        await Do(ana, new MeetingCommand.AgreeToVoid(1));
        var voided = Assert.Single((await reads.Ask("/api/v1/meetings/june/votes")).Body.GetProperty("items").EnumerateArray());
        Assert.Equal(("Void", "Nobody heard it"), (voided.Text("state"), voided.Text("voided")));
    }

    [Fact]
    public async Task A_ballot_of_someone_who_named_an_interest_before_the_close_is_told_as_one_that_no_longer_counts()
    {
        await Open();
        await Do(ana, new MeetingCommand.Cast(1, ana, Choice.No, 1));
        await Do(ana, new MeetingCommand.Recuse(ana, 1, "I own land there"));
        await Do(ben, new MeetingCommand.Cast(1, ben, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.Cast(1, chair, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.CloseVote(1));
        using var program = await Program(follower);

        var closed = Assert.Single((await program.Ask("/api/v1/meetings/june/votes")).Body.GetProperty("items").EnumerateArray());
        Assert.Equal(
            [("ana", true, false), ("ben", false, false), ("chair", false, false)],
            closed.GetProperty("ballots").EnumerateArray().Select(ballot => (ballot.Text("seat"), ballot.GetProperty("recusedSince").GetBoolean(), ballot.GetProperty("hadNoTie").GetBoolean())));
    }

    [Fact]
    public async Task A_program_casts_no_ballot_and_does_nothing_else_in_a_meeting_whatever_its_owner_may()
    {
        await Open();
        using var program = await Program(ana, mayWrite: true);
        var ballot = new MeetingCommand.Cast(1, ana, Choice.Yes, 1);
        Assert.Equal(HttpStatusCode.NotFound, (await program.Command("/api/v1/meetings/june/commands", "by-program", ballot)).Status);

        await using var connection = new HubConnectionBuilder().WithUrl(new Uri(host.Address, "/hubs/live"), options =>
        {
            options.AccessTokenProvider = async () => await TokenOf(ana, mayWrite: true);
            options.Transports = HttpTransportType.WebSockets;
            options.SkipNegotiation = true;
        }).Build();
        await connection.StartAsync(Cancel);
        var answer = await connection.InvokeAsync<ExecuteAnswer>("Execute", "meeting/june", "by-hub", Kinds.OfTheHub.NameOf(ballot), JsonSerializer.Deserialize<JsonElement>(Kinds.Write(ballot)), Cancel);
        Assert.Equal(KernelRefusals.NotByToken.Code, answer.Code);
        Assert.All(typeof(MeetingCommand).GetNestedTypes().Select(type => KindAttribute.Of(type)!), kind => Assert.False(RightsTable.OfTheDomain.TokensMaySend(kind), kind));

        await Do(ana, ballot);   // herself, she may
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static IEnumerable<string> Ballots(JsonElement vote) => vote.GetProperty("ballots").EnumerateArray().Select(ballot => $"{ballot.Text("seat")} {ballot.Text("choice")}");

    private async Task Open()
    {
        await Do(chair, new MeetingCommand.PostAgenda());
        await Do(chair, new MeetingCommand.OpenRoll(Eq));
        foreach (var member in new[] { chair, ana, ben })
            await Do(member, new MeetingCommand.CheckIn(member, member, false));
        await Do(chair, new MeetingCommand.CallToOrder());
        await Do(chair, new MeetingCommand.CallItem(1));
        await Do(ben, new MeetingCommand.MakeMotion(ben, MotionKind.Main, new MotionWords(null, "", "Write to the author")));
        await Do(chair, new MeetingCommand.SecondMotion(1, chair));
        await Do(chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
    }

    private async Task<HttpClient> Program(MemberId owner, bool mayWrite = false)
    {
        var program = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false }) { BaseAddress = host.Address };
        program.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", await TokenOf(owner, mayWrite));
        return program;
    }

    private async Task<string> TokenOf(MemberId owner, bool mayWrite) => (await host.Grains.GetGrain<ITokenGrain>(owner.Value).Make("A test", mayWrite, TestClock.Now.AddDays(1))).Secret!;

    private async Task Do(MemberId by, MeetingCommand command) => Assert.IsType<Outcome.Recorded>(
        await host.Dispatcher.Execute(Caller.InProcess(by), June, new CommandId($"act-{++sent}"), command, Cancel));

    private async Task CaughtUp() => await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));
}
