using System.Security.Cryptography;
using CalCities.Collab.Inbox;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Meetings.Preparing.Invitations;

/// <summary>Who may answer which invitation for whom. Assistant is null for the member's own link.</summary>
public sealed record RsvpLink(MemberId Member, MeetingId Meeting, string? Assistant);

/// <summary>Links that answer one member's invitation to one meeting without a sign-in, and do nothing else.</summary>
public sealed class RsvpLinks(IDataProtectionProvider protection, IGrainFactory grains, DiscreetNotices discreet) : IRights
{
    private readonly IDataProtector protector = protection.CreateProtector("meeting-rsvp");

    public static ImmutableArray<Right> Rows { get; } =
        [new("any", Relations.SignedIn | ActorKinds.Anonymous, WebRefusals.NotFound, "page /rsvp/{Token}")];

    public async Task<string> Of(MemberId member, MeetingId meeting, string? assistant) =>
        $"/rsvp/{protector.Protect($"{member} {meeting} {await StampOf(member.Value)} {assistant}")}";

    /// <summary>Null for what the hub never wrote, after the member signed out everywhere, and for an assistant who may not know.</summary>
    public async Task<RsvpLink?> Read(string token)
    {
        if (Unprotect(token)?.Split(' ') is not [var member, var meeting, var stamp, var assistant] || stamp != await StampOf(member))
            return null;
        if (assistant.Length == 0)
            return new(new(member), new(meeting), null);
        var choices = await grains.GetGrain<IInboxGrain>(member).Choices();
        if (choices.Assistant != assistant || await grains.FactOf(new MemberId(member)) is not { Profile: var profile })
            return null;
        var group = (await grains.FactOf(new MeetingId(meeting)))?.Group;
        var mayKnow = await discreet.MayTellOthers(new(new(member), profile), group, namesOthers: false);
        return mayKnow ? new(new(member), new(meeting), assistant) : null;
    }

    private Task<string> StampOf(string member) => grains.GetGrain<IAccessGrain>(member).LinkStamp();

    private string? Unprotect(string token)
    {
        try
        {
            return protector.Unprotect(token);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
