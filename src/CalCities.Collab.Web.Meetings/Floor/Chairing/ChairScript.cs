using CalCities.Collab.Meetings.Floor.Actions;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>
/// The chair's way through a meeting. It only chooses among what the rules allow, and keeps no state: a reload shows the same step.
/// </summary>
internal static class ChairScript
{
    /// <summary>Null for anyone who neither runs this meeting nor enters a vote from paper.</summary>
    public static NextStep? For(Room room)
    {
        if (!room.Role.HasScript)
            return room.RollCallToEnter is null ? null : new("", null) { Note = "Enter each member’s vote from the sheet." };
        if (room.Session is not { } session)
            return BeforeTheRoll(room);
        if (!room.IsSitting)
            return new("", null) { Note = "The meeting is adjourned, and the draft minutes are ready." };
        if (session.IsChairVacant)
            return WithVacantChair(room);
        if ((room.Role.IsClerkOrSecretary && !room.Role.CanPreside ? WithoutOfficer(room, session) : CheckIn(room, session)) is { } first)
            return first;
        return session.Phase switch
        {
            Phase.RollOpen => CallToOrder(room, session),
            Phase.InRecess when session.Business.ClosedSessionOn is not null =>
                new NextStep("", SessionActions.Resume(room)) { Note = "The body is in closed session." },
            Phase.InRecess => new NextStep("The meeting will come back to order.", SessionActions.Resume(room).IfInOrder)
            {
                Note = "The meeting is in recess.",
            },
            _ => InSession(room, session),
        };
    }

    /// <summary>The clerk's step while nobody is there to preside; null once somebody is.</summary>
    private static NextStep? WithoutOfficer(Room room, Session session)
    {
        var (roll, hasBegun) = (session.Roll, session.Phase != Phase.RollOpen);
        if (hasBegun ? !roll.IsAway(room.Officer) : room.CouldPreside.Any())
            return null;
        var expected = hasBegun ? room.Officer : room.Officers.FirstOrDefault();
        var step = new NextStep("", null) { Note = "Nobody is here to preside. Check in the chair, or name a member." };
        if (roll.SeatOf(expected) is { } away)
            step = step with { Next = new($"{room.NameOf(away)} is back", new MeetingCommand.Return(away.Holder)) };
        else if (roll.Find(expected) is { IsOccupied: false } seat)
            step = step with { Next = new($"{room.NameOf(seat)} is in the room", new MeetingCommand.CheckIn(expected, expected, false)) };
        if (step.Next?.Command is MeetingCommand.CheckIn inTheRoom)
            step = step.Or(new MeetingAction($"{room.NameOf(expected)} is remote", inTheRoom with { IsRemote = true }));
        if (hasBegun)
            step = step.Or(SessionActions.Handovers(room)) with { Note = "The presiding officer is away. Enter who presides now." };
        return step.Or(SessionActions.NameProTem(room));
    }

    private static NextStep WithVacantChair(Room room) => new NextStep("", null) { Note = ChairRefusals.OfficeLost.Sentence }
        .Or(SessionActions.Handovers(room)).Or(SessionActions.NameProTem(room));

    private static NextStep BeforeTheRoll(Room room)
    {
        var open = new MeetingAction("Open the roll", new MeetingCommand.OpenRoll(room.Plan.Group))
        {
            Note = TooEarly.ForTheRoll(room.Plan.Starts, room.Now),
            Button = "Yes, open the roll now",
        };
        if (room.Plan.Revision == 0)
            return new NextStep("", null) { Note = "Write the agenda and post it, under “Prepare the meeting”." }.Or(open);
        return new("", open) { Note = "When members begin to arrive, open the roll so that they can check in." };
    }

