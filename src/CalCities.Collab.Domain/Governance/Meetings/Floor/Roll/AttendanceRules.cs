using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Members come and go: by their own word, or as chair and clerk see it.</summary>
internal static class AttendanceRules
{
    public static Decision<MeetingEvent> CheckIn(MeetingContext context, MeetingCommand.CheckIn c)
    {
        if (context.LacksForPerson(MeetingRights.Attend, c.Occupant) is { } refusal)
            return refusal;
        if (context.Roll.Find(c.Seat) is not { } seat)
            return MeetingRefusals.NoSuchSeat;
        if (context.Decision.GetFact<MemberFact>(c.Occupant.Stream) is not { } occupant || !MaySit(context, seat, c.Occupant))
            return MeetingRefusals.NotItsAlternate;
        if (context.Roll.SeatOf(c.Occupant) is { } other && other != seat)
            return MeetingRefusals.SeatedElsewhere;
        if (CouldVoteTwice(context.Session, c))
            return MeetingRefusals.VotedElsewhere;
        var isAlternate = c.Occupant != c.Seat || seat.Seat.HasOnlyAlternates();
        var alternateDisplaces = isAlternate && seat.Occupant != c.Occupant && context.Session.TakesPart(seat);
        if (alternateDisplaces && !seat.HasAlternateIn())
            return MeetingRefusals.HolderSits;
        if (alternateDisplaces && !context.KeepsRoll)
            return MeetingRefusals.AlternateSits;
        if (context.Session.IsKeptOut(seat, c.Occupant))
            return MeetingRefusals.RecusedMeanwhile;
        if (seat.IsPresent && seat.Occupant == c.Occupant && seat.IsRemote == c.IsRemote)
            return Decision<MeetingEvent>.Accept();
        var name = Byline.Of(occupant.Profile, context.Plan.Group);
        return ToBeCalledAgain(context, c.Seat, new MeetingEvent.CheckedIn(c.Seat, c.Occupant, name, c.IsRemote));
    }

    public static Decision<MeetingEvent> StepOut(MeetingContext context, MeetingCommand.StepOut c)
    {
        if (NotSeated(context, c.Seat) is { } refusal)
            return refusal;
        if (context.Roll.Find(c.Seat) is { IsPresent: false } away)
            return context.NotPresent(away);
        return new MeetingEvent.SteppedOut(c.Seat);
    }

    public static Decision<MeetingEvent> Return(MeetingContext context, MeetingCommand.Return c)
    {
        if (NotSeated(context, c.Seat) is { } refusal)
            return refusal;
        if (context.Roll.Find(c.Seat)!.Attendance != Attendance.SteppedOut)
            return MeetingRefusals.NotSteppedOut;
        return ToBeCalledAgain(context, c.Seat, new MeetingEvent.Returned(c.Seat));
    }

    public static Decision<MeetingEvent> Leave(MeetingContext context, MeetingCommand.Leave c)
    {
        if (NotSeated(context, c.Seat) is { } refusal)
            return refusal;
        if (c.WasMistaken && HasTakenPart(context.Session, context.Roll.Find(c.Seat)!))
            return MeetingRefusals.TookPart;
        if (c.WasMistaken && WasThereForUnnamedVote(context, c.Seat))
            return MeetingRefusals.WasCounted;
        return new MeetingEvent.Left(c.Seat) { WasMistaken = c.WasMistaken };
    }

    /// <summary>The seat must be theirs (or they keep the roll), and somebody checked in to it.</summary>
    public static Refusal? NotSeated(MeetingContext context, MemberId at)
    {
        var seat = context.Roll.Find(at);
        if (context.LacksForSeat(MeetingRights.Attend, seat) is { } refusal)
            return refusal;
        if (seat is null)
            return MeetingRefusals.NoSuchSeat;
        return seat.IsOccupied ? null : context.NotPresent(seat);
    }

    private static bool MaySit(MeetingContext context, MeetingSeat seat, MemberId occupant)
    {
        if (occupant == seat.Holder || seat.Seat.Alternates.Contains(occupant))
            return true;
        var isOfTheSameCity = context.Decision.GetFact<MemberFact>(occupant.Stream)?.Profile.Home is { } city
            && context.Decision.GetFact<MemberFact>(seat.Holder.Stream)?.Profile.Home == city;
        return isOfTheSameCity && context.Roll.Alternates.Contains(occupant);
    }

    private static bool CouldVoteTwice(Session session, MeetingCommand.CheckIn c) =>
        session.Vote is { } vote && !vote.Successors.ContainsKey(c.Seat) && Teller.SeatsIn(session, vote)
            .Any(seat => seat.Holder != c.Seat && vote.HasBallot(seat.Holder) && vote.CastBy(seat).Occupant == c.Occupant);

    private static bool HasTakenPart(Session session, MeetingSeat seat)
    {
        var hasVoted = session.Results.Select(done => done.Vote).Append(session.Vote).Any(vote => vote?.HasBallot(seat.Holder) == true);
        var hasMoved = session.Results.SelectMany(done => done.Motions).Concat(session.Business.Motions)
            .Any(motion => motion.Mover == seat.Holder || motion.Second == seat.Holder);
        var hasConsented = seat.Occupant is { } occupant && session.Results.Any(done => done.Consenting.Contains(occupant));
        return hasVoted || hasMoved || hasConsented;
    }

    /// <summary>Hands and voices name nobody, so only a correction, which counts again, can take such a check-in out.</summary>
    private static bool WasThereForUnnamedVote(MeetingContext context, MemberId seat) => context.Meeting.Journal.Steps
        .SkipWhile(step => (step.Event as MeetingEvent.CheckedIn)?.Seat != seat)
        .Any(step => step.Event is MeetingEvent.VoteClosed closed
            && context.Session.Votes.ResultOf(closed.Vote) is { Vote.Method: VoteMethod.HandCount or VoteMethod.Voice });

    /// <summary>Whoever comes back during a vote can be reached again, and counts for its quorum.</summary>
    private static Decision<MeetingEvent> ToBeCalledAgain(MeetingContext context, MemberId seat, MeetingEvent came) =>
        context.Session.Vote is { } vote && vote.Silent.TryGetValue(seat.Value, out var silence) && silence == Silence.Unreachable
            ? Decision<MeetingEvent>.Accept(new MeetingEvent.SilenceTakenBack(vote.Vote, seat), came)
            : came;
}
