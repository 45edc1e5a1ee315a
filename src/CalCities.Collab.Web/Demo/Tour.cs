using System.Collections.Immutable;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;

namespace CalCities.Collab.Demo;

/// <summary>A guided first task of the demonstration: who one is, and where it begins.</summary>
public sealed record Tour(string Id, string Title, string Task, string Persona, string Start)
{
    /// <summary>Names the tour in the cookie of whoever takes it.</summary>
    public const string Claim = "tour";

    public static readonly Tour Council = new("council", "Follow a bill as a council member",
        "Follow it, join the debate and start a letter.", "eq-member-12", $"/bills/{DemoPositions.Bill("SB594")}");

    public static readonly Tour Chair = new("chair", "Chair a committee meeting",
        "Call it to order and take a roll call vote.", "eq-chair", "/meetings/eq-next");

    public static readonly Tour Staff = new("staff", "Work as league staff",
        "Take a position and put it on the public pages.", "staff", $"/bills/{DemoPositions.Bill("SB569")}");

    public static ImmutableArray<Tour> All { get; } = [Council, Chair, Staff];

    public static Tour? Find(string? id) => All.FirstOrDefault(tour => tour.Id == id);
}

/// <summary>What to do on which page. It is done when the log says so.</summary>
public sealed record TourStep(bool IsDone, string Page, string Words)
{
    /// <summary>Where the step needs other people: its button, and what their personas then do in the meeting.</summary>
    public (string Button, IEnumerable<(MemberId By, MeetingCommand Command)> Acts)? Others { get; init; }
}
