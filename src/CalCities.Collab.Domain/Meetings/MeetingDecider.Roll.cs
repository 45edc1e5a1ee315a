using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>The roll, the chair, items and speakers. Presence is what the roll says, never what a connection says.</summary>
public sealed partial class MeetingDecider
{
    /// <summary>The seats of the group as they are filled now; alternates sit with the seat that they are named for, or (a city's) for their city's delegate.</summary>
    private static Decision<MeetingEvent> OpenRoll(MeetingPlan plan, MeetingCommand.OpenRoll c, Actor.Person by, Circumstances given)
    {
        if (MeetingRights.KeepRoll.Against(by.Standing.To(plan.Group)) is { } refusal)
            return refusal;
        if (c.Group != plan.Group)
            return MeetingRefusals.OfAnotherGroup;
        if (given.Fact<GroupFact>(plan.Group.Stream) is not { HasEnded: false } group)
            return MeetingRefusals.NoSuchGroup;
        var (seats, alternates) = GroupSeats.Of(group);
        return new MeetingEvent.RollOpened(seats, alternates, group.Vacancies, group.Rules, group.Power, Byline.Of(by.Standing, plan.Group)) { Group = plan.Group };
    }

    /// <summary>A roll that is opened anew takes over who has checked in, where they may still sit.</summary>
    private static Session SessionOf(MeetingEvent.RollOpened e, Session? before) => new(
        e.Rules, e.Power, e.Seats.ToImmutableSortedDictionary(seat => seat.Holder.Value, seat =>
            before?.Find(seat.Holder) is { Occupant: { } occupant } known && (occupant == seat.Holder || seat.Alternates.Contains(occupant)) ? known with { Seat = seat }
            : new MeetingSeat(seat, Attendance.Absent, false, null, null), StringComparer.Ordinal),
        e.Alternates, e.Vacancies, Phase.RollOpen, null, null, Stage.Report, Situation.Before, NoItems,
        before?.Recusals ?? ImmutableSortedDictionary.Create<string, ImmutableSortedDictionary<int, Recusal>>(StringComparer.Ordinal),
        [], 0, false, null, [], 0, null, null, null, 0, []);

    private static Decision<MeetingEvent> CheckIn(Meeting.Sitting m, MeetingCommand.CheckIn c, Actor.Person by, Circumstances given)
    {
        var seat = m.Session.Find(c.Seat);
        var kinds = ToChair(m, by) | (c.Occupant == by.Member ? ActorKinds.Oneself : ActorKinds.Nobody);
        return MeetingRights.Attend.Against(kinds) is { } refusal ? refusal
            : seat is null ? MeetingRefusals.NoSuchSeat
            : given.Fact<MemberFact>(c.Occupant.Stream) is not { } occupant || !MaySit(m.Session, seat, c.Occupant, given) ? MeetingRefusals.NotItsAlternate
            : m.Session.Of(c.Occupant) is { } other && other != seat ? MeetingRefusals.SeatedElsewhere
            : m.Session.Vote is { } vote && !vote.Successors.ContainsKey(c.Seat) && m.Session.Seats.Values.Concat(m.Session.Vacated.Values).Any(voted => voted != seat && vote.Ballots.ContainsKey(voted.Seat.Holder.Value) && vote.CastBy(voted).Occupant == c.Occupant) ? MeetingRefusals.VotedElsewhere
            : c.Occupant != c.Seat && seat.Occupant != c.Occupant && m.Session.TakesPart(seat) && (seat.Occupant == c.Seat || !MeetingRights.KeepRoll.Allows(kinds))
                ? seat.Occupant == c.Seat ? MeetingRefusals.HolderSits : MeetingRefusals.AlternateSits
            : m.Session.IsKeptOut(seat, c.Occupant) ? MeetingRefusals.RecusedMeanwhile
            : seat.Attendance == Attendance.Present && seat.Occupant == c.Occupant && seat.IsRemote == c.IsRemote ? Decision<MeetingEvent>.Accept()
            : new MeetingEvent.CheckedIn(c.Seat, c.Occupant, Byline.Of(occupant.Standing, m.Plan.Group), c.IsRemote);
    }

    private static bool MaySit(Session session, MeetingSeat seat, MemberId occupant, Circumstances given) =>
        occupant == seat.Seat.Holder || seat.Seat.Alternates.Contains(occupant)
        || (session.Alternates.Contains(occupant) && given.Fact<MemberFact>(occupant.Stream)?.Standing.Home is { } city
            && given.Fact<MemberFact>(seat.Seat.Holder.Stream)?.Standing.Home == city);

    /// <summary>Steps out, returns or leaves: for oneself, or as chair and clerk see it.</summary>
    private static Decision<MeetingEvent> Move(Meeting.Sitting m, MemberId at, Actor.Person by, Func<MeetingSeat, bool> mayMove, MeetingEvent moved)
    {
        var seat = m.Session.Find(at);
        return MeetingRights.Attend.Against(MeetingRights.To(by, m.Plan.Group, seat, m.Session)) is { } refusal ? refusal
            : seat is null ? MeetingRefusals.NoSuchSeat
            : !mayMove(seat) ? MeetingRefusals.NotPresent
            : moved;
    }

