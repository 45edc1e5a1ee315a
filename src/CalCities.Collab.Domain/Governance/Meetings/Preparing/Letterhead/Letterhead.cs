namespace CalCities.Collab.Meetings.Preparing;

/// <summary>The league's name, and the notices that every agenda prints. An empty notice is left out.</summary>
public sealed record Letterhead(string League, string OpenMeetings, string Comment, string Accommodations)
    : IView<Letterhead, LetterheadEvent>
{
    public const int MaxNoticeLength = 1_500;

    /// <summary>What a hub starts with.</summary>
    public static Letterhead Usual { get; } = new(
        "League of California Cities",
        "The public may attend this meeting. The body acts only on the items of this agenda, unless it first finds that another item "
        + "can’t wait. The reports that are public are in the agenda packet.",
        "You may speak on an item before the vote on it, and on other matters during public comment. Tell the clerk that you wish to "
        + "speak, in the room or online. The chair may limit each speaker’s time.",
        "If you need an accommodation because of a disability, or this agenda in another format, contact the league’s office as early "
        + "as you can, if possible two business days before the meeting.");

    /// <summary>A private caucus doesn't invite the public.</summary>
    public Letterhead For(SeatPrivacy? privacy) => privacy is { IsRosterPrivate: true }
        ? this with { OpenMeetings = "This meeting and its agenda are for the caucus’s members and their invited guests." }
        : this;

    public static Letterhead Blank(StreamId stream) => Usual;

    public static Letterhead Fold(Letterhead view, Recorded<LetterheadEvent> recorded) => ((LetterheadEvent.Changed)recorded.Event).To;
}

/// <summary>A hub has one letterhead.</summary>
public readonly record struct LetterheadId(string Value)
    : IAggregateId<LetterheadCommand, LetterheadEvent>, IViewedId<LetterheadVisibility, Letterhead, LetterheadEvent>,
        IFactId<LetterheadFact>
{
    public const string StreamType = "letterhead";

    public static LetterheadId League { get; } = new("league");

    public StreamId Stream => new(StreamType, Value);

    public override string ToString() => Value;
}

public sealed record LetterheadFact(Letterhead Text) : Fact
{
    internal static Letterhead? In(DecisionContext context) => context.GetFact<LetterheadFact>(LetterheadId.League.Stream)?.Text;
}

public closed record LetterheadCommand : ICommand
{
    /// <summary>Agendas that are posted, and meetings whose roll is open, keep the words that they have.</summary>
    [Kind("letterhead.change")]
    public sealed record Change(string League, string OpenMeetings, string Comment, string Accommodations) : LetterheadCommand;
}

public closed record LetterheadEvent
{
    [Kind("letterhead.changed.v1")]
    public sealed record Changed(Letterhead To) : LetterheadEvent;
}

public sealed class LetterheadVisibility : IVisibility<Letterhead, LetterheadEvent>
{
    public static Letterhead? For(Viewer viewer, Letterhead view) =>
        LetterheadRights.See.Allows(Relations.Of(viewer.Profile) | ActorKinds.OtherMember) ? view : null;

    public static Recorded<LetterheadEvent>? For(Viewer viewer, Letterhead view, Recorded<LetterheadEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
