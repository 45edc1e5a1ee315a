using CalCities.Collab.Elections;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>Nominating, answering, and calling the next candidate. The vote itself is an ordinary one.</summary>
internal static class ElectionActions
{
    private const string OwnAcceptance =
        "A candidate can’t run the election. If you accept, another officer or the clerk has to finish it.";

    public static MeetingAction HandOver { get; } = new("Hand over to the new officers", new MeetingCommand.HandOverOffices())
    {
        Note = "They take office now, and not at the adjournment. Whoever presides goes on until another officer takes the chair.",
        Button = "Yes, hand over now",
        Done = "The new officers are in office.",
        Keywords = "election take office",
    };

    public static IEnumerable<MeetingAction> Of(Room room)
    {
        var session = room.Session!;
        if (session.Phase != Phase.InSession)
            return [];
        List<MeetingAction?> actions = [room.Role.CanTakeChairsSteps ? Elect(room) : null];
        if (session.Business.Election is { } election && !election.IsDecidedIn(session) && session.Top is null)
            actions.AddRange([Nominate(room, election), .. Seconds(room, election), .. Answers(room, election)]);
        return actions.OfType<MeetingAction>();
    }

    /// <summary>Null in a practice meeting, which has no group.</summary>
    public static MeetingAction? Elect(Room room) => room.View.Meeting.IsPractice
        ? null
        : ActionTable.OfChair(room, Act.OpenNominations, "Elect an officer")
            with
        { Panel = Panel.Election, Keywords = "election nominations" };

    /// <summary>Null while nominations are closed, and for someone who takes no part.</summary>
    public static MeetingAction? Nominate(Room room, FloorElection election)
    {
        if (!room.Session!.Business.Leeway.TakesNominations || (!EntersForOthers(room) && room.Mine is null))
            return null;
        var seats = SharedRoll.Of(room).Seats.Select(seat => seat.Holder).Where(holder => election.Find(holder) is null);
        var nominee = ActionField.OneOf("Who is nominated", seats.Select(holder => holder.Value), holder => room.NameOfMember(new(holder)));
        var action = new MeetingAction("Nominate someone") { Button = "Nominate", Subject = election.Office, Keywords = "election" };
        if (!EntersForOthers(room))
            return action.Asking([nominee], answers => new MeetingCommand.Nominate(room.Mine!.Holder, answers.Seat(nominee)));

        ActionField nominator = new("Nominated by", FieldKind.Member);
        ActionField seconder = new("Seconded by", FieldKind.Member) { IsOptional = true };
        var answer = ActionField.OneOf("The nominee", [NomineeState.Accepted, NomineeState.Withdrawn, NomineeState.Nominated], WordsOf);
        return (action with { Name = "Enter a nomination", Button = "Enter the nomination" }).Asking(
            [nominee, nominator, seconder, answer],
            answers => new MeetingCommand.Nominate(answers.Seat(nominator), answers.Seat(nominee))
            {
                SecondedBy = answers[seconder].Length == 0 ? null : answers.Seat(seconder),
                Accepts = answers.Choice<NomineeState>(answer) is not NomineeState.Nominated and var state
                    ? state == NomineeState.Accepted
                    : null,
            });
    }

    /// <summary>A nominee's own answers, and those that chair or clerk can enter.</summary>
    public static IEnumerable<MeetingAction> Answers(Room room, FloorElection election)
    {
        foreach (var nominee in election.Nominations)
        {
            var isOwn = nominee.Member == room.Me;
            var answersAlone = nominee.IsOwnAnswer && room.Session!.Roll.Find(nominee.Member) is not null;
            if (!isOwn && (answersAlone || !EntersForOthers(room)))
                continue;
            if (nominee.State != NomineeState.Accepted && room.Session!.Business.Leeway.TakesNominations)
            {
                var note = isOwn && room.Role.HasStage ? OwnAcceptance : null;
                yield return Answer(nominee, isOwn, "accept", accepts: true) with { Note = note };
            }
            if (nominee.State != NomineeState.Withdrawn)
                yield return Answer(nominee, isOwn, nominee.State == NomineeState.Accepted ? "withdraw" : "decline", accepts: false);
        }

        MeetingAction Answer(Nomination nominee, bool isOwn, string verb, bool accepts) =>
            new(isOwn ? $"I {verb}" : $"{nominee.Name} {verb}s", new MeetingCommand.AnswerNomination(nominee.Member, accepts))
            {
                Detail = $"The nomination for {election.Office.Title}",
                Subject = nominee,
            };
    }

    /// <summary>Null while nobody has accepted.</summary>
    public static MeetingAction? Put(Room room, FloorElection election)
    {
        if (election.NextIn(room.Session!) is not { } next)
            return null;
        var isOpen = room.Session!.Business.Leeway.TakesNominations;
        var unanswered = election.Nominations.Where(one => isOpen && one.State == NomineeState.Nominated).Select(one => one.Name).ToList();
        return new(isOpen ? "Close nominations and vote" : $"Vote on {next.Name}", new MeetingCommand.PutCandidate(next.Member))
        {
            Note = unanswered.Count == 0 ? null : $"Left out, for lack of an answer: {string.Join("; ", unanswered)}.",
        };
    }

    public static MeetingAction Close(Room room) =>
        ActionTable.OfChair(room, Act.CloseNominations, "Close nominations", new MeetingCommand.CloseNominations());

    private static IEnumerable<MeetingAction> Seconds(Room room, FloorElection election) =>
        from nominee in election.Nominations
        where room.Session!.Business.Leeway.TakesNominations && nominee is { Seconder: null, State: not NomineeState.Withdrawn }
        where room.Role.CanEnterForMembers || (room.Mine is { } own && own.Holder != nominee.Nominator)
        select new MeetingAction($"Second the nomination of {nominee.Name}") { Button = "Second it" }
            .OfMember(room, [], (seat, _) => new MeetingCommand.SecondNomination(nominee.Member, seat));

    private static bool EntersForOthers(Room room) => room.Role.CanEnterForMembers && !room.Session!.IsCandidate(room.Me);

    private static string WordsOf(NomineeState answer) =>
        answer switch { NomineeState.Accepted => "Accepts", NomineeState.Withdrawn => "Declines", _ => "Has not answered yet" };
}
