using CalCities.Collab.Accounts;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Briefings.Attendees;

/// <summary>Where members and guests meet a briefing: who they are, what they see of it, and the dispatcher that is theirs.</summary>
public sealed class Reception(
    IGrainFactory grains, LiveTopics topics, GuestPasses passes, IAccountBook accounts, ICommandDispatcher dispatcher,
        IGuestDispatcher guestDispatcher)
{
    /// <summary>Someone else's pass comes before the browser's own account: its link was opened for them. Null is the public.</summary>
    public async Task<Actor?> WhoIs(HttpContext http, BriefingId briefing)
    {
        var viewer = await Presence.ViewerOf(grains, http.User);
        if (PassOf(http, briefing) is { } pass && pass.Attendee.Value != viewer?.Member.Value && await Admits(pass))
            return pass.Guest;
        return viewer is null ? null : new Actor.Person(viewer.Member, viewer.Profile);
    }

    /// <summary>Whether a pass counts now.</summary>
    public Task<bool> Admits(Pass pass) => Admits(pass.Attendee, pass.Email, pass.Stamp);

    /// <summary>A member's counts while they have standing, the address is theirs, and nobody has ended all their sessions since.</summary>
    public async Task<bool> Admits(AttendeeId attendee, string email, string stamp) => attendee.IsGuest()
        || (string.Equals(await RecipientOf(attendee), email, StringComparison.OrdinalIgnoreCase) && stamp == await StampOf(attendee));

    /// <summary>What a pass that is written now must carry.</summary>
    public Task<string> StampOf(AttendeeId attendee) =>
        attendee.IsGuest() ? Task.FromResult("") : grains.GetGrain<IAccessGrain>(attendee.Value).LinkStamp();

    /// <summary>As the browser shows it, whether or not it still counts.</summary>
    public Pass? PassOf(HttpContext http, BriefingId briefing) => passes.Read(briefing, http.Request.Cookies[GuestPasses.Cookie]);

    /// <summary>As it is committed now; without a plan where there is no such briefing.</summary>
    public Task<BriefingView> Look(BriefingId briefing, Actor? who) =>
        topics.ReadAs(briefing, who);

    /// <summary>With all that an index can have read of it.</summary>
    public async Task<BriefingView> LookSettled(BriefingId briefing, Actor who)
    {
        await grains.GetGrain<IBriefingGrain>(briefing.Value).GetSettledFact();
        return await Look(briefing, who);
    }

    public Task<Outcome> Execute(HttpContext http, Actor? who, BriefingId briefing, CommandId id, BriefingCommand command) => who switch
    {
        Actor.Guest guest => guestDispatcher.Execute(guest, id, command, http.RequestAborted),
        Actor.Person => dispatcher.Execute(http.User.Caller(), briefing, id, command, http.RequestAborted),
        _ => Task.FromResult<Outcome>(new Outcome.Refused(BriefingRefusals.WhoAreYou)),
    };

    /// <summary>A member is the same attendee by their address as by their account.</summary>
    public async Task<AttendeeId> AttendeeAt(BriefingId briefing, string email)
    {
        if ((await accounts.MembersOf([email])).TryGetValue(email, out var member))
            return new(member.Value);
        // A guest who registered under an earlier release keeps that registration.
        var earlier = AttendeeId.OfGuest(IdKey.Unkeyed, briefing, email);
        return await AddressOf(earlier) is null ? AttendeeId.OfGuest(await accounts.KeyForIds(), briefing, email) : earlier;
    }

    /// <summary>Before they are registered, so that nobody is who can't be written to.</summary>
    public Task KeepAddress(AttendeeId attendee, string email) =>
        attendee.IsGuest() ? grains.GetGrain<IGuestGrain>(attendee.Value).Save(email) : Task.CompletedTask;

    /// <summary>Null for a member without one.</summary>
    public async Task<string?> AddressOf(AttendeeId attendee) => attendee.IsGuest()
        ? await grains.GetGrain<IGuestGrain>(attendee.Value).Email()
        : (await accounts.EmailsOf([new(attendee.Value)])).Values.FirstOrDefault();

    /// <summary>Where their emails go: nowhere for a member who is suspended.</summary>
    public async Task<string?> RecipientOf(AttendeeId attendee) =>
        attendee.IsGuest() || await Presence.ProfileOf(grains, new(attendee.Value)) is not null ? await AddressOf(attendee) : null;
}
