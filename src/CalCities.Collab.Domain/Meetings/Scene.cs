using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Meetings;

/// <summary>
/// What the room showed when a button was pressed. Never the stream's version, which counts hidden ballots. Vote: the last one that was
/// put; Called: the seat whose answer is entered; Speaker: who had the floor.
/// </summary>
[GenerateSerializer, Immutable, Alias("meetings.scene")]
public sealed record Scene(int? Item, Stage? Stage, int? Motion, int? Vote, MemberId? Called, int? Speaker)
{
    [Flags]
    private enum Shown
    {
        Nothing = 0,
        Item = 1,
        Stage = 2,
        Motion = 4,
        Vote = 8,
        Called = 16,
        Speaker = 32,
    }

    private static readonly Scene Blank = new(null, null, null, null, null, null);

    /// <summary>A seat is called in a roll call, and has given no answer yet.</summary>
    public static Scene Calling(MemberId seat) => Blank with { Called = seat };

    /// <summary>What matters to this command of the session as it is; null where nothing does.</summary>
    public static Scene? For(MeetingCommand command, Session? session)
    {
        var matters = MattersTo(command) & ~Shown.Called;
        if (session is null || matters == Shown.Nothing)
            return null;
        var speaker = session.Speakers.Speech?.Speaker.Speaker;
        return new Scene(session.Item, session.Business.Stage, session.Top?.Motion, session.Votes.LastVote, null, speaker).Only(matters);
    }

    /// <summary>What has moved on since the command was pressed. Whether a seat has answered, only who keeps the roll may learn.</summary>
    internal static Refusal? Against(Turn turn, MeetingCommand command)
    {
        if (turn.Meeting is not Meeting.Sitting { Session: var session } || command.On?.Only(MattersTo(command)) is not { } seen)
            return null;
        var now = For(command, session) ?? Blank;
        if (seen.Item != now.Item)
            return MeetingRefusals.MovedOn("The item before the body has changed");
        if (seen.Motion != now.Motion)
            return MeetingRefusals.MovedOn("The motion on the floor has changed");
        if (seen.Vote != now.Vote)
            return MeetingRefusals.MovedOn("Another vote was opened");
        if (seen.Stage != now.Stage)
            return MeetingRefusals.MovedOn("The item has moved to another stage");
        if (seen.Speaker != now.Speaker)
            return MeetingRefusals.MovedOn("The speaker has changed");
        if (seen.Called is { } called && turn.KeepsRoll && session.Vote?.HasAnswered(called) == true)
            return MeetingRefusals.MovedOn($"{session.Roll.FindEver(called)!.Called} is already accounted for");
        return null;
    }

    /// <summary>A command that has no row here names all that it acts on in its own fields.</summary>
    private static Shown MattersTo(MeetingCommand command) => command switch
    {
        MeetingCommand.CallItem or MeetingCommand.AskToSpeak or MeetingCommand.AddSpeaker or MeetingCommand.CloseList
            or MeetingCommand.OpenList or MeetingCommand.Nominate or MeetingCommand.CloseNominations => Shown.Item,
        MeetingCommand.OpenStage or MeetingCommand.OpenNominations => Shown.Item | Shown.Stage,
        MeetingCommand.MakeMotion or MeetingCommand.RuleInOrder or MeetingCommand.OpenVote or MeetingCommand.FinishItem
            or MeetingCommand.Recess or MeetingCommand.Adjourn => Shown.Item | Shown.Motion | Shown.Vote,
        MeetingCommand.Recognise or MeetingCommand.ExtendTime or MeetingCommand.EndSpeech => Shown.Speaker,
        MeetingCommand.Cast or MeetingCommand.CallAgain or MeetingCommand.MarkSilent => Shown.Called,
        _ => Shown.Nothing,
    };

    private Scene Only(Shown kept) => new(
        kept.HasFlag(Shown.Item) ? Item : null,
        kept.HasFlag(Shown.Stage) ? Stage : null,
        kept.HasFlag(Shown.Motion) ? Motion : null,
        kept.HasFlag(Shown.Vote) ? Vote : null,
        kept.HasFlag(Shown.Called) ? Called : null,
        kept.HasFlag(Shown.Speaker) ? Speaker : null);
}
