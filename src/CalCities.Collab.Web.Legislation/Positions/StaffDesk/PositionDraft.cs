using CalCities.Collab.Voting;

namespace CalCities.Collab.Positions.StaffDesk;

/// <summary>A position that staff are about to give to one bill or many. It outlasts its dialog.</summary>
/// <param name="present">What it begins with. Who decided, when and why are always asked anew.</param>
public sealed class PositionDraft(MotionWords? present)
{
    private readonly (Position? Position, string Condition) start = (present?.Position, present?.Condition ?? "");

    /// <summary>The condition of the bill's present position doesn't pass to another position, unless she has rewritten it.</summary>
    public Position? Position
    {
        get;
        set
        {
            if (Condition == PresentConditionOf(field))
                Condition = PresentConditionOf(value);
            field = value;
        }
    } = present?.Position;

    public string Condition { get; set; } = present?.Condition ?? "";

    /// <summary>The id of the body that decided; empty for staff under existing policy.</summary>
    public string Body { get; set; } = "";

    public DateOnly? Day { get; set; }

    /// <summary>The policy, or where the body's decision is written.</summary>
    public string Note { get; set; } = "";

    /// <summary>Staff can watch a bill without a policy.</summary>
    public bool NeedsNote => Body != "" || Position is not Voting.Position.Watch;

    /// <summary>Its dialog was opened again with these answers, which aren't saved.</summary>
    public bool IsResumed { get; set; }

    internal bool IsEdited => (Position, Condition) != start || Body != "" || Note != "";

    internal MotionWords Words => new(Position, Condition, "");

    internal PositionDraft Copy() => (PositionDraft)MemberwiseClone();

    internal PositionCommand For(LeagueBill bill)
    {
        if (Body != "" && Day is { } day)
            return new PositionCommand.EnterDecision(new(Body), Words, day, ImportRules.PrintOn(day, bill.Bill.Prints), Note, false);
        var policy = NeedsNote || Note.Trim() != "" ? Note : PositionWords.WhyWatched;
        return new PositionCommand.TakeUnderPolicy(Words, policy) { IsFirst = bill.Said.InForce is null };
    }

    private string PresentConditionOf(Position? position) => position == start.Position ? start.Condition : "";
}
