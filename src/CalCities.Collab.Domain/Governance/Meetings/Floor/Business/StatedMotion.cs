using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A motion that is pending. Wording counts its words' changes from 1.</summary>
public sealed record StatedMotion(int Motion, int? Item, MemberId Mover, MotionKind Kind, MotionWords Words, int Wording, MemberId? Second,
    ImmutableArray<int> Covers)
{
    /// <summary>Who moved it, as the seat was called then, and by whom it was entered, if by another.</summary>
    public string MovedBy { get; init; } = "";

    /// <summary>Likewise; empty without a second.</summary>
    public string SecondedBy { get; init; } = "";

    /// <summary>It was seconded, needs no second, or the chair goes on without one.</summary>
    public bool IsTakenUp { get; init; }

    public bool IsDebated { get; init; }

    public bool IsDebateClosed { get; init; }

    /// <summary>Where a motion to refer or postpone sends its item; null for any other.</summary>
    public Destination? To { get; init; }

    /// <summary>Set where it is a nomination that the chair has put to the vote.</summary>
    public ElectionMotion? Elects { get; init; }

    /// <summary>Its words were changed. A reconsideration gives them a new number, and changes none.</summary>
    public bool IsAmended { get; init; }

    /// <summary>Other items that it decides in the same words.</summary>
    public ImmutableArray<int> AlsoOn { get; init; } = [];

    /// <summary>Those of its items that are ballot measures. On a consent calendar, only those that recommend a position.</summary>
    public ImmutableArray<int> BallotItems { get; init; } = [];

    /// <summary>Adopted, it ends its item without deciding it.</summary>
    internal bool EndsItem => Kind is MotionKind.Table or MotionKind.ObjectToConsideration or MotionKind.Refer or MotionKind.Postpone;

    /// <summary>The items that it decides: those of its consent calendar, or its own and those joined to that.</summary>
    public ImmutableArray<int> Items => Covers.IsEmpty && Item is { } own ? [own, .. AlsoOn] : Covers;

    internal StatedMotion Reworded(MotionWords words) =>
        this with { Words = words, Wording = Wording + 1, IsAmended = IsAmended || words != Words };

    /// <summary>Back before the body after it was voted on.</summary>
    internal StatedMotion Reopened() => this with { IsTakenUp = true, IsDebated = true, IsDebateClosed = false };

    /// <summary>Made on this item, or on a consent calendar with it.</summary>
    public bool IsOn(int item) => Item == item || Covers.Contains(item) || AlsoOn.Contains(item);
}
