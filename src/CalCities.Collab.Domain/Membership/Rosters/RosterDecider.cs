namespace CalCities.Collab.Rosters;

/// <summary>An import of a roster, as the stages it can be in.</summary>
public closed record Roster
{
    public sealed record Unbegun : Roster;

    /// <summary>What the file says is being brought in.</summary>
    public sealed record UnderWay : Roster;

    public sealed record Finished : Roster;

    /// <summary>What was brought in is being taken back.</summary>
    public sealed record Undoing : Roster;

    /// <summary>Taken back, because someone asked for it or because it could not be brought in whole.</summary>
    public sealed record Ended : Roster;
}

/// <summary>The rules of an import: begun once by staff, finished or given up by the hub, and taken back once.</summary>
public sealed class RosterDecider : IDecider<Roster, RosterCommand, RosterEvent>
{
    private const int HashLength = 64;

    /// <summary>Ten refusals, each with a person and a group.</summary>
    private const int MaxReasonLength = 5_000;

    public static Roster Initial => new Roster.Unbegun();

    public static Decision<RosterEvent> Decide(Roster state, RosterCommand command, DecisionContext context) =>
        (state, command) switch
        {
            (_, RosterCommand.Begin or RosterCommand.Undo) when RosterRights.Manage.Validate(Relations.Of(context.Actor)) is { } refusal => refusal,
            (_, RosterCommand.Finish or RosterCommand.GiveUp or RosterCommand.FinishUndo) when RosterRights.ByTheHub.Validate(Relations.Of(context.Actor)) is { } refusal => refusal,

            (Roster.Unbegun, RosterCommand.Begin c) => IsHash(c.File) && IsHash(c.Plan) ? new RosterEvent.Begun(c.File, c.Plan, c.People, c.Seats) : RosterRefusals.BadText,
            (_, RosterCommand.Begin) => RosterRefusals.AlreadyBegun,
            (Roster.Unbegun, _) => RosterRefusals.NotBegun,

            (Roster.UnderWay, RosterCommand.Finish) => new RosterEvent.Finished(),
            (Roster.UnderWay, RosterCommand.GiveUp c) => new RosterEvent.GivenUp(Cut(c.Reason)),
            (_, RosterCommand.Finish or RosterCommand.GiveUp) => Decision<RosterEvent>.Accept(),

            (Roster.Finished, RosterCommand.Undo) => new RosterEvent.UndoBegun(),
            (Roster.Undoing or Roster.Ended, RosterCommand.Undo) => Decision<RosterEvent>.Accept(),
            (_, RosterCommand.Undo) => RosterRefusals.NotFinished,
            (Roster.Undoing, RosterCommand.FinishUndo { Refused: { } refused }) => new RosterEvent.PartlyUndone(Cut(refused)),
            (Roster.Undoing, RosterCommand.FinishUndo) => new RosterEvent.Undone(),
            (_, RosterCommand.FinishUndo) => Decision<RosterEvent>.Accept(),
        };

    public static Roster Fold(Roster state, Recorded<RosterEvent> recorded) =>
        recorded.Event switch
        {
            RosterEvent.Begun => new Roster.UnderWay(),
            RosterEvent.Finished => new Roster.Finished(),
            RosterEvent.UndoBegun => new Roster.Undoing(),
            RosterEvent.GivenUp or RosterEvent.Undone or RosterEvent.PartlyUndone => new Roster.Ended(),
        };

    private static string Cut(string reason) => reason.Length <= MaxReasonLength ? reason : reason[..MaxReasonLength];

    private static bool IsHash(string text) => text.Length == HashLength && text.All(char.IsAsciiHexDigitLower);
}
