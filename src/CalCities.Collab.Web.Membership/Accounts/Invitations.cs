using CalCities.Collab.Mail;
using CalCities.Collab.Records;
using CalCities.Collab.Sessions;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Accounts;

/// <summary>Lets people in for the first time: makes the member and their account, and mails the invitation.</summary>
internal sealed class Invitations(ICommandDispatcher dispatcher, IGrainFactory grains, IAccountBook book, IOutbox outbox, AccountDirectory accounts, RecordQueries records, IAudit audit, TimeProvider clock)
{
    /// <summary>Makes the member whom a form names.</summary>
    public async Task<(MemberId Member, Refusal? Refusal)> Join(Actor.Program by, Invitee who)
    {
        var (name, city) = (who.Name is "" ? null : who.Name, who.City is "" ? null : who.City);
        var (member, refusal) = await Join(by, who.Email, name, who.Office, city, who.Duty);
        return (member, refusal == MemberRefusals.OfficeMissing ? AccountRefusals.NoOffice : refusal);
    }

    /// <summary>Makes a member with this address; null when it is done, their id with it.</summary>
    public async Task<(MemberId Member, Refusal? Refusal)> Join(Actor.Program by, string email, string? name, string office, string? city, Duty duty)
    {
        if ((await book.MembersOf([email])).TryGetValue(email, out var member))
            return (member, AccountRefusals.AddressTaken);
        member = (await book.NewMembersOf([email]))[email];
        // Who invites writes what the city is called now; the city is the same.
        var home = city is null ? null : (await records.Names()).Of(city).UnlessOf(city);
        // The command's id derives from the address: pressed twice, or again after no answer, it is recorded once.
        var joined = await dispatcher.Execute(by, member, new CommandId($"{by.Name}-{member}"), new MemberCommand.Join(office, city, duty) { HomeId = home });
        // Who joined before, has no address and is something else by now is not an invitation's to change.
        if (joined is not Outcome.Unknown && (await Presence.ProfileOf(grains, member))?.Duty != duty)
            return (member, (joined as Outcome.Refused)?.Refusal ?? MemberRefusals.AlreadyJoined);
        var described = name is null || joined is Outcome.Unknown ? joined
            : await dispatcher.Execute(by, member, new CommandId($"{by.Name}-name-{member}"), new MemberCommand.Describe(name, office, city, duty) { HomeId = home });
        if (described is Outcome.Refused { Refusal: var unnamed } && name is not null && !WasNamedBefore(unnamed))
            return (member, unnamed);
        if (described is Outcome.Unknown || await SeatOnCouncil(by, member) is Outcome.Unknown)
            return (member, AccountRefusals.NotDone);
        try
        {
            await book.Save([(member, email)]);
        }
        catch (AddressTakenException)
        {
            return (member, AccountRefusals.AddressTaken);
        }

        return (member, null);
    }

    /// <summary>Waits until the next page can list the new member. Call it last, so that a failure here leaves nothing half done.</summary>
    public async Task WaitUntilListed() => await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(await records.Head());

    /// <summary>Mails a link that is good for two weeks; who asks for it stands in the audit.</summary>
    public async Task<Refusal?> Send(MemberId by, MemberId member, string origin)
    {
        if (!(await book.EmailsOf([member])).TryGetValue(member, out var email) || await Presence.ProfileOf(grains, member) is not { } profile)
            return AccountRefusals.NobodyThere;
        if (await grains.GetGrain<IEntryGrain>(member.Value).Issue(EntryKind.Invitation, by.Value) is not { } issued)
            return AccountRefusals.TooManyMails;
        await outbox.Send(Mails.Invitation(member, email, origin, issued, profile.DisplayName));
        await accounts.NoteInvited(member, clock.GetUtcNow());
        await audit.Note(by.Value, "invited", member.Value);
        return null;
    }

    /// <summary>The open-meeting guard counts only those who sit on a council. Null if the office is no council's.</summary>
    private async Task<Outcome?> SeatOnCouncil(Actor.Program by, MemberId member)
    {
        if (await Presence.ProfileOf(grains, member) is not { Body: null, Home: { } city } profile
            || !CouncilOffices.Includes(profile.Office, city))
            return null;
        var sit = new MemberCommand.Sit(new(city, LocalBody.Council));
        return await dispatcher.Execute(by, member, new CommandId($"{by.Name}-sit-{member}"), sit);
    }

    /// <summary>By an earlier invitation whose account was lost: the name of then stays.</summary>
    private static bool WasNamedBefore(Refusal refusal) => refusal == KernelRefusals.CommandIdReused;
}
