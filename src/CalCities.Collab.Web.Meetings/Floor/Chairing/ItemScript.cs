using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>The chair's steps on an item while no motion is pending.</summary>
internal static class ItemScript
{
    private const string AskThePublic = "Does any member of the public wish to comment?";

    private static readonly string[] WordsOfElections = ["elect", "election", "elections"];

    public static MeetingAction CloseComment(Stage then) => new("Close public comment", new MeetingCommand.OpenStage(then));

    /// <summary>The chair asks once, at the meeting's first item for action. A member can still disclose a conflict at any item.</summary>
    public static bool AsksInterests(Session session) =>
        session is { Business: { AsksRecusals: true, IsForAction: true }, Rules.IsInformal: false }
        && !session.Business.Earlier.Values.Any(item => item.Kind is ItemKind.Action or ItemKind.Consent);

    /// <summary>Until comment is opened, or the chair goes to a vote on the item without it.</summary>
    public static bool OwesComment(Session session) =>
        session is { Business: { IsForAction: true, Up: { IsCommentHeard: false } up }, Rules.IsInformal: false }
        && !VotesOn(session, up.Item).Any();

    public static NextStep TakingComment(MeetingAction? close) => new NextStep(AskThePublic, close).Or(SpeakerActions.AddSpeaker());

    public static NextStep For(Room room, Session session, AgendaItem item)
    {
        var (business, finish) = (session.Business, ItemActions.Finish(room).IfInOrder);
        if (business.Election is { } election)
            return ElectionScript.For(room, session, election);
        if (business.Leeway.TakesNominations)
            return new("Nominations are open. Are there any further nominations?", ElectionActions.Close(room));
        if (business.Up!.Kind == ItemKind.PublicComment)
            return TakingComment(finish) with { Say = "This is the time for public comment. Does anyone wish to speak?" };
        if (AsksInterests(session))
            return Interests(room);
        if (business.Stage == Stage.PublicComment)
            return TakingComment(business.IsForAction ? CloseComment(Stage.Motion) : finish);
        if (MayElect(item) && ElectionActions.Elect(room) is { } elect)
        {
            if (!room.OpenElections.IsEmpty)
                return new NextStep("", null) { Note = $"Voting is on the election’s page: {room.OpenElections[0]}." }.Or(elect, finish);
            return business.Endings.ContainsKey(item.Item)
                ? new NextStep("That completes the election, unless another office is open.", finish).Or(elect)
                : new NextStep("We will now hold the election.", elect).Or(finish);
        }

        if (!business.IsForAction || !Parliamentarian.VotesOn(session, MotionKind.Main))
        {
            return new NextStep("This item needs no vote. Are there any questions?", finish)
                .Or(business.Up.IsCommentHeard || session.Rules.IsInformal ? null : ItemActions.OpenComment);
        }

        if (VotesOn(session, item.Item).Any(done => done.Stands && Decides(session, done)))
            return new("That completes this item, unless there is another motion.", finish);
        var step = business.Stage < Stage.PublicComment && OwesComment(session) ? Report(room, session) : Motion(room, session, item);
        var note = business.Up is { IsPosted: false, IsFound: false }
            ? "This item is not on the posted agenda. Before acting on it, the body must adopt a finding."
            : step.Note;
        if (step.AsksForMotion && finish is not null)
            finish = finish with { Name = "No motion: finish the item" };
        return step.Or(MotionActions.Make(room, MotionKind.OffAgenda), finish) with { Note = note };
    }

    /// <summary>Null unless the minutes that are up have a dispute of which the body hasn't been told.</summary>
    public static NextStep? Disputes(Room room, Session session)
    {
        var items = room.Plan.CalendarUp(session).Select(item => item.Item).Concat(session.Top?.Items ?? []).Append(session.Item ?? 0);
        var approved = items.Select(item => room.Plan.Find(item)?.Text.Recommends?.Approves).ToHashSet();
        foreach (var held in room.EarlierMinutes.Where(view => approved.Contains(view.Meeting)))
        {
            var open = held.Plan!.Minutes.OpenDisputes().Where(number => !session.Business.HasHeard(held.Meeting, number)).ToList();
            if (open.Count == 0)
                continue;
            var said = held.Disputes.Where(one => open.Contains(one.Number))
                .Select(one => $"{one.What} The member says: {one.Proposal.Reason}");
            var announce = new MeetingAction("I have read this out", new MeetingCommand.AnnounceDisputes(held.Meeting, [.. open]));
            return new($"Before we approve the minutes of {held.Plan.Title}: {string.Join(' ', said)}", announce)
            {
                Note = "No officer has answered. The body can approve the minutes as they are or as corrected, or postpone them.",
            };
        }

        return null;
    }

    private static NextStep Interests(Room room)
    {
        var next = room.Session!.Business.IsOnCalendar ? "Continue to the calendar"
            : MayElect(room.Item!) ? "Continue to the election"
            : "Continue to the report";
        return new NextStep("Does any member have a conflict of interest in any item today? If so, say so, and step out for it.",
            new(next, new MeetingCommand.OpenStage(Stage.Report))).Or(ItemActions.Recuse(room));
    }

    private static NextStep Report(Room room, Session session)
    {
        if (session.Business.IsOnCalendar)
        {
            return new NextStep("These items are taken in one motion. Does any member wish to pull one?", ItemActions.OpenComment)
                .Or(ItemActions.Pull(room));
        }

        var say = session.Speakers.Speech is not null || session.Business.Stage == Stage.Questions
            ? "Are there any more questions from members?"
            : "We will hear the report, and then take questions from members.";
        return new(say, ItemActions.OpenComment);
    }

    private static NextStep Motion(Room room, Session session, AgendaItem item)
    {
        var isAsPresented = NameTaps.ShownMotion(room)?.Words.Text == ReadyWords.AsPresented(item);
        var say = session.Business.IsOnCalendar ? "Is there a motion to adopt the consent calendar?"
            : isAsPresented ? $"Is there a motion to approve {item.Text.Title.TrimEnd('.')} as presented?"
            : "Is there a motion?";
        return new NextStep(say, null) { Note = "Tap who moves it. Members can also move on their phones.", AsksForMotion = true }
            .Or(OwesComment(session) ? ItemActions.OpenComment : null);
    }

    /// <summary>Only which button comes first rests on the title. An election can be held during any item.</summary>
    private static bool MayElect(AgendaItem item) => item.Text is { Bill: null, Recommends: null, Resolution: null, Proposed: null }
        && item.Text.Title.Split(' ').Any(word => WordsOfElections.Contains(word.Trim(':', ',', '.'), StringComparer.OrdinalIgnoreCase));

    /// <summary>Votes on the item's substance, voided ones too.</summary>
    private static IEnumerable<VoteDone> VotesOn(Session session, int item) => session.Results
        .Where(done => done.Motion.IsOn(item) && done.Motion.Kind is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute);

    /// <summary>A calendar's vote doesn't decide an item that was left open in it and is now up by itself.</summary>
    private static bool Decides(Session session, VoteDone done) =>
        Parliamentarian.Disposes(session, done.Motion.Kind) && (done.IsAdopted || done.Motion.Kind == MotionKind.Main)
        && done.Why!.IsDecided && (done.Motion.Covers.IsEmpty || session.Business.IsOnCalendar);
}
