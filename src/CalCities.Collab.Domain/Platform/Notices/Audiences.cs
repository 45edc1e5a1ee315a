using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Notices;

/// <summary>The audiences that one slice fills and others tell. One that a slice uses alone is named in its own rules.</summary>
public static class Audiences
{
    public static Audience.Named Staff { get; } = new("staff");

    /// <summary>The league's clerks, who keep every group's record.</summary>
    public static Audience.Named Clerks { get; } = new("clerks");

    /// <summary>Everyone who can write for a city.</summary>
    public static Audience.Named CityOfficials { get; } = new("officials");

    public static Audience.Named OfficialsOf(CityId city) => CityOfficials.Below(city.Value);

    /// <summary>The clerks of all cities. One city's are those among its officials.</summary>
    public static Audience.Named CityClerks { get; } = new("city-clerks");

    public static Audience.Named FollowersOf(SubjectId subject) => new($"followers/{subject}");

    public static Audience.Named FollowersOf(StreamId stream) => FollowersOf(SubjectId.Of(stream));

    /// <summary>Whoever opened a thread, until they stop following it.</summary>
    public static Audience.Named OpenerOf(SubjectId thread) => new($"opener/{thread}");

    /// <summary>Whoever ever stopped following a thread. Writing in it again doesn't follow it for them.</summary>
    public static Audience.Named WhoStopped(SubjectId thread) => new($"stopped/{thread}");

    /// <summary>Whoever asked for every post of a group, right away or in the digest.</summary>
    public static Audience.Named SubscribersOf(GroupId group) => new($"subscribers/{group}");

    public static Audience UnmutedSeatsOf(GroupId group) => SeatsOf(group).Except(WhoMuted(group));

    public static Audience.Named SeatsOf(GroupId group) => new($"seats/{group}");

    /// <summary>A link to a caucus's followers, while its roster is private. They hear nothing of its meetings.</summary>
    public static Audience.Named KeptOutOf(GroupId group) => new($"kept-out/{group}");

    public static Audience.Named ChairsOf(GroupId group) => new($"chairs/{group}");

    public static Audience.Named WhoMuted(GroupId group) => new($"muted/{group}");

    /// <summary>Whoever debated, voted or wrote a letter on a bill.</summary>
    public static Audience.Named ParticipantsIn(BillId bill) => new($"participants/{bill}");

    /// <summary>Links to those who follow a bill's policy areas, below it by how the bill came into the area.</summary>
    public static Audience.Named AreasOf(BillId bill) => new($"areas/{bill}");

    /// <summary>Links to the seats of groups that have a bill on the agenda of a coming meeting, below it by meeting.</summary>
    public static Audience.Named AgendasWith(BillId bill) => new($"agendas/{bill}");

    /// <summary>Whoever an open action alert asks to act on a bill.</summary>
    public static Audience.Named AskedToActOn(BillId bill) => new($"asked/{bill}");

    /// <summary>Links to those who wrote on a bill for their city, below it by the position that the city took.</summary>
    public static Audience.Named WritersOn(BillId bill) => new($"writers/{bill}");

    public static Audience.Named WritersOn(BillId bill, Position position) => WritersOn(bill).Below(position.ToString());

    /// <summary>Links to the officials of cities that sent a letter on a bill, below it by committee.</summary>
    public static Audience.Named SendersOn(BillId bill) => new($"senders/{bill}");
}
