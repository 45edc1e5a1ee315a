using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>Calling and ending items, the consent calendar, and recusals.</summary>
internal static class ItemActions
{
    public static readonly (ItemEnding Ending, string Words)[] Endings =
    [
        (ItemEnding.Continued, "Continued to the next meeting"), (ItemEnding.Received, "Received"),
        (ItemEnding.Consensus, "Direction by consensus"), (ItemEnding.Withdrawn, "Withdrawn"),
    ];

    public static MeetingAction OpenComment { get; } = new("Open public comment", new MeetingCommand.OpenStage(Stage.PublicComment));

    public static IEnumerable<MeetingAction> Of(Room room)
    {
        List<MeetingAction?> actions = [];
        if (room.Session!.Phase == Phase.InSession && room.Role.CanTakeChairsSteps)
            actions.AddRange(OfChair(room));
        if (room.Session.Phase == Phase.InSession && (room.Role.CanEnterForMembers || room.Mine is not null))
            actions.AddRange([Recuse(room), Pull(room), VoteApart(room)]);
        if (room.Mine is { } seat)
            actions.AddRange(SeatActions.RecusalsToUndo(room, seat));
        if (room.Role.HasStage)
            actions.AddRange([Agenda, room.Role.CanPrepare ? ChangeAgenda(room) : null]);
        return actions.OfType<MeetingAction>();
    }

    public static MeetingAction Agenda { get; } = new("Agenda and papers") { Panel = Panel.Agenda, Keywords = "packet private note" };

    public static MeetingAction WholeMotion { get; } = new("Read the whole motion") { Panel = Panel.Floor };

    public static MeetingAction Finish(Room room) =>
        ActionTable.OfChair(room, Act.FinishItem, "Finish the item", new MeetingCommand.FinishItem { Item = room.Session!.Item });

    /// <summary>Null for the item that is up, and for one that the body has sent elsewhere.</summary>
    public static MeetingAction? Call(Room room, AgendaItem item)
    {
        var session = room.Session!;
        if (session.Item == item.Item || (session.SentOn(item.Item) is not null && !session.Business.Leeway.AreRulesSuspended))
            return null;
        var again = session.Business.IsFinished(item.Item) ? " again" : "";
        return new($"Call item {room.Plan.NumberOf(item.Item)}{again}", new MeetingCommand.CallItem(item.Item))
        {
            Detail = MeetingWords.TitleOf(item),
            Keywords = MeetingWords.TitleOf(item),
        };
    }

    /// <summary>Null if no item is left to be recused from.</summary>
    public static MeetingAction? Recuse(Room room)
    {
        var session = room.Session!;
        var open = room.Plan.Items.Where(item => !session.Business.IsFinished(item.Item))
            .Where(item => room.Role.CanEnterForMembers || !session.Roll.IsRecused(room.Mine!.Holder, item.Item)).ToList();
        if (open.Count == 0)
            return null;

        var (which, interest) = (Which(room, open), ActionField.Reason("Describe the interest for the record"));
        if (session is { Item: { } up, Business.IsOnCalendar: false } && open.Exists(item => item.Item == up))
            which = which with { Initial = ActionField.ValueOf(up) };
        return new MeetingAction(room.Role.CanEnterForMembers ? "A member has a conflict" : "I have a conflict of interest")
        {
            Note = "A member whose family, employer or own finances would gain or lose by an item leaves the room for it, "
                + "and doesn’t speak or vote on it.",
            Button = "Record the recusal",
            Done = "The recusal is recorded.",
            Keywords = "recuse recusal conflict of interest",
        }.OfMember(room, [which, interest], (seat, answers) => new MeetingCommand.Recuse(seat, answers.Number(which), answers[interest]));
    }

    /// <summary>Null while the consent calendar has no item left.</summary>
    public static MeetingAction? Pull(Room room)
    {
        if (OnCalendar(room) is not { } which)
            return null;
        return new MeetingAction("Pull an item")
        {
            Note = "It leaves the consent calendar, and is taken up by itself afterward.",
            Button = "Pull the item",
            Done = "The item is pulled.",
            Keywords = "consent calendar",
        }.OfMember(room, [which], (seat, answers) => new MeetingCommand.PullItem(answers.Number(which), seat));
    }

    private static MeetingAction? VoteApart(Room room)
    {
        if (OnCalendar(room) is not { } which)
            return null;
        var vote = ActionField.OneOf("Vote on that item", [Choice.No, Choice.Abstain, Choice.Yes],
            choice => choice == Choice.Yes ? "The same as on the rest" : MeetingWords.Of(choice));
        return new MeetingAction("Vote No or abstain on one consent item") { Button = "Record it", Done = "It is recorded." }.OfMember(
            room, [which, vote], (seat, answers) => new MeetingCommand.Except(answers.Number(which), seat, answers.Choice<Choice>(vote)));
    }

    private static IEnumerable<MeetingAction?> OfChair(Room room)
    {
        var session = room.Session!;
        yield return new("Call another item") { Lists = Calls, Keywords = "out of order skip again" };
        if (session.Item is not { } item)
            yield break;

        yield return Finish(room);
        if (!session.Business.IsOnCalendar && Finish(room).Against is null && !ItemEndings.IsEndedByVote(session, item))
            yield return new("End the item without a vote") { Lists = _ => Ends(item), Keywords = "continue receive consensus withdraw" };
        if (session.Business.Leeway.TakesNominations)
            yield return ElectionActions.Close(room);
        if (session.Vote is null)
            yield return new("Go to another stage of the item") { Lists = _ => Stages(), Keywords = "public comment questions debate" };
    }

    private static IEnumerable<MeetingAction> Calls(Room room) => room.Plan.Items.Select(item => Call(room, item)).OfType<MeetingAction>();

    private static IEnumerable<MeetingAction> Stages() =>
        Enum.GetValues<Stage>().Select(stage => new MeetingAction(MeetingWords.Of(stage), new MeetingCommand.OpenStage(stage)));

    private static IEnumerable<MeetingAction> Ends(int item)
    {
        var agreed = ActionField.Words("What the body agreed on", ItemEndings.BadDirection);
        foreach (var (ending, words) in Endings)
        {
            var finish = new MeetingCommand.FinishItem { Item = item, Ending = ending };
            yield return ending != ItemEnding.Consensus
                ? new(words, finish)
                : new MeetingAction(words) { Button = "End the item" }
                    .Asking([agreed], answers => finish with { Direction = answers[agreed] });
        }
    }

    public static MeetingAction ChangeAgenda(Room room) => new("Change the agenda")
    {
        Panel = Panel.ChangeAgenda,
        Keywords = room.Session!.Phase == Phase.RollOpen ? "add item post place cancel apply changed rules" : "add item table place",
    };

    private static ActionField? OnCalendar(Room room) =>
        room.Plan.OnCalendar(room.Session!).ToList() is [_, ..] items ? Which(room, items) : null;

    private static ActionField Which(Room room, List<AgendaItem> items) => ActionField.OneOf("Which item", items.Select(item => item.Item),
        number => $"{room.Plan.NumberOf(number)}. {MeetingWords.TitleOf(room.Plan.Find(number)!)}");
}