    private static Decision<MeetingEvent> Leave(Meeting.Sitting m, MeetingCommand.Leave c, Actor.Person by)
    {
        var left = Move(m, c.Seat, by, seat => seat.Attendance is Attendance.Present or Attendance.SteppedOut, new MeetingEvent.Left(c.Seat) { WasMistaken = c.WasMistaken });
        return left.Refusal is null && c.WasMistaken && HasTakenPart(m.Session, m.Session.Find(c.Seat)!) ? MeetingRefusals.TookPart : left;
    }

    /// <summary>A ballot, a motion or a second is that seat's, or a result by consent names who sits there.</summary>
    private static bool HasTakenPart(Session session, MeetingSeat seat)
    {
        var (at, name) = (seat.Seat.Holder, seat.Called!);
        return session.Results.Select(done => done.Vote).Append(session.Vote).Any(vote => vote?.Ballots.ContainsKey(at.Value) == true)
            || session.Results.SelectMany(done => done.Motions).Concat(session.Motions).Any(motion => motion.Mover == at || motion.Second == at)
            || session.Results.Any(done => done.Why?.Portions.Any(portion => portion.Vote == SeatVote.Yes && portion.Names.Contains(name, StringComparer.Ordinal)) == true);
    }

    private static Decision<MeetingEvent> Recuse(Meeting.Sitting m, MeetingCommand.Recuse c, Actor.Person by)
    {
        var seat = m.Session.Find(c.Seat);
        return MeetingRights.Attend.Against(MeetingRights.To(by, m.Plan.Group, seat, m.Session)) is { } refusal ? refusal
            : seat is null ? MeetingRefusals.NoSuchSeat
            : seat.Attendance is not (Attendance.Present or Attendance.SteppedOut) ? MeetingRefusals.NotPresent
            : m.Plan.Find(c.Item) is null ? MeetingRefusals.NoSuchItem
            : m.Session.Finished.Contains(c.Item) ? MeetingRefusals.ItemDone
            : m.Session.IsRecused(c.Seat, c.Item) ? Decision<MeetingEvent>.Accept()
            : Reason(c.Interest) is not { } interest ? MeetingRefusals.BadReason
            : new MeetingEvent.Recused(c.Seat, c.Item, interest, !m.Session.AsksRecusals && IsUp(m, c.Item));
    }

    /// <summary>It was a mistake, or the interest proved none. Ballots that the recusal has marked count as they were cast.</summary>
    private static Decision<MeetingEvent> TakeBackRecusal(Meeting.Sitting m, MeetingCommand.TakeBackRecusal c, Actor.Person by) =>
        MeetingRights.Attend.Against(ToChair(m, by) | (c.Member == by.Member ? ActorKinds.Oneself : ActorKinds.Nobody)) is { } refusal ? refusal
        : m.Session.RecusalOf(c.Member, c.Item) is not { } recusal ? Decision<MeetingEvent>.Accept()
        : m.Session.Stands(recusal, c.Item) ? MeetingRefusals.RecusalStands
        : new MeetingEvent.RecusalTakenBack(c.Member, c.Item);

    /// <summary>By itself, or with the consent calendar.</summary>
    private static bool IsUp(Meeting.Sitting m, int item) =>
        m.Session.Item == item || (m.Session.Floor.Item is { Kind: ItemKind.Consent } && m.Plan.OnCalendar(m.Session).Any(known => known.Item == item));

    private static ActorKinds ToChair(Meeting.Sitting m, Actor.Person by) => MeetingRights.ToChair(by.Member, by.Standing, m.Plan.Group, m.Session);

    private static Decision<MeetingEvent> TakeTheChair(Meeting.Sitting m, Actor.Person by) =>
        MeetingRights.Preside.Against(ToChair(m, by)) is { } refusal ? refusal
        : IsAway(m.Session, by) ? MeetingRefusals.NotPresent
        : m.Session.Presiding == by.Member ? Decision<MeetingEvent>.Accept()
        : new MeetingEvent.ChairTaken(Line(m, by));

    /// <summary>So that a committee whose chair and vice chair are both away, or recused, can go on (RONR 12th ed., 47:11).</summary>
    private static Decision<MeetingEvent> NameProTem(Meeting.Sitting m, MeetingCommand.NameProTem c, Actor.Person by) =>
        MeetingRights.NameProTem.Against(by.Standing.To(m.Plan.Group)) is { } refusal ? refusal
        : m.Session.IsLed ? MeetingRefusals.ChairIsHere
        : m.Session.Find(c.Seat) is not { } seat ? MeetingRefusals.NoSuchSeat
        : seat is not { Attendance: Attendance.Present, Occupant: { } named } ? MeetingRefusals.NotPresent
        : m.Session.IsOut(c.Seat) ? MeetingRefusals.SeatRecused
        : m.Session.ProTem == named ? Decision<MeetingEvent>.Accept()
        : new MeetingEvent.ProTemNamed(c.Seat, named, Line(m, by));

