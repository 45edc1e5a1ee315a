namespace CalCities.Collab.Positions;

/// <summary>The league's imports of positions. There is one such stream.</summary>
public readonly record struct PositionImportsId(string Value)
    : IAggregateId<PositionImportCommand, PositionImportEvent>, IViewedId<PositionImportsVisibility, PositionImports, PositionImportEvent>
{
    public const string StreamType = "position-imports";

    public static PositionImportsId League => new("league");

    public StreamId Stream => new(StreamType, Value);

    public override string ToString() => Value;
}

/// <summary>Everything that can be asked of the imports of positions.</summary>
public closed record PositionImportCommand : ICommand
{
    /// <summary>Records a whole file at once. The hub's rules then take each row to its bill.</summary>
    [Kind("spreadsheets.apply")]
    public sealed record Apply(string Id, ImmutableArray<ImportedRow> Rows) : PositionImportCommand;

    /// <summary>Takes back the latest import that stands. What someone has changed since stays.</summary>
    [Kind("spreadsheets.undo")]
    public sealed record Undo(string Id) : PositionImportCommand;
}

/// <summary>Everything that can have happened to imports. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record PositionImportEvent
{
    [Kind("spreadsheets.applied.v1")]
    public sealed record Applied(string Id, ImmutableArray<ImportedRow> Rows, Byline By) : PositionImportEvent;

    /// <summary>It repeats the import's rows, since a policy sees only the event.</summary>
    [Kind("spreadsheets.undone.v1")]
    public sealed record Undone(string Id, ImmutableArray<ImportedRow> Rows, Byline By) : PositionImportEvent;
}

public sealed record PositionImport(string Id, ImmutableArray<ImportedRow> Rows, Byline By, DateTimeOffset At, bool IsUndone);

/// <summary>The recent imports, the latest first.</summary>
public sealed record PositionImports(ImmutableArray<PositionImport> Recent) : IView<PositionImports, PositionImportEvent>
{
    /// <summary>Each keeps its rows, so that it can be undone.</summary>
    public const int MaxRecent = 10;

    public static PositionImports None { get; } = new([]);

    /// <summary>The one that can be undone.</summary>
    public PositionImport? Latest => Recent.FirstOrDefault(import => !import.IsUndone);

    public static PositionImports Blank(StreamId stream) => None;

    public static PositionImports Fold(PositionImports view, Recorded<PositionImportEvent> recorded) => recorded.Event switch
    {
        PositionImportEvent.Applied e => new([new(e.Id, e.Rows, e.By, recorded.Time, IsUndone: false), .. view.Recent.Take(MaxRecent - 1)]),
        PositionImportEvent.Undone e => new([.. view.Recent.Select(one => one.Id == e.Id ? one with { IsUndone = true } : one)]),
    };

    public PositionImport? Find(string id) => Recent.FirstOrDefault(import => import.Id == id);
}

/// <summary>Imports are for staff alone. Members see the positions that came of them.</summary>
public sealed class PositionImportsVisibility : IVisibility<PositionImports, PositionImportEvent>
{
    public static PositionImports? For(Viewer viewer, PositionImports view) =>
        PositionImportRights.Import.Allows(Relations.Of(viewer.Profile)) ? view : null;

    public static Recorded<PositionImportEvent>? For(Viewer viewer, PositionImports view, Recorded<PositionImportEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