    /// <summary>Null for a chair who is present, or who presides without a seat.</summary>
    private static NextStep? CheckIn(Room room, Session session)
    {
        if (session.Roll.SeatOf(room.Me) is { } own)
        {
            var back = new MeetingAction("I am back", new MeetingCommand.Return(own.Holder));
            return own.IsPresent ? null : new("", back) { Note = "You have stepped out. The vice chair can preside until you return." };
        }

        if (session.Roll.Find(room.Me) is not { } seat || session.IsKeptOut(seat, room.Me))
            return null;
        var inTheRoom = new MeetingCommand.CheckIn(seat.Holder, room.Me, IsRemote: false);
        return new NextStep("", new("I am in the room", inTheRoom)) { Note = "Check yourself in, so that you can preside." }
            .Or(new MeetingAction("I am joining remotely", inTheRoom with { IsRemote = true }));
    }

    private static NextStep CallToOrder(Room room, Session session)
    {
        var call = new MeetingAction("Call to order", new MeetingCommand.CallToOrder())
        {
            Note = TooEarly.ForOrder(room.Plan.Starts, room.Now),
            Button = "Yes, call to order now",
        };
        var (others, presides) = (Enumerable.Empty<MeetingAction>(), "");
        if (!room.Role.CanPreside && room.CouldPreside.ToList() is [var first, .. var rest])
        {
            call = call with { Command = new MeetingCommand.CallToOrder { Officer = first } };
            presides = $" {room.NameOfMember(first)} presides.";
            others = rest.Select(other => call with
            {
                Name = $"{room.NameOfMember(other)} calls to order",
                Command = new MeetingCommand.CallToOrder { Officer = other },
            });
        }

        var begin = new NextStep("We have a quorum, and the meeting will come to order.", call) { Note = $"There is a quorum.{presides}" };
        if (session.HasQuorum)
            return begin.Or(others);
        var missing = Plural.Of(session.QuorumNeeded - session.Attending, "more member");
        return new NextStep("Please answer as I call your name, or check in on your phone.", null) { Note = $"A quorum needs {missing}." }
            .Or(SeatActions.Several, call);
    }

    private static NextStep InSession(Room room, Session session)
    {
        if (session.Business.Point is not null)
            return new NextStep("A point of order has been raised. The chair will rule on it.", null).Or(MotionActions.Rulings(room));
        if (session.IsCandidate(room.Me))
            return ElectionScript.ForCandidate(room);
        if (session.Vote is { } vote)
            return VoteScript.While(room, session, vote);
        if (session.Roll.SeatOf(room.Officer) is { } officer && session.IsOut(officer))
        {
            return new NextStep("I am recused from this item, and ask the vice chair to preside.", null)
            {
                Note = room.Role.Kind == RoleKind.Presiding
                    ? "The vice chair presses More, then “Take the chair”. If there is none, members choose someone for the clerk to enter."
                    : "Enter who takes the chair. If there is no vice chair, members choose someone.",
            }.Or(SessionActions.Handovers(room)).Or(SessionActions.NameProTem(room), ItemActions.Finish(room));
        }

        if (session.LacksOnlyRecused)
        {
            var finish = ItemActions.Finish(room).IfInOrder;
            return new("Without the recused members we have no quorum for this item, so it is postponed.", finish)
            {
                Note = "If alternates check in for them, the item can proceed.",
            };
        }

        if (room.Actions.Unmoved is not null)
            return new("", null) { Note = "Tap the name of the member who moves it." };
        if (!session.HasQuorum && !(session.Top is { } top && Parliamentarian.RulesOf(session)[top.Kind].WithoutQuorum))
        {
            return new NextStep("We don’t have a quorum, so we can take no action.", SessionActions.Recess(room).IfInOrder)
            {
                Note = "Wait for members to return, recess or adjourn.",
            }.Or(SessionActions.Adjourn(room).IfInOrder);
        }

        if (ItemScript.Disputes(room, session) is { } disputes)
            return disputes;
        var step = session.Top is { } motion ? VoteScript.Before(room, session, motion)
            : room.Item is { } item ? ItemScript.For(room, session, item)
            : BetweenItems(room, session);
        return AfterVoid(room, session, AfterResult(room, session, WithSpeaker(room, session, step)));
    }

