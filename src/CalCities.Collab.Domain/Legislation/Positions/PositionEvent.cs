using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions;

/// <summary>
/// Everything that can have happened to the position on a measure. Kinds are added, never changed: the log keeps them for ever.
/// Print: the latest version of the bill that the hub knew of when it was decided; empty when it knew of none.
/// </summary>
public closed record PositionEvent
{
    /// <summary>Number as it reads ("AB 831").</summary>
    [Kind("positions.recommended.v1")]
    public sealed record Recommended(string Number, MotionWords Words, string Analysis, string Print, Byline By) : PositionEvent;

    [Kind("positions.taken-under-policy.v1")]
    public sealed record TakenUnderPolicy(string Number, MotionWords Words, string Policy, string Print, Byline By) : PositionEvent;

    /// <summary>A later word on the same motion (suspended, voted again, voided) takes the place of the one before it.</summary>
    [Kind("positions.resolved.v1")]
    public sealed record Resolved(string Number, BodyMotion By, MotionWords Words, ResolutionStatus Standing, string Print, DateTimeOffset At) : PositionEvent
    {
        /// <summary>What the committee had recommended before, where this takes its later word back; left away in the log where there is nothing, and not told before 2026-12-22.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Earlier? StandsAgain { get; init; }

        /// <summary>It was corrected or entered late, and the committee has voted for another recommendation since.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsOutdated { get; init; }

        /// <summary>Only its date was corrected, and with that perhaps its print. It is no new decision.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsRedated { get; init; }

        /// <summary>The vote was taken on paper, and entered afterward.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsFromPaper { get; init; }
    }

    /// <summary>What a body decided elsewhere on that day, as staff entered it. By: the body, with no motion of the hub; Source: where it is written; ForBoard: it goes on the Board's next agenda.</summary>
    [Kind("positions.decision-entered.v1")]
    public sealed record DecisionEntered(string Number, EnteredFor By, MotionWords Words, DateOnly Day, string Print, string Source, bool ForBoard, Byline Line) : PositionEvent
    {
        /// <summary>It answers what the body's chair had asked of it; left away in the log where it doesn't, and not told before 2026-12-17.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool Answers { get; init; }
    }

    /// <summary>A position from staff's spreadsheet. By is null for staff's own, and Day where the file had none.</summary>
    [Kind("positions.imported.v1")]
    public sealed record Imported(
        string Number, string Import, MotionWords Words, EnteredFor? By, DateOnly? Day, string Print, string Note, Byline Line)
        : PositionEvent;

    /// <summary>An import was undone, and the league has said nothing else of the bill.</summary>
    [Kind("positions.untracked.v1")]
    public sealed record Untracked : PositionEvent;

    /// <summary>Said: the version of the event by which staff had entered it; Name: the body.</summary>
    [Kind("positions.entry-taken-back.v1")]
    public sealed record EntryTakenBack(string Number, long Said, string Name, string Reason, Byline Line) : PositionEvent
    {
        /// <summary>What the body's chair had asked of it, which that entry alone had answered; left away in the log where there is nothing.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Reopening? AsksAgain { get; init; }

        /// <inheritdoc cref="Resolved.StandsAgain" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Earlier? StandsAgain { get; init; }
    }

    [Kind("positions.confirmed.v1")]
    public sealed record Confirmed(string Print, string Reason, string Direction, Byline By) : PositionEvent;

    /// <summary>Words: what the body decided before, to be decided again.</summary>
    [Kind("positions.reaffirmation-asked.v1")]
    public sealed record ReaffirmationAsked(string Number, GroupId Group, MotionWords Words, Byline By) : PositionEvent;

    [Kind("positions.reopened.v1")]
    public sealed record Reopened(string Number, GroupId Group, string Reason, Byline By) : PositionEvent;

    [Kind("positions.tier-set.v1")]
    public sealed record TierSet(Tier? Tier, Byline By) : PositionEvent;

    /// <summary>Staff's plain summary of that print; empty where they removed it.</summary>
    [Kind("positions.summarized.v1")]
    public sealed record Summarized(string Number, string Text, string Print, Byline By) : PositionEvent;

    /// <summary>The measure reached its end. Words: the Legislature's; Asked: the position that was in force then, null when there was none on what it had become.</summary>
    [Kind("positions.concluded.v1")]
    public sealed record Concluded(string Number, Ending End, string Words, Asked? Asked) : PositionEvent;

    /// <summary>The position in force no longer matches the bill's text. IsReplaced: the bill has another subject now.</summary>
    [Kind("positions.went-stale.v1")]
    public sealed record WentStale(string Print, bool IsReplaced) : PositionEvent
    {
        /// <summary>The bill was amended before its position was imported, so nobody is told.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsQuiet { get; init; }
    }

    /// <summary>The print that made it stale turned out to have the same words.</summary>
    [Kind("positions.fresh-again.v1")]
    public sealed record FreshAgain : PositionEvent;

    /// <summary>The measure has this successor. Without a copy, it no longer has.</summary>
    [Kind("positions.passed-on.v1")]
    public sealed record PassedOn(BillId To, PositionCopy? Copy) : PositionEvent;

    /// <summary>An entry of a predecessor's position is new or has changed.</summary>
    [Kind("positions.inherited.v1")]
    public sealed record Inherited(string Number, PositionEntry Word, Confirmation? Confirmation) : PositionEvent;

    /// <summary>The measure has not ended after all.</summary>
    [Kind("positions.resumed.v1")]
    public sealed record Resumed : PositionEvent;

    /// <summary>Measure: empty when it is not on the ballot after all.</summary>
    [Kind("positions.put-on-ballot.v1")]
    public sealed record PutOnBallot(string Number, string Measure, Byline By) : PositionEvent;
}

/// <summary>How a measure can end.</summary>
public enum Ending
{
    Chaptered = 0,
    Vetoed = 1,
    Died = 2,
    /// <summary>Of a measure that staff entered: the agency, Congress or the voters said yes.</summary>
    Adopted = 3,
    NotAdopted = 4,
}

/// <summary>What the league asked of a measure, and the body that decided so; null: staff, under existing policy.</summary>
public sealed record Asked(MotionWords Words, string? Body);

/// <summary>A motion of a body on an item of one of its meetings; Vote: the one that brought it where it stands.</summary>
public sealed record BodyMotion(GroupId Group, string Name, GroupPower Power, MeetingId Meeting, int Motion, int Item, int Vote)
{
    internal bool IsSameAs(BodyMotion other) => (Group, Meeting, Motion, Item) == (other.Group, other.Meeting, other.Motion, other.Item);
}

/// <summary>A committee's recommendation that waits for the Board again. Said: the version of the event that told it; By has no meeting where staff had entered it.</summary>
public sealed record Earlier(long Said, BodyMotion By, MotionWords Words, string Print);

/// <summary>The body whose decision was entered, as it was then.</summary>
public sealed record EnteredFor(GroupId Group, string Name, GroupPower Power);

/// <summary>How much a measure matters to the league (docs/domain/league.md).</summary>
public enum Tier
{
    Hot = 0,
    Priority = 1,
    Watch = 2,
}