    /// <summary>Whoever of chair and vice chair does it first presides.</summary>
    private static Decision<MeetingEvent> CallToOrder(Meeting.Sitting m, Actor.Person by) =>
        MeetingRights.Preside.Against(ToChair(m, by)) is { } refusal ? refusal
        : IsAway(m.Session, by) ? MeetingRefusals.NotPresent
        : Parliamentarian.Against(m.Session with { Presiding = by.Member }, by.Member, m.Session.Of(by.Member), Voting.Move.Of(Act.CallToOrder)) is { } reason ? reason.Refusal
        : new MeetingEvent.CalledToOrder(Line(m, by));

    /// <summary>Why this person does not preside now, or may not do this, if so.</summary>
    private static Refusal? Preside(Meeting.Sitting m, Actor.Person by, Move? move = null) =>
        MeetingRights.Preside.Against(ToChair(m, by)) is { } refusal ? refusal
        : m.Session.Presiding is not null && m.Session.Presiding != by.Member ? MeetingRefusals.AnotherPresides
        : m.Session.Presiding is not null && IsAway(m.Session, by) ? MeetingRefusals.NotPresent
        : move is null ? null
        : Parliamentarian.Against(m.Session, by.Member, m.Session.Of(by.Member), move)?.Refusal;

    /// <summary>Holds a seat here and is not in one. Who leads a body without a seat in it (the league's president the General Assembly) presides without a vote.</summary>
    private static bool IsAway(Session session, Actor.Person by) =>
        session.Of(by.Member) is { } seat ? seat.Attendance != Attendance.Present : session.Find(by.Member) is not null;

    /// <summary>The item before it is finished with, if nothing of it is on the floor.</summary>
    private static Decision<MeetingEvent> CallItem(Meeting.Sitting m, MeetingCommand.CallItem c, Actor.Person by)
    {
        if (Preside(m, by) is { } refusal)
            return refusal;
        if (m.Plan.Find(c.Item) is null)
            return MeetingRefusals.NoSuchItem;
        if (m.Session.Item == c.Item)
            return Decision<MeetingEvent>.Accept();
        if (m.Session.Item is not null && Preside(m, by, Voting.Move.Of(Act.FinishItem)) is { } notFinished)
            return notFinished;
        var finishes = m.Session.Item is { } open ? new MeetingEvent.ItemFinished(open) : null;
        var before = finishes is null ? m : m with { Session = m.Session with { Item = null, Floor = Course.After(Parliamentarian.RulesOf(m.Session), m.Session.Floor, Voting.Move.Of(Act.FinishItem)) } };
        return Preside(before, by, Voting.Move.Of(Act.CallItem)) is { } notNow ? notNow
            : IsDeclined(m.Session, c.Item) && !before.Session.Floor.RulesSuspended ? MeetingRefusals.NotConsidered
            : Decision<MeetingEvent>.Accept([.. new MeetingEvent?[] { finishes }.OfType<MeetingEvent>(), new MeetingEvent.ItemCalled(c.Item)]);
    }

    /// <summary>The body's last word on it was not to take it up.</summary>
    private static bool IsDeclined(Session session, int item) =>
        session.Results.LastOrDefault(done => done.Voided is null && done.Motion.IsOn(item)) is { Motion.Kind: MotionKind.ObjectToConsideration, Why.Outcome: VoteOutcome.Adopted };

    private static Decision<MeetingEvent> FinishItem(Meeting.Sitting m, MeetingCommand.FinishItem c, Actor.Person by) =>
        Preside(m, by, Voting.Move.Of(Act.FinishItem)) is { } refusal ? refusal
        : c.Item is { } named && named != m.Session.Item ? MeetingRefusals.AnotherItemIsUp
        : new MeetingEvent.ItemFinished(m.Session.Item!.Value);

    private static Decision<MeetingEvent> OpenStage(Meeting.Sitting m, MeetingCommand.OpenStage c, Actor.Person by) =>
        Preside(m, by, Voting.Move.Of(Act.OpenStage)) is { } refusal ? refusal
        : !Enum.IsDefined(c.Stage) ? MeetingRefusals.NotNow
        : m.Session.Stage == c.Stage && !m.Session.AsksRecusals ? Decision<MeetingEvent>.Accept()
        : new MeetingEvent.StageOpened(c.Stage);

