using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Actions;

/// <summary>
/// Something that a person can do in a meeting. A press sends its command, or opens its form, list or panel. The bar, the names, Other
/// actions and a member's menus all draw these, and <see cref="ActionRunner"/> carries them out.
/// </summary>
public sealed record MeetingAction(string Name, MeetingCommand? Command = null)
{
    /// <summary>Its heading in a list.</summary>
    public string Group { get; init; } = "";

    /// <summary>Shown under its name in a list.</summary>
    public string Detail { get; init; } = "";

    /// <summary>Other words by which a search finds it.</summary>
    public string Keywords { get; init; } = "";

    /// <summary>Why it is not in order now; null if it is.</summary>
    public Reason? Against { get; init; }

    /// <summary>What the chair would rule in order, where the rules of order bar it.</summary>
    public Move? Move { get; init; }

    /// <summary>Said above its fields. With a command and no fields, it is a question that must be answered first.</summary>
    public string? Note { get; init; }

    public ImmutableArray<ActionField> Fields { get; private init; } = [];

    /// <summary>Makes the command from the answers to its fields.</summary>
    public Func<Answers, MeetingCommand>? FromAnswers { get; private init; }

    /// <summary>What its answers are about, where its name and the item don't say: a vote, a motion or a seat.</summary>
    public object? Subject { get; init; }

    /// <summary>The button of its form, if that differs from its name.</summary>
    public string? Button { get; init; }

    /// <summary>Said once it is recorded.</summary>
    public string Done { get; init; } = "";

    /// <summary>The actions that it leads to, as they are at each moment.</summary>
    public Func<Room, IEnumerable<MeetingAction>>? Lists { get; init; }

    public Panel? Panel { get; init; }

    /// <summary>It looks disabled. A press is still sent, so that the chair hears what is missing.</summary>
    public bool IsWaiting { get; init; }

    public bool OpensDialog => Command is null || Note is not null || Panel is not null;

    public MeetingAction? IfInOrder => Against is null ? this : null;

    public MeetingAction Asking(ImmutableArray<ActionField> fields, Func<Answers, MeetingCommand> command) =>
        this with { Fields = fields, FromAnswers = command };
}

/// <summary>A dialog's content that is more than a list or a few fields. <see cref="ActionDialog"/> draws each.</summary>
public enum Panel
{
    Motion,
    Election,
    CheckInSeveral,
    InformalRules,
    SpeakingTimes,
    Floor,
    Agenda,
    ChangeAgenda,
    Roll,
    Results,
    Record,
    Corrections,
}
