using System.Security.Cryptography;
using System.Text.Json.Nodes;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Elections;

/// <summary>
/// A secret election through the dispatcher, with real proofs. Of six voters, the first two stand and the last three inspect.
/// </summary>
public sealed class ProofCheckTests : IAsyncLifetime
{
    private static readonly ElectionId President = new("president");
    private static readonly TestInspector[] Keys = [new(1), new(2), new(3)];

    private readonly List<MemberId> voters = [];
    private GrainHost hub = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private IElectionGrain Grain => hub.Grains.GetGrain<IElectionGrain>(President.Value);

    private FileStore Files => hub.Services.GetRequiredService<FileStore>();

    private CheckQueue Queue => hub.Services.GetServices<ICommandCheck>().OfType<ProofCheck>().Single().Queue;

    public async ValueTask InitializeAsync()
    {
        hub = await GrainHost.Start(configure: builder => FaultyStore.Break(builder));
        var caucus = await hub.Found("caucus", "Caucus", GroupKind.Caucus);
        foreach (var letter in "abcdef")
        {
            var role = letter switch { 'a' => Role.Chair, 'c' => Role.ViceChair, _ => Role.Member };
            voters.Add(await hub.Join($"voter-{letter}", "Mayor", $"City {letter}", Duty.None, (caucus, role)));
        }

        await Do(0, new ElectionCommand.Plan(new(caucus, "President", [new("President", 1, Role.Chair)], null, false,
            ElectionMethod.Majority, TieBreak.Lot, false, 1, false, null, null, [.. voters[3..]])
        { Secret = true }));
        await Do(0, new ElectionCommand.Nominate(0, voters[0], false));
        await Do(1, new ElectionCommand.Nominate(0, voters[1], false));
    }

    public ValueTask DisposeAsync() => hub.DisposeAsync();

    [Fact]
    public async Task Bad_keys_and_ballots_are_refused_each_with_its_reason_and_use_up_nobodys_vote()
    {
        await Do(3, new ElectionCommand.MakeKey(Keys[0].KeyJson));
        await Refused(SecretRefusals.CopiedKey, 4, new ElectionCommand.MakeKey(Keys[0].KeyJson));
        await Refused(SecretRefusals.BadProof, 4, new ElectionCommand.MakeKey(With(Keys[1].KeyJson, Keys[0].KeyJson, "pok")));
        var election = await Open();
        var (first, second) = (TestVoter.Ballot(election, [0], 1), TestVoter.Ballot(election, [1], 2));
        var read = BeleniosBallot.ReadChecked(second);
        var outside = read.Choices.SetItem(0, read.Choices[0] with { Alpha = BeleniosGroup.P.Subtract(read.Choices[0].Alpha) });
        var elsewhere = election.Replace("\"name\":\"President\"", "\"name\":\"Treasurer\"", StringComparison.Ordinal);
        await Do(0, Cast(first));

        await Refused(SecretRefusals.CopiedBallot, 1, Cast(first));
        await Refused(SecretRefusals.BadProof, 1, Cast(TestVoter.Ballot(election, [1, 1], 2)));
        await Refused(SecretRefusals.BadProof, 1, Cast(TestVoter.Sign(
            BeleniosBallot.ReadChecked(first) with { Credential = TestVoter.Credential(2) }, 2)));
        await Refused(SecretRefusals.BadProof, 1, Cast(TestVoter.Sign(read, 9)));
        await Refused(SecretRefusals.OutsideGroup, 1, Cast(TestVoter.Sign(read with { Choices = outside }, 2)));
        await Refused(SecretRefusals.OtherElection, 1, Cast(TestVoter.Ballot(elsewhere, [1], 2)));
        await Refused(SecretRefusals.TooLarge, 1, Cast(second.PadRight(SecretRules.MaxLength + 1)));
        await Refused(SecretRefusals.Unreadable, 1, Cast(second.PadRight(SecretRules.MaxLength)));
        await Refused(SecretRefusals.Unreadable, 1, Cast("Mayor, City b"));
        await Refused(SecretRefusals.FirstBallotStands, 0, Cast(second));
        await Do(1, Cast(second));

        var secret = (await Grain.Committed()).Rounds[0].Secret!;
        Assert.Equal([first, second], await SecretBallots.Read(Files, secret.Ballots.Values.Select(ballot => ballot.File), Cancel));
    }