    private static Decision<MeetingEvent> PullItem(Meeting.Sitting m, MeetingCommand.PullItem c, Actor.Person by) =>
        TakesPart(m, c.Seat, by, MeetingRights.TakePart, null) is { } refusal ? refusal
        : m.Plan.Find(c.Item) is not { } item ? MeetingRefusals.NoSuchItem
        : item.Text.Kind != ItemKind.Consent || m.Session.Finished.Contains(c.Item) ? MeetingRefusals.NotConsent
        : m.Plan.Pulled.Contains(c.Item) ? Decision<MeetingEvent>.Accept()
        // Whether the calendar is taken up again is decided first.
        : m.Session.Motions.Any(motion => motion.Kind == MotionKind.Reconsider) && Parliamentarian.LastDecision(m.Session)?.Motion.Covers.Contains(c.Item) == true ? MeetingRefusals.NotConsent
        : m.Session.Motions.FirstOrDefault(motion => motion.Covers.Contains(c.Item)) is not { } calendar ? new MeetingEvent.ItemPulled(c.Item, c.Seat)
        : m.Session.Vote is not null || (calendar.Covers.Length == 1 && calendar != m.Session.Top) ? MeetingRefusals.NotConsent
        : calendar.Covers.Length > 1 ? new MeetingEvent.ItemPulled(c.Item, c.Seat)
        : m.Session.Presiding == by.Member && Parliamentarian.HidesBallots(m.Session, calendar) ? MeetingRefusals.LastOfHiddenVote
        // With its last item the motion has nothing left to adopt.
        : Decision<MeetingEvent>.Accept([new MeetingEvent.ItemPulled(c.Item, c.Seat), new MeetingEvent.MotionWithdrawn(calendar.Motion)]);

    private static Meeting.Sitting Pulled(Meeting.Sitting m, int item)
    {
        var plan = m.Plan with { Pulled = m.Plan.Pulled.Add(item) };
        var session = m.Session with { Motions = [.. m.Session.Motions.Select(motion => motion with { Covers = motion.Covers.Remove(item) })] };
        // When nothing is left on the calendar, the item by which it was called is up by itself, unless it was adopted with the rest.
        return new(plan, session is { Item: { } called, Floor.Item.Kind: ItemKind.Consent } && !session.Finished.Contains(called) && !plan.OnCalendar(session).Any()
            // It stays so when the last vote, on something else, is made void.
            ? session with { Floor = ByItself(session.Floor) with { BeforeVote = session.Floor.BeforeVote is { } before ? ByItself(before) : null } }
            : session);

        static Situation ByItself(Situation floor) => floor with { Item = floor.Item is { } up ? up with { Kind = ItemKind.Action } : null };
    }

    private static Decision<MeetingEvent> Except(Meeting.Sitting m, MeetingCommand.Except c, Actor.Person by)
    {
        var known = m.Session.Exceptions.GetValueOrDefault(c.Item)?.GetValueOrDefault(c.Seat.Value, Choice.Yes) ?? Choice.Yes;
        return TakesPart(m, c.Seat, by, MeetingRights.TakePart, null) is { } refusal ? refusal
            : m.Plan.Find(c.Item) is not { } item ? MeetingRefusals.NoSuchItem
            : item.Text.Kind != ItemKind.Consent || m.Plan.Pulled.Contains(c.Item) || m.Session.Finished.Contains(c.Item) || !Enum.IsDefined(c.Choice) ? MeetingRefusals.NotExcepted
            : m.Session.IsRecused(c.Seat, c.Item) ? MeetingRefusals.SeatRecused
            : known == c.Choice ? Decision<MeetingEvent>.Accept()
            : c.Choice != Choice.Yes && OnlyBreaksTies(m.Session, m.Session.Find(c.Seat)!) ? MeetingRefusals.OnlyToBreakATie
            : m.Session.Vote is { Method: VoteMethod.HandCount } ? MeetingRefusals.NamesNeeded
            : m.Session.Vote is not null && m.Session.Rules.Tally != TallyPolicy.Live ? MeetingRefusals.HiddenVote
            : new MeetingEvent.Excepted(c.Item, c.Seat, c.Choice);
    }

    /// <summary>Why this person may not act for this seat now, if so: it must be theirs (or they enter it), present, not recused, and the move in order.</summary>
    private static Refusal? TakesPart(Meeting.Sitting m, MemberId at, Actor.Person by, Right right, Move? move)
    {
        var seat = m.Session.Find(at);
        var kinds = MeetingRights.To(by, m.Plan.Group, seat, m.Session);
        return right.Against(kinds) is { } refusal ? kinds.HasFlag(ActorKinds.Recused) && (kinds & MeetingRights.Sits) != ActorKinds.Nobody ? MeetingRefusals.SeatRecused : refusal
            : seat is null ? MeetingRefusals.NoSuchSeat
            : m.Session.IsOut(at) ? MeetingRefusals.SeatRecused
            : seat.Attendance != Attendance.Present ? MeetingRefusals.NotPresent
            : move is null ? null
            : Parliamentarian.Against(m.Session, by.Member, seat, move)?.Refusal;
    }

