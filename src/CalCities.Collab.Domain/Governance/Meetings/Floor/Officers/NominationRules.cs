using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Members nominate, nominees answer, and the chair puts each candidate to the vote.</summary>
internal static class NominationRules
{
    public static Decision<MeetingEvent> Open(MeetingContext context, MeetingCommand.OpenNominations c)
    {
        if (context.ChairMayNot(Act.OpenNominations) is { } refusal)
            return refusal;
        if (context.Business.IsOnCalendar)
            return FloorElectionRefusals.OnCalendar;
        if (!context.Plan.InTime)
            return FloorElectionRefusals.AgendaWasLate;
        if (Cleaned.Line(c.Office?.Title, ElectionPlan.MaxTitleLength) is not { } title
            || c.Office!.Role is not (Role.Chair or Role.ViceChair or Role.Member))
            return FloorElectionRefusals.BadOffice;
        var office = c.Office with { Title = title };
        if (ValidateOffice(context, office) is { } notHere)
            return notHere;
        return new NominationsOpened { Office = office };
    }

    /// <summary>Whoever nominates themselves on their own device has accepted.</summary>
    public static Decision<MeetingEvent> Nominate(MeetingContext context, MeetingCommand.Nominate c)
    {
        if (context.SeatMayNot(c.Seat, MeetingRights.Move, Move.Of(Act.Nominate)) is { } refusal)
            return refusal;
        if (context.Business.Election is not { } election)
            return FloorElectionRefusals.NoElection;
        if (IsSuspended(context, c.Member))
            return FloorElectionRefusals.AccountSuspended;
        if (context.Roll.Find(c.Member) is null || context.Decision.GetFact<MemberFact>(c.Member.Stream) is not { } nominee)
            return FloorElectionRefusals.NotEligible;
        if (election.Find(c.Member) is { } known)
            return FloorElectionRefusals.NominatedAlready(known.Name);
        if (CandidateRules.HasRun(context.Meeting, election, c.Member))
            return FloorElectionRefusals.HasRunIt;

        Decision<MeetingEvent> steps =
            new Nominated(c.Seat, Byline.Of(nominee.Profile, context.Plan.Group).DisplayName) { Member = c.Member };
        if (c.SecondedBy is { } seconder)
            steps = context.Then(steps, next => Second(next, new(c.Member, seconder)));
        var isSelfNominated = c.Member == context.By.Member && context.Roll.Find(c.Seat)!.Occupant == c.Member;
        if ((c.Accepts ?? (isSelfNominated ? true : null)) is { } accepts)
            steps = context.Then(steps, next => Answer(next, new(c.Member, accepts)));
        return steps;
    }

    /// <summary>A nomination needs no second, and the minutes name only the first.</summary>
    public static Decision<MeetingEvent> Second(MeetingContext context, MeetingCommand.SecondNomination c)
    {
        if (context.SeatMayNot(c.Seat, MeetingRights.Move, Move.Of(Act.Nominate)) is { } refusal)
            return refusal;
        if (context.Business.Election?.Find(c.Member) is not { } nomination)
            return FloorElectionRefusals.NotNominated;
        if (nomination.Nominator == c.Seat)
            return FloorElectionRefusals.OwnSecond;
        if (nomination.Seconder is { } seconder)
            return seconder == c.Seat ? Decision<MeetingEvent>.Accept() : FloorElectionRefusals.SecondedAlready;
        return new NominationSeconded(c.Member, c.Seat);
    }

