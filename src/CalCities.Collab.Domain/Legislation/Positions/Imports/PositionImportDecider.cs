using CalCities.Collab.Groups;

namespace CalCities.Collab.Positions;

/// <summary>The rules of imports: each is recorded whole and once, and they are undone from the latest back.</summary>
public sealed class PositionImportDecider : IDecider<PositionImports, PositionImportCommand, PositionImportEvent>
{
    /// <summary>More than the league tracks in a session.</summary>
    public const int MaxRows = 2_000;

    public static PositionImports Initial => PositionImports.None;

    public static Decision<PositionImportEvent> Decide(PositionImports state, PositionImportCommand command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person person || !PositionImportRights.Import.Allows(Relations.Of(person)))
            return PositionImportRefusals.OnlyStaffImport;
        if (context.To != PositionImportsId.League.Stream)
            return PositionImportRefusals.OnlyByImport;
        var by = Byline.Of(person.Profile, GroupId.Board);
        return command switch
        {
            PositionImportCommand.Apply c => Apply(state, c, by),
            PositionImportCommand.Undo c => Undo(state, c, by),
        };
    }

    public static PositionImports Fold(PositionImports state, Recorded<PositionImportEvent> recorded) =>
        PositionImports.Fold(state, recorded);

    private static Decision<PositionImportEvent> Apply(PositionImports state, PositionImportCommand.Apply c, Byline by)
    {
        if (state.Find(c.Id) is not null)
            return Decision<PositionImportEvent>.Accept();
        if (!new CommandId(c.Id).IsAcceptable || c.Rows.IsDefaultOrEmpty || c.Rows.Length > MaxRows || !c.Rows.All(IsWellFormed))
            return PositionImportRefusals.BadRows;
        if (c.Rows.Select(row => row.Bill).ToHashSet().Count < c.Rows.Length)
            return PositionImportRefusals.BadRows;
        return new PositionImportEvent.Applied(c.Id, c.Rows, by);
    }

    private static Decision<PositionImportEvent> Undo(PositionImports state, PositionImportCommand.Undo c, Byline by)
    {
        if (state.Find(c.Id) is { IsUndone: true })
            return Decision<PositionImportEvent>.Accept();
        if (state.Latest is not { } latest || latest.Id != c.Id)
            return PositionImportRefusals.NotLatest;
        return new PositionImportEvent.Undone(c.Id, latest.Rows, by);
    }

    private static bool IsWellFormed(ImportedRow? row) =>
        row is { Bill.Number: not null, Areas.IsDefault: false, Rewrite: not null }
        && (row.Position is null || ImportRules.ValidateWords(row.Position) is null)
        && Enum.IsDefined(row.Tier?.From ?? default) && Enum.IsDefined(row.Tier?.To ?? default);
}
