using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Who presides, and how they begin, pause and end the meeting.</summary>
internal static class ChairRules
{
    public static Decision<MeetingEvent> TakeTheChair(MeetingContext context, MeetingCommand.TakeTheChair c)
    {
        var (officer, refusal) = OfficerOf(context, c.Officer);
        if (officer is null)
            return refusal!;
        if (context.Roll.Presiding == officer.Member)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.ChairTaken(officer.Name) { Entered = officer.Entered };
    }

    /// <summary>So that a committee whose chair and vice chair are both away, or recused, can go on (RONR 12th ed., 47:11).</summary>
    public static Decision<MeetingEvent> NameProTem(MeetingContext context, MeetingCommand.NameProTem c)
    {
        if (context.LacksInGroup(MeetingRights.NameProTem) is { } refusal)
            return refusal;
        if (context.Session.IsLed)
            return MeetingRefusals.ChairIsHere;
        if (context.Roll.Find(c.Seat) is not { } seat)
            return MeetingRefusals.NoSuchSeat;
        if (seat is not { IsPresent: true, Occupant: { } named })
            return context.NotPresent(seat);
        if (context.Session.IsOut(seat))
            return context.Recused(seat);
        if (context.Roll.ProTem == named)
            return Decision<MeetingEvent>.Accept();
        return new MeetingEvent.ProTemNamed(c.Seat, named, context.Byline);
    }

    /// <summary>Whoever of chair and vice chair does it first presides.</summary>
    public static Decision<MeetingEvent> CallToOrder(MeetingContext context, MeetingCommand.CallToOrder c)
    {
        var (officer, refusal) = OfficerOf(context, c.Officer);
        if (officer is null)
            return refusal!;
        if (Parliamentarian.Validate(context.Session, Move.Of(Act.CallToOrder)) is { } reason)
            return reason.Refusal;
        return new MeetingEvent.CalledToOrder(officer.Name) { Entered = officer.Entered };
    }

    /// <summary>A closed session can also follow a motion to recess for it.</summary>
    public static Decision<MeetingEvent> Recess(MeetingContext context, MeetingCommand.Recess c)
    {
        var isAfterMotion = c.ClosedSessionOn is not null && context.Business is { Phase: Phase.InRecess, ClosedSessionOn: null };
        if ((isAfterMotion ? context.NotPresiding() : context.ChairMayNot(Act.Recess)) is { } refusal)
            return refusal;
        var subject = Cleaned.Line(c.ClosedSessionOn, MeetingLimits.MaxWordsLength);
        if (c.ClosedSessionOn is not null && subject is null)
            return ChairRefusals.NoClosedSubject;
        return new MeetingEvent.Recessed(context.OfficersByline) { ClosedSessionOn = subject };
    }

    public static Decision<MeetingEvent> Resume(MeetingContext context, MeetingCommand.Resume c)
    {
        if (context.ChairMayNot(Act.Resume) is { } refusal)
            return refusal;
        var report = context.Business.ClosedSessionOn is null ? null : Cleaned.Line(c.Report, MeetingLimits.MaxWordsLength);
        if (context.Business.ClosedSessionOn is not null && report is null)
            return ChairRefusals.NoReport;
        return new MeetingEvent.Resumed(context.OfficersByline) { Report = report };
    }

    public static Decision<MeetingEvent> Adjourn(MeetingContext context)
    {
        if (context.ChairMayNot(Act.Adjourn) is { } refusal)
            return refusal;
        if (context.Business.ClosedSessionOn is not null)
            return ChairRefusals.NoReport;
        return Decision<MeetingEvent>.Accept(Adjourned(context));
    }

    /// <summary>With what follows from it: a decision that was reconsidered and not made again is gone.</summary>
    public static ImmutableArray<MeetingEvent> Adjourned(MeetingContext context)
    {
        var (plan, session) = (context.Plan, context.Session);
        var adopted = BillDecision.AllOf(plan, session);
        var adjourned = new MeetingEvent.Adjourned(context.OfficersByline)
        {
            Group = plan.Group,
            Unfinished = DocketItemRules.Unfinished(MeetingId.Of(context.Decision.To), plan, session),
            Adopted = adopted.IsEmpty ? null : adopted,
            WithoutVote = ItemEndings.WithoutVote(plan, session) is [_, ..] sources ? sources : null,
        };
        return [.. Resolutions.Lapsed(plan, session), .. ResolutionMotionRules.PutOff(plan, session), adjourned];
    }

    /// <summary>Who is to preside: whoever asks, or the officer whom the clerk names.</summary>
    private static (Presider? Officer, Refusal? Refusal) OfficerOf(MeetingContext context, MemberId? named)
    {
        var (roll, self) = (context.Roll, context.By.Member);
        if ((named ?? self) == self && context.Lacks(MeetingRights.Preside) is null)
            return roll.IsAway(self) ? (null, MeetingRefusals.NotPresent) : (new(self, context.Byline, null), null);
        if (context.Lacks(MeetingRights.PresideForOfficer) is { } refusal)
            return (null, refusal);
        if (named is not { } officer)
        {
            var first = context.Session.Taking.Where(seat => context.Session.CanPreside(seat) || seat.Occupant == roll.ProTem)
                .MinBy(seat => seat.Seat.Role switch { Role.Chair => 0, Role.ViceChair => 1, _ => 2 });
            return first is { Occupant: { } sits, Name: { } name } ? (ByClerk(sits, name), null) : (null, ChairRefusals.NoOfficer);
        }

        if (context.Decision.GetFact<MemberFact>(officer.Stream) is not { Profile: var profile } || roll.IsAway(officer)
            || !MeetingRights.MayPreside(officer, profile, context.Plan.Group, context.Session))
            return (null, ChairRefusals.NoOfficer);
        return (ByClerk(officer, Byline.Of(profile, context.Plan.Group)), null);

        Presider ByClerk(MemberId member, Byline name) => new(member, name, new(member, context.Byline));
    }

    private sealed record Presider(MemberId Member, Byline Name, ForOfficer? Entered);
}
