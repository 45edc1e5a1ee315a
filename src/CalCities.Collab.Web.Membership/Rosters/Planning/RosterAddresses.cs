using CalCities.Collab.Accounts;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>
/// Gives the addresses of an import and takes them back. The hub can't tell an address that was wrong from one that is only old, so
/// whoever came in by an address is out when the account loses it. Only the session that makes the change, named by its pass, stays.
/// </summary>
internal sealed class RosterAddresses(IAccountBook book, IGrainFactory grains)
{
    /// <summary>Each is a write or two: so many don't crowd out what people do.</summary>
    private const int AtOnce = 16;

    /// <summary>False, and nothing is changed, where two people would have one address.</summary>
    public async Task<bool> Give(RosterPlan plan, string? pass)
    {
        try
        {
            await Keep([.. plan.People.Where(change => change.WritesAddress).Select(change => (change.Member, change.Email!))]);
        }
        catch (AddressTakenException)
        {
            return false;
        }

        await PutOut(plan.People.Where(change => change is { IsNewAddress: true, EmailBefore: not null }), pass);
        return true;
    }

    /// <summary>Answers whose earlier address is another's by now: they are left with none. Who was new keeps theirs.</summary>
    public async Task<PersonChange[]> TakeBack(RosterPlan plan, string? pass)
    {
        var moved = plan.People.Where(change => change is { WritesAddress: true, Before: not null }).ToDictionary(change => change.Member);
        var holders = await book.MembersOf([.. moved.Values.Select(change => change.EmailBefore).OfType<string>()]);
        bool IsTaken(PersonChange change) =>
            change.EmailBefore is { } email && holders.TryGetValue(email, out var holder) && !moved.ContainsKey(holder);

        var byReturn = moved.Values.ToLookup(change => change.EmailBefore is not null && !IsTaken(change));
        await book.Forget([.. byReturn[false].Select(change => change.Member)]);
        await Keep([.. byReturn[true].Select(change => (change.Member, change.EmailBefore!))]);
        await PutOut(plan.People.Where(change => change.IsNewAddress), pass);
        return [.. moved.Values.Where(IsTaken)];
    }

    private Task Keep((MemberId, string)[] addresses) => addresses.Length == 0 ? Task.CompletedTask : book.Save(addresses);

    private async Task PutOut(IEnumerable<PersonChange> changes, string? pass)
    {
        MemberId[] members = [.. changes.Select(change => change.Member)];
        await book.ForgetKeys(members);
        await Parallel.ForEachAsync(members, new ParallelOptions { MaxDegreeOfParallelism = AtOnce }, async (member, _) =>
        {
            await grains.GetGrain<IEntryGrain>(member.Value).EndAll();
            await grains.GetGrain<IAccessGrain>(member.Value).EndAllBut(pass);
        });
        // Until it ended, a session could add another.
        await book.ForgetKeys(members);
    }
}