    private static Decision<MeetingEvent> AskToSpeak(Meeting.Sitting m, MeetingCommand.AskToSpeak c, Actor.Person by)
    {
        // A point of order is heard at any time.
        if (TakesPart(m, c.Seat, by, MeetingRights.TakePart, c.Side == Side.PointOfOrder ? null : Voting.Move.Of(Act.AskToSpeak)) is { } refusal)
            return refusal;
        return m.Session.Speakers.Any(speaker => speaker.Seat == c.Seat) ? MeetingRefusals.OnTheListAlready
            : m.Session.Speakers.Length >= MaxSpeakers ? MeetingRefusals.ListFull
            : new MeetingEvent.AskedToSpeak(m.Session.LastSpeaker + 1, c.Seat, m.Session.Find(c.Seat)!.Called!, "", c.Side);
    }

    private static Decision<MeetingEvent> AddSpeaker(Meeting.Sitting m, MeetingCommand.AddSpeaker c, Actor.Person by)
    {
        var (name, affiliation) = (PlainText.Line(c.Name), PlainText.Line(c.Affiliation));
        return MeetingRights.KeepRoll.Against(ToChair(m, by)) is { } refusal ? refusal
            : IsBlank(name, MaxNameLength) || affiliation.Length > MaxNameLength ? MeetingRefusals.BadName
            : c.Seconds is < MinSpeechSeconds or > MaxSpeechSeconds ? MeetingRefusals.BadSeconds
            : m.Session.Speakers.Length >= MaxSpeakers ? MeetingRefusals.ListFull
            : new MeetingEvent.AskedToSpeak(m.Session.LastSpeaker + 1, null, name, affiliation, Side.Comment) { Seconds = c.Seconds };
    }

    private static Decision<MeetingEvent> SkipSpeaker(Meeting.Sitting m, MeetingCommand.SkipSpeaker c, Actor.Person by) =>
        Preside(m, by) is { } refusal ? refusal
        : m.Session.Speakers.FirstOrDefault(known => known.Speaker == c.Speaker) is not { } speaker ? MeetingRefusals.NoSuchSpeaker
        : Waiting(m.Session.Speakers.Remove(speaker), speaker).SequenceEqual(m.Session.Speakers) ? Decision<MeetingEvent>.Accept()
        : new MeetingEvent.SpeakerSkipped(c.Speaker);

    private static Decision<MeetingEvent> TakeOffList(Meeting.Sitting m, MeetingCommand.TakeOffList c, Actor.Person by)
    {
        var speaker = m.Session.Speakers.FirstOrDefault(known => known.Speaker == c.Speaker);
        return MeetingRights.TakeBack.Against(MeetingRights.To(by, m.Plan.Group, speaker?.Seat is { } at ? m.Session.Find(at) : null, m.Session)) is { } refusal ? refusal
            : speaker is null ? MeetingRefusals.NoSuchSpeaker
            : new MeetingEvent.TakenOffList(c.Speaker);
    }

    private static Decision<MeetingEvent> Recognise(Meeting.Sitting m, MeetingCommand.Recognise c, Actor.Person by, Circumstances given) =>
        Preside(m, by) is { } notPresiding ? notPresiding
        : m.Session.Speakers.FirstOrDefault(known => known.Speaker == c.Speaker) is not { } speaker ? MeetingRefusals.NoSuchSpeaker
        : Parliamentarian.Against(m.Session, by.Member, speaker) is { } reason ? reason.Refusal
        : c.Seconds is < MinSpeechSeconds or > MaxSpeechSeconds ? MeetingRefusals.BadSeconds
        : Decision<MeetingEvent>.Accept([.. new[] { Ended(m, given) }.OfType<MeetingEvent>(), new MeetingEvent.Recognised(c.Speaker, c.Seconds)]);

    /// <summary>The end of the speech under way, if one is.</summary>
    private static MeetingEvent.SpeechEnded? Ended(Meeting.Sitting m, Circumstances given) =>
        m.Session.Speech is not { } speech ? null
        : new MeetingEvent.SpeechEnded(speech.Speaker.Speaker, SecondsOf(speech, given.Time));

    private static int SecondsOf(Speech speech, DateTimeOffset until) => (int)Math.Clamp((until - speech.Since).Ticks / TimeSpan.TicksPerSecond, 0, MaxSpeechSeconds);

    /// <summary>The speech that ends with a vote, a recess, the item or the meeting counts as long as it lasted.</summary>
    private static Session Spoke(Session session, DateTimeOffset until) => session.Speech is { } speech ? Spoke(session, SecondsOf(speech, until)) : session;

