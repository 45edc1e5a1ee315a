using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Live.Watching;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Meetings.Floor.Watching;

/// <summary>Says who may watch a meeting: members and sometimes the public in its gallery, and a link's holder on its wall.</summary>
public sealed class Usher(IGrainFactory grains)
{
    /// <summary>Twenty of these are 98 bits, and can be typed on a projector's computer.</summary>
    private const string Letters = "abcdefghjkmnpqrstvwxyz23456789";

    /// <summary>A meeting's group never changes, and each watcher is checked again every few seconds.</summary>
    private readonly ConcurrentDictionary<MeetingId, GroupId> groups = new();

    /// <summary>Reads a meeting as a member without a seat sees it.</summary>
    public static Actor AsMemberWithoutSeat { get; } = new Actor.Program("gallery");

    /// <summary>
    /// Members are let in unless a caucus hides seats from them, and the visibility rule judges the rest. The public is let in once an
    /// agenda is posted.
    /// </summary>
    public async Task<Admitted?> ToGallery(Caller caller, MeetingId id)
    {
        if (!id.IsAcceptable || id.IsPractice)
            return null;
        if (await Presence.PersonOf(grains, caller) is { } person)
            return await IsKeptFrom(person.Profile, id) ? null : new(person);
        var meeting = await PublicAgenda.Read(grains, id, reader: null);
        return meeting is not null && await PublicAgenda.HasPublicGallery(grains, meeting.Group) ? new(null) : null;
    }

    public async Task<Admitted?> ToWall(MeetingId id, string key)
    {
        if (!id.IsAcceptable || id.IsPractice || await grains.FactOf(id) is null)
            return null;
        if (await WallKey(id) is not { } kept)
            return null;
        return CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(kept), Encoding.UTF8.GetBytes(key)) ? new(null) : null;
    }

    /// <summary>Null while the wall has no link.</summary>
    public Task<string?> WallKey(MeetingId id) => grains.WallKeyOf(id).Key();

    /// <summary>A link that there is stays.</summary>
    public Task MakeWallKey(MeetingId id) => grains.WallKeyOf(id).KeyOr(RandomNumberGenerator.GetString(Letters, 20));

    public Task EndWallKey(MeetingId id) => grains.WallKeyOf(id).End();

    private async Task<bool> IsKeptFrom(Profile profile, MeetingId id)
    {
        if (!groups.TryGetValue(id, out var group))
        {
            if (await grains.FactOf(id) is not { } meeting)
                return true;
            groups[id] = group = meeting.Group;
        }

        return !SeatRights.SurelySeesAll(profile, group)
            && !SeatRights.MayReadRecords(profile, group, (await grains.FactOf(group))?.Privacy ?? SeatPrivacy.None);
    }
}
