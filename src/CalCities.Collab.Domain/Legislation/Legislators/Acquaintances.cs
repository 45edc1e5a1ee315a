using CalCities.Collab.Groups;

namespace CalCities.Collab.Legislators;

/// <summary>The officials who know one legislator well, by that legislator's id.</summary>
public readonly record struct AcquaintancesId(string Value)
    : IAggregateId<AcquaintanceCommand, AcquaintanceEvent>, IViewedId<AcquaintanceVisibility, AcquaintanceView, AcquaintanceEvent>
{
    public StreamId Stream => new("acquaintances", Value);

    public static AcquaintancesId Of(LegislatorId legislator) => new(legislator.Value);

    public override string ToString() => Value;
}

public closed record AcquaintanceCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this is Note ? [LegislatureId.California.Stream] : [];

    /// <summary>"I know this legislator well." How: may be empty.</summary>
    [Kind("acquaintances.note")]
    public sealed record Note(string How) : AcquaintanceCommand;

    [Kind("acquaintances.remove")]
    public sealed record Remove : AcquaintanceCommand;
}

public closed record AcquaintanceEvent
{
    [Kind("acquaintances.noted.v1")]
    public sealed record Noted(MemberId Member, string How, Byline By) : AcquaintanceEvent;

    [Kind("acquaintances.removed.v1")]
    public sealed record Removed(MemberId Member) : AcquaintanceEvent;
}

/// <summary>Each official's latest note.</summary>
public sealed record AcquaintanceView(ImmutableArray<AcquaintanceEvent.Noted> Notes) : IView<AcquaintanceView, AcquaintanceEvent>
{
    public static AcquaintanceView Nobody { get; } = new([]);

    public AcquaintanceEvent.Noted? Of(MemberId member) => Notes.FirstOrDefault(note => note.Member == member);

    public static AcquaintanceView Blank(StreamId stream) => Nobody;

    public static AcquaintanceView Fold(AcquaintanceView view, Recorded<AcquaintanceEvent> recorded) => recorded.Event switch
    {
        AcquaintanceEvent.Noted e => new(view.Notes.RemoveAll(note => note.Member == e.Member).Add(e)),
        AcquaintanceEvent.Removed e => new(view.Notes.RemoveAll(note => note.Member == e.Member)),
    };
}

public sealed class AcquaintanceDecider : IDecider<AcquaintanceView, AcquaintanceCommand, AcquaintanceEvent>
{
    /// <summary>A sentence or two.</summary>
    public const int MaxNoteLength = 300;

    public static AcquaintanceView Initial => AcquaintanceView.Nobody;

    public static Decision<AcquaintanceEvent> Decide(AcquaintanceView state, AcquaintanceCommand command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person by || !LegislatorRights.MayKnow(by.Profile))
            return LegislatorRefusals.OnlyOfficials;
        if (command is not AcquaintanceCommand.Note note)
            return state.Of(by.Member) is null ? Decision<AcquaintanceEvent>.Accept() : new AcquaintanceEvent.Removed(by.Member);
        var how = PlainText.Line(note.How);
        if (LegislatureFact.In(context).Find(new(context.To.Key)) is null)
            return LegislatorRefusals.NoSuchLegislator;
        if (how.Length > MaxNoteLength)
            return LegislatorRefusals.BadNote;
        if (state.Of(by.Member)?.How == how)
            return Decision<AcquaintanceEvent>.Accept();
        return new AcquaintanceEvent.Noted(by.Member, how, Byline.Of(by.Profile, GroupId.Board));
    }

    public static AcquaintanceView Fold(AcquaintanceView state, Recorded<AcquaintanceEvent> recorded) =>
        AcquaintanceView.Fold(state, recorded);
}

/// <summary>Staff see all notes, and an official their own.</summary>
public sealed class AcquaintanceVisibility : IVisibility<AcquaintanceView, AcquaintanceEvent>
{
    public static bool NumbersAnswers => false;

    public static AcquaintanceView? For(Viewer viewer, AcquaintanceView view) =>
        SeesAll(viewer) ? view : view.Of(viewer.Member) is { } own ? new([own]) : null;

    public static Recorded<AcquaintanceEvent>? For(Viewer viewer, AcquaintanceView view, Recorded<AcquaintanceEvent> recorded) =>
        SeesAll(viewer) || recorded.Actor.Member == viewer.Member ? recorded : null;

    private static bool SeesAll(Viewer viewer) => LegislatorRights.SeeWhoKnows.Allows(Relations.Of(viewer.Profile));
}