    private static Session Spoke(Session session, int seconds)
    {
        if (session.Speech?.Speaker is not { } speaker)
            return session;
        var known = session.Spoken.FirstOrDefault(spoken => (spoken.Seat, spoken.Name, spoken.Affiliation) == (speaker.Seat, speaker.Name, speaker.Affiliation));
        return session with
        {
            Spoken = known is null && session.Spoken.Length >= MaxSpoken ? session.Spoken
                : known is null ? session.Spoken.Add(new SpeakingTime(speaker.Seat, speaker.Name, speaker.Affiliation, 1, seconds))
                : session.Spoken.Replace(known, known with { Speeches = known.Speeches + 1, Seconds = known.Seconds + seconds }),
        };
    }

    private static Session Fold(Session session, Recorded<MeetingEvent> recorded) =>
        recorded.Event switch
        {
            MeetingEvent.CheckedIn e => With(Handed(session, e), e.Seat, seat => seat with { Attendance = Attendance.Present, Occupant = e.Occupant, Name = e.Name, IsRemote = e.IsRemote }),
            MeetingEvent.RollRevised e => RollRevised(session, e),
            MeetingEvent.SteppedOut e => Gone(session, e.Seat, Attendance.SteppedOut),
            MeetingEvent.Returned e => With(session, e.Seat, seat => seat with { Attendance = Attendance.Present }),
            // Before the call to order nobody has attended yet: who checked in by mistake did not.
            MeetingEvent.Left e when e.WasMistaken || session.Phase == Phase.RollOpen => With(Gone(session, e.Seat, Attendance.Absent), e.Seat, seat => new MeetingSeat(seat.Seat, Attendance.Absent, false, null, null)),
            MeetingEvent.Left e => Gone(session, e.Seat, Attendance.Left),
            MeetingEvent.Recused e when e.Item == session.Item && session.Speech?.Speaker.Seat == e.Seat => Recused(Spoke(session, recorded.Time) with { Speech = null }, e, session.Find(e.Seat)!),
            MeetingEvent.Recused e => Recused(session, e, session.Find(e.Seat)!),
            MeetingEvent.RecusalTakenBack e => session with
            {
                Recusals = session.Recusals.SetItem(e.Member.Value, session.Recusals[e.Member.Value].Remove(e.Item)),
                Late = session.Late.RemoveAll(late => late.Member == e.Member && late.Item == e.Item),
                // Their hand was not among those counted.
                Vote = CountedAnew(session, e.Item),
            },
            MeetingEvent.Excepted e => session with { Exceptions = session.Exceptions.SetItem(e.Item, session.Exceptions.GetValueOrDefault(e.Item, NoExceptions).SetItem(e.Seat.Value, e.Choice)) },
            MeetingEvent.Resolved => session,
            MeetingEvent.CalledToOrder => Presides(After(session, Voting.Move.Of(Act.CallToOrder)), recorded.Actor.Member) with { Phase = Phase.InSession },
            MeetingEvent.CallToOrderUndone => session with { Phase = Phase.RollOpen, Presiding = null, Floor = Situation.Before, Speakers = [] },
            MeetingEvent.ChairTaken => Presides(session, recorded.Actor.Member),
            // Before the call to order nobody presides yet.
            MeetingEvent.ProTemNamed e => session with { ProTem = e.Member, Presiding = session.Phase == Phase.RollOpen ? null : e.Member },
            MeetingEvent.Recessed => After(Spoke(session, recorded.Time), Voting.Move.Of(Act.Recess)) with { Phase = Phase.InRecess, Speech = null },
            MeetingEvent.Resumed => After(session, Voting.Move.Of(Act.Resume)) with { Phase = Phase.InSession },
            MeetingEvent.StageOpened e => session with
            {
                Stage = e.Stage,
                AsksRecusals = false,
                Floor = e.Stage == Stage.PublicComment && session.Floor.Item is { } item ? session.Floor with { Item = item with { CommentHeard = true } } : session.Floor,
            },
            // A vote that put the item off has taken it from the floor already, and can still be made void.
            MeetingEvent.ItemFinished e => (Spoke(session, recorded.Time) is var spoke && session.Floor.Item is null ? spoke : After(spoke, Voting.Move.Of(Act.FinishItem))) with
            {
                Item = null,
                Speakers = [],
                Speech = null,
                Ruling = null,
                AsksRecusals = false,
                Late = [],
                Nominees = [],
                Before = session.Floor.Item is { } left ? session.Before.SetItem(e.Item, left) : session.Before,
                Motions = [],
                Finished = session.Finished.Add(e.Item),
                WithoutQuorum = session.LacksOnlyRecused && !IsDecided(session, e.Item) ? session.WithoutQuorum.Add(e.Item) : session.WithoutQuorum.Remove(e.Item),
            },

            MeetingEvent.AskedToSpeak e => (e.Seat is null || e.Side == Side.PointOfOrder ? session : After(session, Voting.Move.Of(Act.AskToSpeak))) with
            {
                LastSpeaker = e.Speaker,
                Speakers = Waiting(session.Speakers, new ListedSpeaker(e.Speaker, e.Seat, e.Name, e.Affiliation, e.Side, e.Seconds) { Entered = e.Seat is { } seat ? session.EntryOf(seat, recorded.Actor) : EnteredBy.Themselves }),
            },
            MeetingEvent.SpeakerSkipped e => session with { Speakers = Waiting([.. session.Speakers.Where(speaker => speaker.Speaker != e.Speaker)], session.Speakers.First(speaker => speaker.Speaker == e.Speaker)) },
            MeetingEvent.SpeechesLimited e => session with { SpeechSeconds = e.Seconds },
            MeetingEvent.TakenOffList e => Queued(session, speaker => speaker.Speaker != e.Speaker),
            MeetingEvent.Recognised e => Speaks(session, new Speech(session.Speakers.First(speaker => speaker.Speaker == e.Speaker), recorded.Time, e.Seconds)),
            // In older logs a speech ran on through a vote.
            MeetingEvent.TimeExtended e => session with { Speech = session.Speech is { } speech ? speech with { Seconds = speech.Seconds + e.Seconds } : null },
            MeetingEvent.SpeechEnded e => Spoke(session, e.SpokeSeconds) with { Speech = null },
            MeetingEvent.ListClosed => session with { IsListClosed = true },
            MeetingEvent.ListOpened => session with { IsListClosed = false },

            _ => FoldFloor(session, recorded),
        };

