using CalCities.Collab.Live.Presses;
using CalCities.Collab.Meetings.Floor.Chairing;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>An action's open dialog. A form sends with the room in which it was opened, so it can't act on a later motion.</summary>
public sealed record OpenAction(Room Room, MeetingAction Action, Answers Answers)
{
    public Sending Sending { get; } = new();
}

/// <summary>Something that the page says once. Each is an object of its own, so the same words can be said again.</summary>
public sealed class Said(string sentence)
{
    public string Sentence => sentence;
}

/// <summary>Carries out one person's actions in a meeting, and holds what is open, typed or half done meanwhile.</summary>
/// <param name="changed">Draws the page.</param>
public sealed class ActionRunner(Action? changed = null)
{
    private const string NotMoved = "The floor changed before your motion had a mover. Open it again: its words are kept.";

    private readonly Dictionary<(string Name, object? Subject), Answers> drafts = [];
    private readonly StaleOutcomes stale = new();
    private (int? Item, int? Motion, int? Wording, int? Vote) floor;
    private (Phase?, int? Item, int? Vote, Attendance?, bool IsRecused) place;
    private MeetingAction? unmovedAction;

    /// <summary>What came of the last press outside a dialog.</summary>
    public Sending Pressed { get; } = new();

    public OpenAction? Open { get; private set; }

    /// <summary>A spoken motion whose words are entered, and whose mover is the next name that is tapped.</summary>
    public MeetingCommand.MakeMotion? Unmoved { get; private set; }

    /// <summary>What the chair chose that a tap means, where it could mean two things.</summary>
    public TapMeans? ChosenTap { get; private set; }

    /// <summary>It stays while it holds: leaving with the focus, it would pull the next button away.</summary>
    public Said? Said { get; private set; }

    /// <summary>Goes up with each recorded action whose button may be gone, so that the page can move the focus.</summary>
    public int Steps { get; private set; }

    /// <summary>Drops what no longer fits the meeting. Call it with each new room.</summary>
    public void Follow(Room room)
    {
        var session = room.Session;
        var (floorBefore, placeBefore) = (floor, place);
        floor = (session?.Item, session?.Top?.Motion, session?.Top?.Wording, session?.Votes.LastVote);
        place = (session?.Phase, session?.Item, session?.Vote?.Vote, room.Mine?.Attendance, room.IsRecused);

        stale.Forget(room, Pressed);
        if (place != placeBefore)
            Said = null;
        if (!room.IsSitting)
            Open = null;
        if (floor.Item != floorBefore.Item)
            drafts.Clear();
        if (floor == floorBefore)
            return;
        if (Unmoved is not null && !Pressed.IsUnderWay)
            Said = new(NotMoved);
        (Unmoved, ChosenTap) = (null, null);
    }

    /// <summary>A press on an action, with the room that it was drawn in.</summary>
    public async Task Start(Room room, MeetingAction action)
    {
        if (action.Against is { } against)
            Refuse(room, action, against.Sentence);
        else if (action.OpensDialog)
            Open = new(room, action, DraftOf(action));
        else
            await Send(room, action.Command!, action.Done);
        changed?.Invoke();
    }

    /// <summary>Sends the form of an open dialog.</summary>
    public async Task Submit(OpenAction open)
    {
        var (room, action, answers) = open;
        foreach (var (index, field) in action.Fields.Index())
        {
            if (field.Fault(answers[field]) is not { } fault)
                continue;
            open.Sending.Refuse(fault, FieldId(index));
            return;
        }

        await Send(room, action.FromAnswers?.Invoke(answers) ?? action.Command!, action.Done, open);
    }

    /// <summary>Closes the dialog once the command is recorded. A motion without a mover waits for a tap on a name.</summary>
    public async Task Send(Room room, MeetingCommand command, string done = "", OpenAction? from = null)
    {
        var dialog = from ?? Open;
        if (command is MeetingCommand.MakeMotion { Seat.Value: null } motion)
        {
            (Unmoved, unmovedAction, Open) = (motion with { On = Scene.For(motion, room.Session) }, dialog?.Action, null);
        }
        else if (await room.Send(dialog?.Sending ?? Pressed, command))
        {
            DropDraft(dialog?.Action);
            (Open, Steps) = (ReferenceEquals(Open, dialog) ? null : Open, Steps + 1);
            Said = done.Length > 0 ? new(done) : Said;
        }

        changed?.Invoke();
    }

    /// <summary>A tap on a name. The keyboard stays there.</summary>
    public async Task Tap(Room room, NameTile tile)
    {
        if (tile.Command is not { } command)
        {
            await Start(room, NameTaps.DialogOf(room, tile));
            return;
        }

        var moved = Unmoved is null ? null : unmovedAction;
        if (await room.Send(Pressed, command))
            DropDraft(moved);
        changed?.Invoke();
    }

    public void ChooseTap(TapMeans? means)
    {
        (ChosenTap, Unmoved) = (means, null);
        changed?.Invoke();
    }

    public void Close()
    {
        Open = null;
        changed?.Invoke();
    }

    /// <summary>Says what was done, where its button is gone.</summary>
    public void Say(string sentence)
    {
        Said = new(sentence);
        changed?.Invoke();
    }

    /// <summary>The id of a form's field on the page.</summary>
    public static string FieldId(int index) => FormattableString.Invariant($"answer-{index}");

    private void Refuse(Room room, MeetingAction action, string why)
    {
        if (ActionTable.Ruling(room, action) is { } ruling)
            Open = new(room, ruling, DraftOf(ruling));
        else
            (Open?.Sending ?? Pressed).Refuse(why);
    }

    private Answers DraftOf(MeetingAction action)
    {
        drafts.TryAdd((action.Name, action.Subject), new());
        return drafts[(action.Name, action.Subject)];
    }

    private void DropDraft(MeetingAction? action)
    {
        if (action is not null)
            drafts.Remove((action.Name, action.Subject));
    }
}
