using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Kernel.Files;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Elections;

/// <summary>
/// Stands in the dispatcher before a secret election's keys, ballots and partial decryptions. It checks the proofs of what the rules would
/// otherwise accept, stores what is large, and tells the decider what it found. A check goes on if its sender's connection drops.
/// </summary>
internal sealed class ProofCheck(
    IGrainFactory grains, FileStore files, TimeProvider clock, IHostApplicationLifetime host, ILogger<ProofCheck> logger)
    : ICommandCheck<ElectionCommand>, IDisposable
{
    /// <summary>Twice the General Assembly: 30 MB of the largest ballots.</summary>
    public const int MaxWaiting = 1_000;

    /// <summary>Longer than a failover takes.</summary>
    private static readonly TimeSpan RecordWithin = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    private readonly QueueReporter reporter = new(clock, (election, note) => grains.GetGrain<IElectionGrain>(election).NoteWaiting(note));

    internal CheckQueue Queue { get; } = new(MaxWaiting);

    private CancellationToken Stopping => host.ApplicationStopping;

    public bool Takes(ElectionCommand command) =>
        command is ElectionCommand.MakeKey or ElectionCommand.CastSecret or ElectionCommand.EnterShare or ElectionCommand.Close;

    public async Task<Outcome> Deliver(Delivery<ElectionCommand> delivery)
    {
        var grain = grains.GetGrain<IElectionGrain>(delivery.To.Key);
        if (delivery.Command is ElectionCommand.Close)
            return await delivery.Execute(await grain.HasBallotsWaiting() ? new BallotsWaiting() : null);
        try
        {
            // The queue comes before the rules: a ballot that is resent after the closing time may be waiting since before it.
            return await Queue.Join(delivery, () => Check(delivery, grain));
        }
        catch (OperationCanceledException) when (Stopping.IsCancellationRequested)
        {
            return new Outcome.Unknown();
        }
    }

    public void Dispose() => Queue.Dispose();

    private async Task<Outcome> Check(Delivery<ElectionCommand> delivery, IElectionGrain grain)
    {
        var arrived = clock.GetUtcNow();
        var against = await delivery.DryRun();
        if (!IsUnchecked(against))
            return against ?? await delivery.Execute(null);
        var outcome = await (delivery.Command switch
        {
            ElectionCommand.MakeKey c => CheckKey(delivery, c),
            ElectionCommand.CastSecret c => CheckBallot(delivery, c, grain, arrived),
            ElectionCommand.EnterShare c => CheckShare(delivery, c, await grain.Committed()),
            _ => throw new UnreachableException($"No check for {delivery.Command.GetType().Name}."),
        });
        return IsUnchecked(outcome) ? new Outcome.Unknown() : outcome;

        static bool IsUnchecked(Outcome? outcome) => (outcome as Outcome.Refused)?.Refusal == SecretRefusals.Unchecked;
    }

    private async Task<Outcome> CheckKey(Delivery<ElectionCommand> delivery, ElectionCommand.MakeKey c) =>
        Refused(await Queue.InTurn(() => TrusteeKeys.Check(c.Key), Stopping))
        ?? await delivery.Execute(new CheckedKey(TrusteeKeys.PublicKeyOf(c.Key)));

    private async Task<Outcome> CheckBallot(
        Delivery<ElectionCommand> delivery, ElectionCommand.CastSecret c, IElectionGrain grain, DateTimeOffset arrived)
    {
        try
        {
            await reporter.Join(delivery.To.Key);
            var election = BeleniosOf(delivery.To, await grain.Committed(), c.Round);
            var check = await Queue.InTurn(() => election.Check(c.Ballot), Stopping);
            if (Refused(check.Fault) is { } refused)
                return refused;
            var credential = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(check.Credential)));
            return await UntilKnown(async () => await delivery.Execute(
                new CheckedBallot(await Save(c.Ballot), check.Tracker, credential, arrived)));
        }
        finally
        {
            await reporter.Leave(delivery.To.Key);
        }
    }

    /// <summary>The dispatcher would try again too, but as if the ballot had just arrived, and voting may have ended since.</summary>
    private async Task<Outcome> UntilKnown(Func<Task<Outcome>> record)
    {
        for (var since = clock.GetTimestamp(); clock.GetElapsedTime(since) < RecordWithin; await Task.Delay(Pause, clock, Stopping))
        {
            try
            {
                if (await record() is not Outcome.Unknown and var outcome)
                    return outcome;
            }
            catch (Exception failure) when (CommandDispatcher.IsTransient(failure))
            {
                logger.LogWarning(failure, "A checked ballot could not be recorded; trying again.");
            }
        }

        return new Outcome.Unknown();
    }

    private async Task<Outcome> CheckShare(Delivery<ElectionCommand> delivery, ElectionCommand.EnterShare c, Election state)
    {
        var (election, secret) = (BeleniosOf(delivery.To, state, c.Round), state.Rounds[c.Round - 1].Secret!);
        var ballots = await SecretBallots.Read(files, secret.Files, Stopping);
        var (before, after) = (await SharesOf(Inspector.Before(c.Key)), await SharesOf(Inspector.After(c.Key)));
        var (holds, votes, archive) = await Queue.InTurn(Try, Stopping);
        if (!holds)
            return new Outcome.Refused(SecretRefusals.WrongShare);
        var archiveHash = archive is null ? null : await files.Save(SecretBallots.Archive, archive, Stopping);
        return await delivery.Execute(new CheckedShare(await Save(c.Share), before.Count + after.Count, votes, archiveHash));

        Task<IReadOnlyList<string>> SharesOf(int key) =>
            SecretBallots.Read(files, secret.Shares.Where(share => share.Key == key).Select(share => share.File), Stopping);

        (bool Holds, ImmutableArray<int> Votes, byte[]? Archive) Try()
        {
            var sum = election.Sum(ballots);
            if (election.CheckDecryption(sum, secret.Keys[c.Key].Json, c.Share) != BeleniosFault.None)
                return (false, [], null);
            foreach (var shares in before.SelectMany(_ => after, (one, other) => new List<string> { one, other, c.Share }))
            {
                if (Votes(election, sum, shares, ballots.Count) is not { } opened)
                    continue;
                List<string> keys = [.. secret.Keys.Select(key => key.Json)];
                return (true, opened, BeleniosArchive.Write(election.Json, keys, ballots, shares, clock.GetUtcNow()));
            }

            return (true, [], null);
        }
    }

    /// <summary>Null if an inspector has made a share whose proof holds but which opens nothing.</summary>
    private static ImmutableArray<int>? Votes(BeleniosElection election, string sum, List<string> shares, int ballots)
    {
        try
        {
            return election.Result(sum, shares, ballots);
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    private Task<string> Save(string json) => files.Save(SecretBallots.Part, Encoding.UTF8.GetBytes(json), Stopping);

    private static BeleniosElection BeleniosOf(StreamId stream, Election state, int round) =>
        BeleniosElection.Read(SecretBallots.ElectionJson(new(stream.Key), state, state.Rounds[round - 1]));

    private static Outcome.Refused? Refused(BeleniosFault fault) => fault switch
    {
        BeleniosFault.None => null,
        BeleniosFault.Malformed => new(SecretRefusals.Unreadable),
        BeleniosFault.TooLarge => new(SecretRefusals.TooLarge),
        BeleniosFault.OtherElection => new(SecretRefusals.OtherElection),
        BeleniosFault.OutsideGroup => new(SecretRefusals.OutsideGroup),
        BeleniosFault.BadProof or BeleniosFault.BadSignature => new(SecretRefusals.BadProof),
        _ => throw new UnreachableException($"No refusal for {fault}."),
    };
}