    /// <summary>A point of order is no other business: the last vote can still be made void, a ruling appealed from, and an interest named in time.</summary>
    private static Session Speaks(Session session, Speech speech) =>
        Queued(speech.Speaker.Side == Side.PointOfOrder ? session : After(session, Voting.Move.Of(Act.Recognise)) with { AsksRecusals = false }, speaker => speaker != speech.Speaker) with { Speech = speech };

    private static Session Recused(Session session, MeetingEvent.Recused e, MeetingSeat seat)
    {
        var (member, name) = (seat.Occupant!.Value, seat.Called!);
        return Queued(session, speaker => e.Item != session.Item || speaker.Seat != e.Seat) with
        {
            Recusals = session.Recusals.SetItem(member.Value, session.Recusals.GetValueOrDefault(member.Value, NoRecusals).SetItem(e.Item, new Recusal(name, session.Results.Length))),
            Late = e.IsLate ? session.Late.Add(new LateRecusal(member, name, e.Item, e.Interest)) : session.Late,
            // Nobody knows whose hands were counted: they are counted anew without this one.
            Vote = CountedAnew(session, e.Item),
        };
    }

    /// <summary>The open vote without the hands that were counted, if it is on this item.</summary>
    private static BallotBox? CountedAnew(Session session, int item) =>
        session.Vote is { Hands: not null } counted && session.Top!.IsOn(item) ? counted with { Hands = null } : session.Vote;

    /// <summary>
    /// Another sits down in a seat while a vote is open. They have not been called yet; the seat's ballot stands, but not that of someone with an interest in the item, or in one of
    /// the consent calendar: then the seat has yet to vote.
    /// </summary>
    private static Session Handed(Session session, MeetingEvent.CheckedIn e)
    {
        if (session is not { Vote: { } vote } || session.Find(e.Seat) is not { Occupant: { } before } seat || before == e.Occupant)
            return session;
        var (key, cast) = (e.Seat.Value, vote.CastBy(seat));
        var stands = vote.Ballots.ContainsKey(key) && !session.IsOut(cast) && !session.Top!.Covers.Any(item => session.IsRecused(cast, item));
        return session with
        {
            Vote = vote with
            {
                Ballots = stands ? vote.Ballots : vote.Ballots.Remove(key),
                Former = stands ? vote.Former.SetItem(key, cast) : vote.Former.Remove(key),
                Own = vote.Own.Remove(key),
                Silent = vote.Silent.Remove(key),
                Unanswered = vote.Unanswered.Remove(e.Seat),
            },
        };
    }

    /// <summary>With chair or vice chair in the chair, whom the body named meanwhile is a member like the others.</summary>
    private static Session Presides(Session session, MemberId? member) => session with { Presiding = member, ProTem = session.ProTem == member ? member : null };

    /// <summary>An item that is called comes before the body as the agenda has it.</summary>
    private static Session Called(MeetingPlan plan, Session session, int number)
    {
        var item = plan.Find(number)!;
        var kind = plan.Pulled.Contains(number) ? ItemKind.Action : item.Text.Kind;
        var left = session.Before.GetValueOrDefault(number) ?? new PendingItem(kind, Posted: false, Found: false, Debated: false, CommentHeard: false);
        return session with
        {
            Item = number,
            Stage = Stage.Report,
            Speakers = [.. session.Speakers.Where(speaker => speaker.Seat is not { } seat || !session.IsRecused(seat, number))],
            Speech = null,
            IsListClosed = false,
            Ruling = null,
            AsksRecusals = true,
            Late = [],
            // What its calendar decided stays so until it is reconsidered.
            Finished = session.Results.Any(done => done is { Stands: true, Why.Outcome: VoteOutcome.Adopted } && DoneWith(done.Motion, done.Apart).Contains(number)) ? session.Finished : session.Finished.Remove(number),
            Floor = Course.Called(session.Floor, left with { Kind = kind, Posted = plan.Posted.Contains(number) }),
        };
    }