    /// <summary>A candidate can also withdraw between two votes.</summary>
    public static Decision<MeetingEvent> Answer(MeetingContext context, MeetingCommand.AnswerNomination c)
    {
        if (context.LacksForPerson(MeetingRights.Attend, c.Member) is { } refusal)
            return refusal;
        if (context.Business.Election is not { } election || election.Find(c.Member) is not { } nomination)
            return FloorElectionRefusals.NotNominated;
        var isOwn = c.Member == context.By.Member;
        var isTheSame = nomination.State == (c.Accepts ? NomineeState.Accepted : NomineeState.Withdrawn);
        if (isTheSame && (nomination.IsOwnAnswer || !isOwn))
            return Decision<MeetingEvent>.Accept();
        var isGone = IsSuspended(context, c.Member) || context.Roll.Find(c.Member) is null;
        if (c.Accepts && isGone)
            return FloorElectionRefusals.CandidateGone(nomination.Name);
        if (nomination.IsOwnAnswer && !isOwn && !isGone)
            return FloorElectionRefusals.OwnAnswer;
        if (context.Session.Top is not null || election.IsDecidedIn(context.Session))
            return FloorElectionRefusals.BeingVotedOn;
        if (c.Accepts && !context.Business.Leeway.TakesNominations)
            return FloorElectionRefusals.NominationsClosed;
        if (c.Accepts && CandidateRules.HasRun(context.Meeting, election, c.Member))
            return FloorElectionRefusals.HasRunIt;
        return new NominationAnswered(c.Member, c.Accepts);
    }

    public static Decision<MeetingEvent> Close(MeetingContext context)
    {
        if (context.ChairMayNot(Act.CloseNominations) is { } refusal)
            return refusal;
        return new NominationsClosed();
    }

    /// <summary>The order is that of the nominations, so that the chair can't favor anyone. Nominations close with it.</summary>
    public static Decision<MeetingEvent> Put(MeetingContext context, MeetingCommand.PutCandidate c)
    {
        var isOpen = context.Business.Leeway.TakesNominations;
        if (context.ChairMayNot(isOpen ? Act.CloseNominations : Act.OpenNominations) is { } refusal)
            return refusal;
        if (context.Session.Top is not null)
            return MeetingRefusals.NotNow;
        if (context.Business.Election is not { } election || election.IsDecidedIn(context.Session))
            return FloorElectionRefusals.NoElection;
        if (election.NextIn(context.Session) is not { } next || next.Member != c.Member)
            return FloorElectionRefusals.NotNext;
        if (context.Roll.Find(c.Member) is null || IsSuspended(context, c.Member))
            return FloorElectionRefusals.CandidateGone(next.Name);
        if (ValidateOffice(context, election.Office) is { } notHere)
            return notHere;

        var hasLost = GroupOf(context)!.Defeats.Any(new Candidacy(c.Member, election.Office).IsSameAs);
        var put = new CandidatePut(context.Meeting.Journal.LastMotion + 1, c.Member, hasLost, OtherVotes(context, election.Office));
        return isOpen ? Decision<MeetingEvent>.Accept(new NominationsClosed(), put) : put;
    }

    /// <summary>An officer's count never replaces one that the voters made with ballots of their own.</summary>
    private static Refusal? ValidateOffice(MeetingContext context, ElectiveOffice office)
    {
        if (GroupOf(context) is not { } group || !ElectionPlan.IsPossibleIn(group.Kind))
            return ElectionRefusals.Appointed;
        if (group.Kind == GroupKind.GeneralAssembly)
            return FloorElectionRefusals.CitiesVote;
        if (group.Officers.Any(one => !one.IsSole && SearchText.Of(one.Title) == SearchText.Of(office.Title)))
            return FloorElectionRefusals.SeveralSeats;
        if (group.Claims.Any(claim => claim.Office.IsSameAs(office)))
            return ElectionRefusals.AnotherElection;
        return OtherVotes(context, office).Any(vote => vote is { HasClosed: true, IsOnFloor: false })
            ? FloorElectionRefusals.WasByBallot
            : null;
    }

    private static ImmutableArray<EarlierVote> OtherVotes(MeetingContext context, ElectiveOffice office) =>
        [.. SecondVoteRules.OfOthers(office, MeetingId.Of(context.Decision.To), context.Decision)];

    private static bool IsSuspended(MeetingContext context, MemberId member) =>
        context.Decision.GetFact<SuspendedFact>(member.Stream) is not null;

    private static GroupFact? GroupOf(MeetingContext context) => context.Decision.GetFact<GroupFact>(context.Plan.Group.Stream);
}
