using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Demo;

/// <summary>A guided first task of the demonstration: who one is, and where it begins.</summary>
public sealed record Tour(string Id, string Title, string Task, string Persona, string Start)
{
    /// <summary>Names the tour in the cookie of whoever takes it.</summary>
    public const string Claim = "tour";

    public static readonly Tour Council = new("council", "Follow a bill as a council member",
        "Follow it, join the debate and start a letter.", "eq-member-12", $"/bills/{TourSteps.Followed}");

    public static readonly Tour Chair = new("chair", "Chair a committee meeting",
        "Run a practice meeting, from the call to order to the minutes.", "eq-chair", "/meetings");

    public static readonly Tour Staff = new("staff", "Work as league staff",
        "Take a position and put it on the public pages.", "staff", $"/bills/{TourSteps.Advised}");

    public static ImmutableArray<Tour> All { get; } = [Council, Chair, Staff];

    public static Tour? Find(string? id) => All.FirstOrDefault(tour => tour.Id == id);

    /// <summary>
    /// Gives each visitor of the chair's tour a practice meeting of their own, and returns its address. Null for another tour, or if none
    /// can be started: the list of meetings then says why.
    /// </summary>
    internal async Task<string?> Prepare(Caller visitor, IServiceProvider services)
    {
        if (this != Chair)
            return null;
        var (door, id) = (services.GetRequiredService<IDoor>(), new CommandId(Guid.NewGuid().ToString("N")));
        var (started, outcome) = await PracticeStart.AtNextId(
            services.GetRequiredService<IGrainFactory>(), visitor.Member, services.GetRequiredService<TimeProvider>().GetUtcNow(),
            meeting => door.Execute(visitor, meeting, id, PracticeDecider.Start(new("eq"))));
        return outcome is Outcome.Recorded ? PracticePages.Room(started) : null;
    }
}

/// <summary>What to do on which page. It is done when the log says so.</summary>
public sealed record TourStep(bool IsDone, string Page, string Words)
{
    /// <summary>What the link to its page says.</summary>
    public string Link { get; init; } = "Go there";
}
