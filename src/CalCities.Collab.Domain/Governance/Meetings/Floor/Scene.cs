using System.Text.Json.Serialization;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// What the room showed when a button was pressed. Never the stream's version, which counts hidden ballots. Vote: the last one that was
/// put; Called: the seat whose answer is entered; Speaker: who had the floor.
/// </summary>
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
        Wording = 64,
        Hands = 128,
        Clock = 256,
    }

    private static readonly Scene Blank = new(null, null, null, null, null, null);

    /// <summary>The number of the motion's wording; null where it was not looked at.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Wording { get; init; }

    /// <summary>The count of a show of hands; null where it was not looked at.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CountedHands? Hands { get; init; }

    /// <summary>When the speaker's time or a roll call's reminder runs out; null where it was not looked at.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? RunsOut { get; init; }

    /// <summary>A seat is called in a roll call, and has given no answer yet.</summary>
    public static Scene Calling(MemberId seat) => Blank with { Called = seat };

    /// <summary>What matters to this command of the session as it is; null where nothing does.</summary>
    public static Scene? For(MeetingCommand command, Session? session)
    {
        var matters = MattersTo(command) & ~Shown.Called;
        if (session is null || matters == Shown.Nothing)
            return null;
        var speaker = session.Speakers.Speech?.Speaker.Speaker;
        var whole = new Scene(session.Item, session.Business.Stage, session.Top?.Motion, session.Votes.LastVote, null, speaker);
        var runsOut = command is MeetingCommand.RemindIn
            ? session.Vote?.RemindAt ?? session.Vote?.Opened
            : session.Speakers.Speech?.Since.AddSeconds(session.Speakers.Speech.Seconds);
        return (whole with { Wording = session.Top?.Wording, Hands = session.Vote?.Hands, RunsOut = runsOut }).Only(matters);
    }

    /// <summary>Chair and clerk pressed the same step, and the other was first. It is taken once, and neither is refused.</summary>
    internal static bool WasJustDoneByOtherOfficer(MeetingContext context, MeetingCommand command)
    {
        if (command.On is not { } seen || context.Meeting is not Meeting.Sitting { Session: var now } || context.NotPresiding() is not null)
            return false;
        return command switch
        {
            MeetingCommand.CallToOrder c => now.Phase == Phase.InSession && (c.Officer ?? context.By.Member) == now.Roll.Presiding,
            MeetingCommand.Resume { Report: null } => now.Phase == Phase.InSession,
            MeetingCommand.Recess c => now.Phase == Phase.InRecess && c.ClosedSessionOn == now.Business.ClosedSessionOn,
            MeetingCommand.CallItem c => now.Item == c.Item,
            MeetingCommand.OpenStage c => seen.Item == now.Item && now.Business is { AsksRecusals: false } && now.Business.Stage == c.Stage,
            MeetingCommand.FinishItem { Item: { } item, Ending: null } =>
                now.Item is null && now.Business.IsFinished(item) && seen.Vote == now.Votes.LastVote,
            MeetingCommand.Recognise c => now.Speakers.Speech?.Speaker.Speaker == c.Speaker,
            MeetingCommand.EndSpeech => seen.Speaker is not null && now.Speakers.Speech is null,
            MeetingCommand.OpenVote { TakenOnPaper: null, Needs: null } c => now.Vote is { TakenOnPaper: null } vote
                && (vote.Vote - 1, vote.Motion, vote.Wording, vote.Method) == (seen.Vote, c.Motion, seen.Wording, c.Method),
            _ => false,
        };
    }

    /// <summary>What has moved on since the command was pressed. Whether a seat has answered, only who keeps the roll may learn.</summary>
    internal static Refusal? Validate(MeetingContext context, MeetingCommand command)
    {
        if (context.Meeting is not Meeting.Sitting { Session: var session } || command.On?.Only(MattersTo(command)) is not { } seen)
            return null;
        var now = For(command, session) ?? Blank;
        if (seen.Item != now.Item)
            return MeetingRefusals.MovedOn("The item before the body has changed");
        if (seen.Motion != now.Motion)
            return MeetingRefusals.MovedOn("The motion on the floor has changed");
        if (seen.Wording is not null && seen.Wording != now.Wording)
            return MeetingRefusals.MovedOn("The wording of the motion has changed");
        if (seen.Vote != now.Vote)
            return MeetingRefusals.MovedOn("Another vote was opened");
        // Only of the open vote, so that closing twice is no mistake, and only to who may see a hidden count.
        if (seen.Hands is not null && context.KeepsRoll && session.Vote is not null && seen.Hands != now.Hands)
            return MeetingRefusals.MovedOn("The count of hands has changed");
        if (seen.Stage != now.Stage)
            return MeetingRefusals.MovedOn("The item has moved to another stage");
        if (seen.Speaker != now.Speaker)
            return MeetingRefusals.MovedOn("The speaker has changed");
        if (seen.RunsOut is not null && seen.RunsOut != now.RunsOut)
            return MeetingRefusals.MovedOn("The time was just changed");
        if (seen.Called is { } called && context.KeepsRoll && session.Vote?.HasAnswered(called) == true)
            return MeetingRefusals.MovedOn($"{session.Roll.FindEver(called)!.Called} is already accounted for");
        return null;
    }

    /// <summary>A command that has no row here names all that it acts on in its own fields.</summary>
    private static Shown MattersTo(MeetingCommand command) => command switch
    {
        MeetingCommand.CallItem or MeetingCommand.AskToSpeak or MeetingCommand.AddSpeaker or MeetingCommand.CloseList
            or MeetingCommand.OpenList or MeetingCommand.OpenNominations or MeetingCommand.CloseNominations => Shown.Item,
        MeetingCommand.Nominate or MeetingCommand.SecondNomination or MeetingCommand.AnswerNomination or MeetingCommand.PutCandidate =>
            Shown.Item | Shown.Vote,
        MeetingCommand.OpenStage => Shown.Item | Shown.Stage,
        MeetingCommand.MakeMotion or MeetingCommand.OpenVote => Shown.Item | Shown.Motion | Shown.Wording | Shown.Vote,
        MeetingCommand.RuleInOrder or MeetingCommand.FinishItem or MeetingCommand.Recess or MeetingCommand.Adjourn =>
            Shown.Item | Shown.Motion | Shown.Vote,
        MeetingCommand.SecondMotion or MeetingCommand.AmendFriendly => Shown.Wording,
        MeetingCommand.CloseVote => Shown.Hands,
        MeetingCommand.CallToOrder or MeetingCommand.Resume => Shown.Item,
        MeetingCommand.Recognise or MeetingCommand.EndSpeech => Shown.Speaker,
        MeetingCommand.ExtendTime => Shown.Speaker | Shown.Clock,
        MeetingCommand.RemindIn => Shown.Clock,
        MeetingCommand.RecognizeMember => Shown.Item | Shown.Speaker,
        MeetingCommand.Cast or MeetingCommand.CallAgain or MeetingCommand.MarkSilent => Shown.Called,
        _ => Shown.Nothing,
    };

    private Scene Only(Shown kept) => new(
        kept.HasFlag(Shown.Item) ? Item : null,
        kept.HasFlag(Shown.Stage) ? Stage : null,
        kept.HasFlag(Shown.Motion) ? Motion : null,
        kept.HasFlag(Shown.Vote) ? Vote : null,
        kept.HasFlag(Shown.Called) ? Called : null,
        kept.HasFlag(Shown.Speaker) ? Speaker : null)
    {
        Wording = kept.HasFlag(Shown.Wording) ? Wording : null,
        Hands = kept.HasFlag(Shown.Hands) ? Hands : null,
        RunsOut = kept.HasFlag(Shown.Clock) ? RunsOut : null,
    };
}
