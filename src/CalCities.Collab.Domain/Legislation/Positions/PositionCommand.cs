using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>Everything that can be asked of the position on a measure.</summary>
public closed record PositionCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.NeedsFor(StreamId to) => this switch
    {
        EnterDecision c => [new BillId(to.Key).Stream, c.Group.Stream],
        Import { Position.Body: { } body } => [new BillId(to.Key).Stream, body.Stream],
        _ => [new BillId(to.Key).Stream],
    };

    /// <summary>What staff advise the bodies to decide, and why.</summary>
    [Kind("positions.recommend")]
    public sealed record Recommend(MotionWords Words, string Analysis) : PositionCommand
    {
        /// <summary><see cref="PositionView.StaffText"/> as its writer saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Staff take a position that the league's existing policy settles already (docs/domain/league.md); it is cited.</summary>
    [Kind("positions.take-under-policy")]
    public sealed record TakeUnderPolicy(MotionWords Words, string Policy) : PositionCommand
    {
        /// <summary>The sender saw no position in force, so it must not replace one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsFirst { get; init; }

        /// <inheritdoc cref="Recommend.Replaces" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>
    /// Staff enter what a body decided elsewhere than by a vote in the hub: that day, on this version of the bill (empty where the hub has none). Source: where it is
    /// written, such as the minutes or a link to them. ForBoard: a committee's recommendation goes on the Board's next agenda.
    /// </summary>
    [Kind("positions.enter-decision")]
    public sealed record EnterDecision(GroupId Group, MotionWords Words, DateOnly Day, string Print, string Source, bool ForBoard) : PositionCommand;

    /// <summary>Staff take back what they entered, or took under existing policy, by mistake. Said: which word.</summary>
    [Kind("positions.take-back-entry")]
    public sealed record TakeBackEntry(long Said, string Reason) : PositionCommand;

    /// <summary>One row of the import with this id; by the hub's rule alone. By: who of staff imported it.</summary>
    [Kind("positions.import")]
    public sealed record Import(string Id, PastPosition? Position, TierChange? Tier, Byline By) : PositionCommand;

    /// <summary>Takes back what that import brought; by the hub's rule alone.</summary>
    [Kind("positions.undo-import")]
    public sealed record UndoImport(string Id, TierChange? Tier, Byline By) : PositionCommand;

    /// <summary>What a body's motion means for the measure from now on; by the hub's rule alone. At: when it was decided.</summary>
    [Kind("positions.resolve")]
    public sealed record Resolve(BodyMotion By, MotionWords Words, ResolutionStatus Standing, DateTimeOffset At) : PositionCommand
    {
        /// <inheritdoc cref="PositionEvent.Resolved.IsRedated" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsRedated { get; init; }

        /// <summary>The vote was taken on paper, and entered afterward.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsFromPaper { get; init; }
    }

    /// <summary>The measure has reached its end, in the Legislature's words; by the hub's rule alone.</summary>
    [Kind("positions.conclude")]
    public sealed record Conclude(Ending End, string Words) : PositionCommand;

    /// <summary>The measure goes on: that it had ended was a mistake of staff's; by the hub's rule alone.</summary>
    [Kind("positions.resume")]
    public sealed record Resume : PositionCommand;

    /// <summary>Records whether the position in force still matches the bill's text; by the hub's rule alone.</summary>
    [Kind("positions.check-freshness")]
    public sealed record CheckFreshness : PositionCommand;

    /// <summary>Staff say that the position in force still applies to the latest text, why, and under which direction of the body.</summary>
    [Kind("positions.confirm")]
    public sealed record Confirm(string Reason, string Direction) : PositionCommand
    {
        /// <summary>The latest version of the bill that they were shown; null where nobody looked.</summary>
        public string? Shown { get; init; }
    }

    /// <summary>The chair of the body that decided puts it before the body again: whether it stands on the latest text.</summary>
    [Kind("positions.ask-reaffirmation")]
    public sealed record AskReaffirmation(GroupId Group) : PositionCommand;

    /// <summary>The chair of the body that decided opens it anew on the body's next agenda.</summary>
    [Kind("positions.reopen")]
    public sealed record Reopen(GroupId Group, string Reason) : PositionCommand;

    /// <summary>How much the measure matters to the league; null: no longer listed.</summary>
    [Kind("positions.set-tier")]
    public sealed record SetTier(Tier? Tier) : PositionCommand;

    /// <summary>Staff say in plain words what the measure does; an empty text removes it.</summary>
    [Kind("positions.summarize")]
    public sealed record Summarize(string Text) : PositionCommand
    {
        /// <summary>The summary that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>It has qualified for the ballot, as this measure ("Proposition 33, November 2028"); empty: it has not. From then on the league asks nobody for letters or calls on it.</summary>
    [Kind("positions.put-on-ballot")]
    public sealed record PutOnBallot(string Measure) : PositionCommand
    {
        /// <summary>The name that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Hands the position to the measure's successor, if it has one; by the hub's rule alone.</summary>
    [Kind("positions.pass-on")]
    public sealed record PassOn(Byline? RenumberedBy) : PositionCommand;

    /// <summary>Takes a predecessor's position, or without a copy gives it back; by the hub's rule alone.</summary>
    [Kind("positions.inherit")]
    public sealed record Inherit(BillId From, PositionCopy? Copy) : PositionCommand;
}
