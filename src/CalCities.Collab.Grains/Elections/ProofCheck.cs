using System.Collections.Immutable;
using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using Microsoft.Extensions.Hosting;

namespace CalCities.Collab.Elections;

/// <summary>
/// Stands in the door before a secret election's keys, ballots and partial decryptions. It checks the proofs of what the rules would
/// otherwise accept, stores what is large, and tells the decider what it found. A check goes on if its sender's connection drops.
/// </summary>
internal sealed class ProofCheck(IGrainFactory grains, FileStore files, TimeProvider clock, IHostApplicationLifetime host)
    : ICommandCheck<ElectionCommand>, IDisposable
{
    /// <summary>Twice the General Assembly: 30 MB of the largest ballots, and some minutes of work.</summary>
    public const int MaxWaiting = 1_000;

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
        var against = await delivery.Against();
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
        var ticket = Guid.NewGuid();
        await grain.NoteWaiting(ticket, true);
        try
        {
            var election = BeleniosOf(delivery.To, await grain.Committed(), c.Round);
            var check = await Queue.InTurn(() => election.Check(c.Ballot), Stopping);
            if (Refused(check.Fault) is { } refused)
                return refused;
            var credential = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(check.Credential)));
            return await delivery.Execute(new CheckedBallot(await Save(c.Ballot), check.Tracker, credential, arrived));
        }
        finally
        {
            await grain.NoteWaiting(ticket, false);
        }
    }

    private async Task<Outcome> CheckShare(Delivery<ElectionCommand> delivery, ElectionCommand.EnterShare c, Election state)
    {
        var (election, secret) = (BeleniosOf(delivery.To, state, c.Round), state.Rounds[c.Round - 1].Secret!);
        var ballots = await SecretBallots.Read(files, secret.Files, Stopping);
        var sum = await Queue.InTurn(() => election.Sum(ballots), Stopping);
        if (await Queue.InTurn(() => election.CheckDecryption(sum, secret.Keys[c.Key].Json, c.Share), Stopping) != BeleniosFault.None)
            return new Outcome.Refused(SecretRefusals.WrongShare);
        var found = new CheckedShare(await Save(c.Share), IsLast: false, [], null);
        var others = secret.Shares.Where(share => share.Key != c.Key).Select(share => share.File).ToList();
        if (others.Count < Inspector.Count - 1)
            return await delivery.Execute(found);

        List<string> shares = [.. await SecretBallots.Read(files, others, Stopping), c.Share];
        if (await Queue.InTurn(() => Votes(election, sum, shares, ballots.Count), Stopping) is not { } votes)
            return await delivery.Execute(found with { IsLast = true });
        var archive = await Queue.InTurn(
            () => BeleniosArchive.Write(election.Json, [.. secret.Keys.Select(key => key.Json)], ballots, shares, clock.GetUtcNow()),
            Stopping);
        var hash = await files.Save(SecretBallots.Archive, archive, Stopping);
        return await delivery.Execute(found with { IsLast = true, Votes = votes, ArchiveHash = hash });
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
