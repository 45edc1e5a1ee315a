using System.Text.Json.Serialization;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Applications;

/// <summary>Everything that can have happened in a round. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record RoundEvent
{
    [Kind("applications.opened.v1")]
    public sealed record Opened(RoundPlan Plan) : RoundEvent;

    [Kind("applications.deadline-moved.v1")]
    public sealed record DeadlineMoved(DateOnly LastDay) : RoundEvent;

    [Kind("applications.applied.v1")]
    public sealed record Applied(Application Application) : RoundEvent
    {
        /// <summary>For a request to join: the caucus's chairs and vice chairs at the time.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public ImmutableArray<MemberId>? Officers { get; init; }
    }

    [Kind("applications.approval-undone.v1")]
    public sealed record ApprovalUndone(MemberId Member, GroupId Group) : RoundEvent;

    [Kind("applications.withdrawn.v1")]
    public sealed record Withdrawn(MemberId Member) : RoundEvent
    {
        /// <summary>The hub withdrew it, because the applicant left office.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool HasLeft { get; init; }
    }

    [Kind("applications.passed-on.v1")]
    public sealed record PassedOn(MemberId Member, Reviewer To) : RoundEvent;

    /// <summary>The group is asked for the seat; the applicant hears nothing until it has answered.</summary>
    [Kind("applications.chosen.v1")]
    public sealed record Chosen(MemberId Member, Appointer By, Offer Offer) : RoundEvent;

    /// <summary>The seat was gone: the application is back on the same desk.</summary>
    [Kind("applications.returned.v1")]
    public sealed record Returned(MemberId Member, string Hindrance) : RoundEvent;

    [Kind("applications.appointed.v1")]
    public sealed record Appointed(MemberId Member, Offer Offer, string GroupName) : RoundEvent;

    [Kind("applications.not-placed.v1")]
    public sealed record NotPlaced(MemberId Member) : RoundEvent;

    [Kind("applications.finished.v1")]
    public sealed record Finished : RoundEvent;

    /// <summary>The desk to which it brings an application; null where it brings none.</summary>
    public Reviewer? ComesTo() => this is Applied e ? e.Application.Route[0] : (this as PassedOn)?.To;

    /// <summary>Who is told of it and in which words, in their inbox and on their application; null where no applicant is.</summary>
    public (MemberId Applicant, string Words)? News() => this switch
    {
        Applied { Application: var sent } => (sent.Member, $"Received. It goes first to the {sent.Route[0].Name}."),
        Withdrawn { HasLeft: true } e => (e.Member, "It was withdrawn when league staff recorded that you had left office."),
        Withdrawn e => (e.Member, "You withdrew your application."),
        PassedOn e => (e.Member, $"No seat yet. It is now with the {e.To.Name}."),
        Appointed e => (e.Member, $"You are appointed {e.Offer.InWords(e.GroupName)}."),
        NotPlaced e => (e.Member, "You were not placed this time. Thank you for applying. You can attend meetings and apply next time."),
        ApprovalUndone e => (e.Member, "The approval was taken back."),
        Opened or DeadlineMoved or Chosen or Returned or Finished => null,
    };
}

/// <summary>What a round fills.</summary>
public enum Purpose
{
    PolicyCommittees = 0,
    Chairs = 1,
    CoastalLeadership = 2,
    CaucusBoards = 3,
    /// <summary>See <see cref="JoinRequests"/>.</summary>
    CaucusMembership = 4,
}

/// <summary>Officials apply from the first to the last day, both included, in California.</summary>
public sealed record RoundPlan(
    string Title, Purpose Purpose, ImmutableArray<GroupId> Groups, DateOnly FirstDay, DateOnly LastDay, bool ForNextTerm)
{
    public bool IsForJoining() => Purpose == Purpose.CaucusMembership;

    public bool IsOpenAt(DateTimeOffset time) => FirstDay <= California.Day(time) && California.Day(time) <= LastDay;
}

/// <summary>What was sent, by whom as they were then. Route: the desks that it goes to, in their order.</summary>
public sealed record Application(
    MemberId Member, string Name, GroupId Division, bool IsElected, bool HasServed, string Brings,
    ImmutableArray<Wish> Choices, ImmutableArray<Reviewer> Route)
{
    public string NameOf(GroupId choice) => Choices.First(wish => wish.Group == choice).Name;
}

public sealed record Wish(GroupId Group, string Name);

/// <summary>A desk, with its name as it follows "the": "East Bay division".</summary>
public sealed record Reviewer(Appointer By, string Name)
{
    /// <summary>Stands for every desk but an officer's own. It is never stored.</summary>
    public static Reviewer Another { get; } = new(new("another-reviewer"), "next reviewer");
}

/// <summary>A seat, now or on the next term's roster.</summary>
public sealed record Offer(GroupId Group, Role Role, bool NextTerm)
{
    /// <summary>"to Public Safety", "vice chair of Public Safety, for the next term".</summary>
    public string InWords(string group) =>
        Role switch { Role.Chair => $"chair of {group}", Role.ViceChair => $"vice chair of {group}", _ => $"to {group}" }
        + (NextTerm ? ", for the next term" : "");
}