    private static NextStep BetweenItems(Room room, Session session)
    {
        if (room.Plan.Next(session) is not { } next)
            return new("That completes our agenda. Without objection, we will adjourn.", SessionActions.Adjourn(room).IfInOrder);
        var calendar = room.Plan.OnCalendar(session).ToList();
        var together = calendar.Contains(next) ? MeetingWords.Calendar([.. calendar]) : null;
        var (number, title, call) = (room.Plan.NumberOf(next.Item), MeetingWords.TitleOf(next), new MeetingCommand.CallItem(next.Item));
        return together is null
            ? new($"We now take up item {number}: {title.TrimEnd('.')}.", new($"Next: {number}. {title}", call))
            : new("We now take up the consent calendar.", new($"Next: {together}", call));
    }

    /// <summary>
    /// Whoever waits goes first, and the step that was next stays one press away. It is the other way around while a second or recusals
    /// are asked for, and once the item has been voted on.
    /// </summary>
    private static NextStep WithSpeaker(Room room, Session session, NextStep step)
    {
        var speakers = session.Speakers;

        // She doesn't call for a vote over the last speaker.
        if (speakers is { Speech: { } speech, Waiting.IsEmpty: true } && step.Next?.Command is MeetingCommand.OpenVote)
        {
            var note = $"{speech.Speaker.Name} has the floor. {step.Note}".TrimEnd();
            return new NextStep("", SpeakerActions.EndSpeech) { Note = note }.Or(step.Next);
        }

        if (speakers.Waiting is not [var first, ..] || Parliamentarian.Validate(session, room.Officer, first) is not null)
            return step;
        var seconds = first.Seconds ?? speakers.SpeechSeconds;
        var recognize = SpeakerActions.Recognize($"Next speaker: {first.Name}", room, first);
        var isForDebate = session.Top?.IsTakenUp ?? (!ItemScript.AsksInterests(session) && session.Business.BeforeVote is null);
        if (!isForDebate && first.Side != Side.PointOfOrder)
            return step with { Others = [recognize, .. step.Others] };
        var thanks = speakers.Speech is null ? "" : "Thank you. ";
        var floor = first.Side == Side.PointOfOrder ? "please state your point of order" : $"you have {MeetingWords.Minutes(seconds)}";
        var rollCall = step.Others.FirstOrDefault(action => action.Command is MeetingCommand.OpenVote);

        // A raised hand must not change what her next tap on a name does.
        return new NextStep($"{thanks}{first.Name}, {floor}.", recognize) { Note = step.Note, AsksForMotion = step.AsksForMotion }
            .Or(step.Others.Where(action => action.Command is not MeetingCommand.OpenVote).Prepend(step.Next))
            .Or(step.Next?.Command is MeetingCommand.OpenVote ? null : rollCall);
    }

    /// <summary>A result is announced until other business begins.</summary>
    private static NextStep AfterResult(Room room, Session session, NextStep step)
    {
        if (session.Business.BeforeVote is null || room.CurrentResult is not { Voided: null } done)
            return step;
        return step with { Say = $"{VoteScript.Announcement(session, done)} {step.Say}".TrimEnd() };
    }

    /// <summary>A void vote is named for as long as its motion or item waits to be voted on again.</summary>
    private static NextStep AfterVoid(Room room, Session session, NextStep step)
    {
        var again = session.Results.LastOrDefault(done => done.Motion.Motion == session.Top?.Motion);
        if (again is { Voided: { } reason, Vote.Vote: var vote })
            return step with { Note = $"Vote {vote} was voided: {reason.TrimEnd('.')}. The motion is pending again. {step.Note}" };
        var waiting = session.Business.Reopened.OrderBy(item => item.Value)
            .Select(item => $"Vote {item.Value} was voided, so item {room.Plan.NumberOf(item.Key)} must be called again.");
        return step with { Note = string.Join(' ', waiting.Append(step.Note)).TrimEnd() };
    }
}