    /// <summary>The list with one more: a point of order goes before all that is none, everyone else to the end.</summary>
    private static ImmutableArray<ListedSpeaker> Waiting(ImmutableArray<ListedSpeaker> speakers, ListedSpeaker next) =>
        speakers.Insert(next.Side == Side.PointOfOrder ? speakers.Count(speaker => speaker.Side == Side.PointOfOrder) : speakers.Length, next);

    private static Session Queued(Session session, Func<ListedSpeaker, bool> stays) => session with { Speakers = [.. session.Speakers.Where(stays)] };

    private static Session With(Session session, MemberId seat, Func<MeetingSeat, MeetingSeat> change) =>
        session with { Seats = session.Seats.SetItem(seat.Value, change(session.Seats[seat.Value])) };

    /// <summary>Who goes is off the list; a ballot that they cast stands.</summary>
    private static Session Gone(Session session, MemberId at, Attendance attendance) =>
        Queued(With(session, at, seat => seat with { Attendance = attendance }), speaker => speaker.Seat != at);

    private static Decision<MeetingEvent> CloseRoll(Meeting.Sitting m, Actor.Person by)
    {
        if (MeetingRights.KeepRoll.Against(ToChair(m, by)) is { } refusal)
            return refusal;
        return m.HasDoneBusiness ? MeetingRefusals.BusinessDone : new MeetingEvent.RollClosed(m.Plan.Group, Line(m, by));
    }

    private static Decision<MeetingEvent> UndoCallToOrder(Meeting.Sitting m, Actor.Person by)
    {
        if (Preside(m, by) is { } refusal)
            return refusal;
        if (m.HasDoneBusiness)
            return MeetingRefusals.BusinessDone;
        return m.Session.Phase == Phase.RollOpen ? Decision<MeetingEvent>.Accept() : new MeetingEvent.CallToOrderUndone(Line(m, by));
    }

    private static Decision<MeetingEvent> ReviseRoll(Meeting state, Circumstances given)
    {
        if (state is not Meeting.Sitting { Session: var roll } m || given.Fact<GroupFact>(m.Plan.Group.Stream) is not { } body)
            return Decision<MeetingEvent>.Accept();
        var roster = GroupSeats.Of(body);
        var vacated = roll.Seats.Values.Select(seat => seat.Seat.Holder).Except(roster.Seats.Select(seat => seat.Holder));
        var emptied = from seat in roster.Seats
                      where roll.Find(seat.Holder) is { Attendance: Attendance.Present or Attendance.SteppedOut, Occupant: { } sits } && !roster.Names(sits, seat)
                      select seat.Holder;
        var revised = new MeetingEvent.RollRevised(
            [.. vacated], [.. roster.Seats.Where(seat => !seat.ReadsAs(roll.Find(seat.Holder)?.Seat))], [.. emptied], roster.Alternates, body.Vacancies);
        var isSame = revised is { Vacated: [], Seats: [] } && body.Vacancies == roll.Vacancies && roster.Alternates.SequenceEqual(roll.Alternates);
        return isSame ? Decision<MeetingEvent>.Accept() : revised;
    }

    private static Session RollRevised(Session session, MeetingEvent.RollRevised e)
    {
        var next = e.Vacated.Concat(e.Emptied).Where(seat => session.Find(seat)!.Occupant is not null).Aggregate(session, (now, seat) => Gone(now, seat, Attendance.Left));
        foreach (var seat in e.Vacated)
            next = next with { Seats = next.Seats.Remove(seat.Value), Vacated = next.Vacated.SetItem(seat.Value, next.Seats[seat.Value]) };
        foreach (var seat in e.Seats)
        {
            var known = next.FindEver(seat.Holder) ?? new MeetingSeat(seat, Attendance.Absent, false, null, null);
            next = next with { Seats = next.Seats.SetItem(seat.Holder.Value, known with { Seat = seat }), Vacated = next.Vacated.Remove(seat.Holder.Value) };
        }

        if (next.Vote is { } vote)
        {
            var successors = vote.Successors.RemoveRange(e.Vacated);
            foreach (var seat in e.Seats.Where(seat => session.Find(seat.Holder) is null && !vote.Ballots.ContainsKey(seat.Holder.Value)))
            {
                if (next.VacatedSince(vote).FirstOrDefault(gone => gone.Seat.By == seat.By && !successors.ContainsValue(gone.Seat.Holder)) is { } before)
                    successors = successors.Add(seat.Holder, before.Seat.Holder);
            }

            next = next with { Vote = vote with { Successors = successors } };
        }

        return next with { Alternates = e.Alternates, Vacancies = e.Vacancies };
    }
}