    [Fact]
    public async Task While_the_queue_stands_still_others_are_answered_and_the_close_waits_for_those_in_it()
    {
        var election = await Open();
        var outsider = await hub.Join("outsider", "Mayor", "Davis");
        var (early, ballot) = (Cast(TestVoter.Ballot(election, [0], 1)), Cast(TestVoter.Ballot(election, [0], 2)));
        var recorded = await Send(1, early, "early");
        using var free = new ManualResetEventSlim();
        var blocked = Queue.InTurn(() => free.Wait(Effort.Patience), Cancel);
        var waiting = Send(0, ballot, "press");
        await Until(Grain.HasBallotsWaiting);

        Assert.Equal(new Outcome.Refused(ElectionRefusals.NoVote),
            await hub.Dispatcher.Execute(outsider, President, new("try"), ballot, Cancel));
        Assert.Equal(recorded, await Send(1, early, "early"));
        await Refused(SecretRefusals.StillChecking, 0, early);
        await Do(2, new ElectionCommand.Close(1));
        await Refused(ElectionRefusals.NotOpen, 2, Cast(TestVoter.Ballot(election, [0], 3)));
        var resent = Send(0, ballot, "press");
        Assert.Equal((RoundState.Open, false), ((await Grain.Committed()).Rounds[0].State, waiting.IsCompleted));

        free.Set();
        Assert.True(await blocked);
        Assert.Equal(Assert.IsType<Outcome.Recorded>(await waiting), await resent);
        await Until(async () => (await Grain.Committed()).Rounds[0].State == RoundState.Closed);
        Assert.Equal(2, (await Grain.Committed()).Rounds[0].Returned);
        await Refused(SecretRefusals.TooFewBallots, 3, new ElectionCommand.EnterShare(1, 0, "share"));
    }

    [Fact]
    public async Task A_ballot_that_came_in_time_counts_although_the_log_fails_once_and_the_election_forgets_its_queues()
    {
        var election = await Open();
        var store = (FaultyStore)hub.Services.GetRequiredService<IEventStore>();
        using var free = new ManualResetEventSlim();
        var blocked = Queue.InTurn(() => free.Wait(Effort.Patience), Cancel);
        var waiting = Send(0, Cast(TestVoter.Ballot(election, [0], 1)));
        await Until(Grain.HasBallotsWaiting);

        FailNextAppend();
        await Do(2, new ElectionCommand.Close(1));
        Assert.True((await Grain.Committed()).Rounds[0] is { State: RoundState.Open, Secret.IsClosing: true });
        FailNextAppend();
        free.Set();

        Assert.True(await blocked);
        Assert.IsType<Outcome.Recorded>(await waiting);

        void FailNextAppend()
        {
            var appends = 0;
            store.Plan = _ => Interlocked.Increment(ref appends) == 1 ? Fault.BeforeCommit : Fault.None;
        }
    }

    [Fact]
    public async Task A_full_queue_refuses_newcomers_and_checks_a_resent_ballot_once()
    {
        using var queue = new CheckQueue(capacity: 1);
        var (answer, checks) = (new TaskCompletionSource<Outcome>(), 0);
        var first = new Delivery<ElectionCommand>(Grain, President.Stream, new("press"), Cast("ballot"), By.Person("a"), []);

        Task<Outcome>[] presses = [queue.Join(first, Check), queue.Join(first, Check)];
        Assert.Equal(new Outcome.Refused(SecretRefusals.QueueFull), await queue.Join(first with { Actor = By.Person("b") }, Check));
        answer.SetResult(new Outcome.Recorded(1, 1));

        Assert.All(await Task.WhenAll(presses), outcome => Assert.Equal(new Outcome.Recorded(1, 1), outcome));
        Assert.Equal(1, checks);
        Assert.IsType<Outcome.Recorded>(await queue.Join(first with { Actor = By.Person("b") }, Check));

        async Task<Outcome> Check()
        {
            checks++;
            return await answer.Task.WaitAsync(Cancel);
        }
    }

