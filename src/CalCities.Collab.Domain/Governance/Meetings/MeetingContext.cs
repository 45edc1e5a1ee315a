using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Who acts, when, and on which meeting: what each rule is given, with the guards that many begin with. A guard answers with what stands
/// against the act, or null.
/// </summary>
internal sealed record MeetingContext(Meeting Meeting, Actor.Person By, DecisionContext Decision)
{
    public MeetingPlan Plan => Meeting.ItsPlan;

    /// <summary>Only of a meeting that sits.</summary>
    public Session Session => ((Meeting.Sitting)Meeting).Session;

    public Roll Roll => Session.Roll;

    public Business Business => Session.Business;

    public Speakers Speakers => Session.Speakers;

    public DateTimeOffset Time => Decision.Time;

    public Byline Byline => Byline.Of(By.Profile, Plan.Group);

    /// <summary>Who presides, whoever presses.</summary>
    public MemberId Officer => Roll.Presiding ?? By.Member;

    /// <summary>In whose name the chair's acts are recorded.</summary>
    public Byline OfficersByline => Officer == By.Member ? Byline : Roll.PresidingAs ?? Byline;

    /// <summary>A clerk, or a member who does that work.</summary>
    public bool IsClerk => Lacks(MeetingRights.PresideForOfficer) is null;

    public bool KeepsRoll => Lacks(MeetingRights.KeepRoll) is null;

    private bool ActsForAnySeat => MeetingRights.MayActForAnySeat(By.Profile, Plan.Group);

    /// <summary>A member who does the clerk's work while someone else presides.</summary>
    private bool IsSecretary => IsClerk && !ActsForAnySeat && Roll.Presiding != By.Member;

    private ActorKinds InTheRoom => MeetingRights.ToChair(By.Member, By.Profile, Plan.Group, Meeting.ItsSession);

    /// <summary>The same turn with other business, to try a second step before the first is recorded.</summary>
    public MeetingContext After(Business business) =>
        this with { Meeting = new Meeting.Sitting(Plan, Session with { Business = business }) };

    /// <summary>For a command that does two things: both are recorded, or neither.</summary>
    public Decision<MeetingEvent> Then(Decision<MeetingEvent> first, Func<MeetingContext, Decision<MeetingEvent>> decideSecond)
    {
        if (first.Refusal is not null)
            return first;
        var second = decideSecond(this with { Meeting = MeetingAfter(first.Events) });
        return second.Refusal is null ? Decision<MeetingEvent>.Accept([.. first.Events, .. second.Events]) : second;
    }

    /// <inheritdoc cref="Meeting.After" />
    public Meeting MeetingAfter(IEnumerable<MeetingEvent> events) => Meeting.After(events, Decision);

    /// <summary>By their place in the group alone.</summary>
    public Refusal? LacksInGroup(Right right) => right.Validate(MeetingRights.ToMeetingsOf(By.Profile, Plan.Group));

    /// <summary>By their place in this meeting, where the body may have named them to preside.</summary>
    public Refusal? Lacks(Right right) => right.Validate(InTheRoom);

    public Refusal? LacksForPerson(Right right, MemberId member) =>
        right.Validate(InTheRoom | (member == By.Member ? ActorKinds.Oneself : ActorKinds.Nobody));

    public Refusal? LacksForSeat(Right right, MeetingSeat? seat) => right.Validate(MeetingRights.To(By, Plan.Group, seat, Session));

    /// <summary>They neither preside nor are the clerk, or whoever presides is away.</summary>
    public Refusal? NotPresiding()
    {
        if (IsSecretary && Roll.IsAway(By.Member))
            return MeetingRefusals.NotPresent;
        if (IsSecretary && Roll.SeatOf(By.Member) is { } own && Session.IsOut(own))
            return MeetingRefusals.SeatRecused;
        if (Session.IsChairVacant && (IsClerk || Roll.Presiding == By.Member))
            return ChairRefusals.OfficeLost;
        if (IsClerk && Roll.Presiding != By.Member)
            return Roll.Presiding is { } officer && Roll.IsAway(officer) ? ChairRefusals.OfficerAway : null;
        if (Lacks(MeetingRights.Preside) is { } refusal)
            return refusal;
        if (Roll.Presiding is null)
            return null;
        if (Roll.Presiding != By.Member)
            return MeetingRefusals.AnotherPresides;
        return Roll.IsAway(By.Member) ? MeetingRefusals.NotPresent : null;
    }

    /// <summary>They don't preside, or the act is not in order.</summary>
    public Refusal? ChairMayNot(Act act) => NotPresiding()
        ?? Parliamentarian.Validate(Session, Officer, Roll.SeatOf(Officer), Move.Of(act))?.Refusal;

    /// <summary>The right by which they do this for a seat: who presides, or a secretary, enters what its member said aloud.</summary>
    public Right ToEnterFor(MemberId seat) =>
        (Roll.Presiding == By.Member || IsSecretary) && Roll.Find(seat)?.Occupant != By.Member && !ActsForAnySeat
            ? MeetingRights.EnterAloud
            : MeetingRights.TakePart;

    /// <summary>The seat must be theirs (or they enter for it), present and not recused.</summary>
    public Refusal? NotTakingPart(MemberId at, Right right)
    {
        var seat = Roll.Find(at);
        var kinds = MeetingRights.To(By, Plan.Group, seat, Session);
        var sitsThereRecused = kinds.HasFlag(ActorKinds.Recused) && (kinds & MeetingRights.Sits) != ActorKinds.Nobody;
        if (sitsThereRecused && !right.Allows(kinds))
            return MeetingRefusals.SeatRecused;
        if (right.Validate(kinds) is { } refusal)
            return refusal;
        if (seat is null)
            return MeetingRefusals.NoSuchSeat;
        if (Session.IsOut(seat))
            return Recused(seat);
        return seat.IsPresent ? null : NotPresent(seat);
    }

    public Refusal NotPresent(MeetingSeat seat) => Naming(seat, MeetingRefusals.NotPresent, MeetingRefusals.NotPresentFor);

    public Refusal Recused(MeetingSeat seat) => Naming(seat, MeetingRefusals.SeatRecused, MeetingRefusals.RecusedFor);

    /// <summary>One refusal for the seat's own member, and one that names them for whoever acts in their place.</summary>
    public Refusal Naming(MeetingSeat seat, Refusal own, Func<string, Refusal> named) =>
        (seat.Occupant ?? seat.Holder) == By.Member ? own : named(seat.Called ?? "That member");

    /// <summary>The seat takes no part, or the move is not in order.</summary>
    public Refusal? SeatMayNot(MemberId at, Right right, Move move) => NotTakingPart(at, right) ?? OutOfOrder(Roll.Find(at), move);

    public Refusal? OutOfOrder(MeetingSeat? seat, Move move) => Parliamentarian.Validate(Session, By.Member, seat, move)?.Refusal;
}