    [Fact]
    public async Task Two_inspectors_count_although_the_third_spoils_both_shares_and_a_wrong_share_is_refused()
    {
        var json = await Open();
        var election = BeleniosElection.Read(json);
        var ballots = new int[][] { [1], [0], [1], [], [1] }.Select((marks, seed) => TestVoter.Ballot(json, marks, seed)).ToList();
        // Ballots are bound to the titles with which the round opened.
        var plan = (await Grain.Committed()).Plan!;
        await Do(2, new ElectionCommand.Plan(plan with { Title = "Chair", Offices = [plan.Offices[0] with { Title = "Chair" }] }));
        await Task.WhenAll(ballots.Select((ballot, voter) => Do(voter, Cast(ballot))));
        await Do(2, new ElectionCommand.Close(1));
        var sum = election.Sum(ballots);
        var shares = Keys.Select((key, place) => new ElectionCommand.EnterShare(1, place, key.Decrypt(sum))).ToList();

        await Refused(SecretRefusals.WrongShare, 3, shares[0] with { Share = shares[1].Share });
        await Refused(SecretRefusals.WrongShare, 3, shares[0] with { Share = Keys[0].Decrypt(election.Sum(ballots[..1])) });
        await Do(5, shares[2] with { Share = Keys[2].Spoil(sum) });
        await Do(5, shares[1] with { Share = Keys[1].Spoil(sum) });
        await Do(4, shares[0]);
        Assert.True((await Grain.Committed()).Rounds[0].Secret is { HasFailedCount: true, Totals: null });

        await Task.WhenAll(Do(3, shares[2]), Do(4, shares[1]));
        await hub.CaughtUp();
        await Do(2, new ElectionCommand.Declare(1));

        var round = (await Grain.Committed()).Rounds[0];
        Assert.Equal([1, 3], round.Secret!.Totals!.Votes);
        Assert.Equal([2], round.Result!.Elected);
        var archive = await Files.Read(SecretBallots.Archive, round.ArchiveHash!, Cancel);
        Assert.Equal(round.ArchiveHash, Convert.ToHexStringLower(SHA256.HashData(archive!)));
    }

    private static ElectionCommand.CastSecret Cast(string ballot) => new(1, ballot, null);

    /// <summary>One JSON object with a part of another.</summary>
    private static string With(string json, string other, string part)
    {
        var changed = JsonNode.Parse(json)!;
        changed[part] = JsonNode.Parse(other)![part]!.DeepClone();
        return changed.ToJsonString();
    }

    private static async Task Until(Func<Task<bool>> holds)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        while (!await holds())
            patience.Token.ThrowIfCancellationRequested();
    }

    /// <summary>Makes the keys, passes the trials and opens voting. Returns the election's JSON.</summary>
    private async Task<string> Open()
    {
        var publicKeys = Keys.Select(key => TrusteeKeys.PublicKeyOf(key.KeyJson)).ToList();
        foreach (var (place, key) in Keys.Index())
            await Do(3 + place, new ElectionCommand.MakeKey(key.KeyJson));
        foreach (var (place, own) in publicKeys.Index())
            await Do(3 + place, new ElectionCommand.PassTrial(own, publicKeys[Inspector.Before(place)]));
        await Do(2, new ElectionCommand.Open(1, null, []));
        var state = await Grain.Committed();
        return SecretBallots.ElectionJson(President, state, state.Rounds[0]);
    }

    private Task<Outcome> Send(int voter, ElectionCommand command, string? id = null) =>
        hub.Dispatcher.Execute(voters[voter], President, new(id ?? Guid.NewGuid().ToString("N")), command, Cancel);

    private async Task Do(int voter, ElectionCommand command) => Assert.IsType<Outcome.Recorded>(await Send(voter, command));

    private async Task Refused(Refusal refusal, int voter, ElectionCommand command) =>
        Assert.Equal(new Outcome.Refused(refusal), await Send(voter, command));
}
