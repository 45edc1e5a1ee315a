namespace CalCities.Collab.Design.Seats;

/// <summary>What a seat shows. Each kind has its own shape in icons.svg, under its name in lower case.</summary>
public enum SeatKind
{
    Empty,
    Yes,
    No,
    Abstain,

    /// <summary>The seat has voted, and the tally is hidden.</summary>
    Voted,
    Support,
    Amend,
    Oppose,
}

/// <param name="Label">What the key calls these seats, such as "to vote". Empty leaves them out of the key.</param>
public readonly record struct SeatGroup(SeatKind Kind, int Count, string Label);

/// <param name="Name">Null where the chart has no room for names.</param>
/// <param name="Key">A class for its label, by which a page can point out its reader's own seat.</param>
public readonly record struct SeatName(string? Name, string Key);

/// <summary>People who vote or take a side, counted for a <see cref="SeatChart"/>.</summary>
/// <param name="Groups">From left to right.</param>
/// <param name="Figure">The large number in the middle, such as "17–8".</param>
/// <param name="Sentence">All of the chart's facts as text.</param>
public sealed record SeatCount(ImmutableArray<SeatGroup> Groups, string Figure, string Sentence)
{
    /// <summary>The words that complete the figure, such as "have a stance".</summary>
    public string Caption { get; init; } = "";

    /// <summary>The votes that are needed, such as "19 needed". Empty if that isn't known.</summary>
    public string Needed { get; init; } = "";

    /// <summary>True if the league wants a vote to fail, so that No is green and Yes is red.</summary>
    public bool WantsNo { get; init; }

    /// <summary>So many seats from the left have a green line over them, as those that would carry a motion.</summary>
    public int Majority { get; init; }

    /// <summary>Whose each seat is, from left to right. Empty if that isn't shown.</summary>
    public ImmutableArray<SeatName> Names { get; init; } = [];

    public int Total => Groups.Sum(group => group.Count);

    /// <summary>All that is shown of a vote whose tally is hidden.</summary>
    public static SeatCount OfTurnout(int answered, int all)
    {
        var ofAll = FormattableString.Invariant($"of {all} {Plural.Word(answered, "has", "have")} answered");
        var figure = FormattableString.Invariant($"{answered}");
        ImmutableArray<SeatGroup> groups = [new(SeatKind.Voted, answered, "answered"), new(SeatKind.Empty, all - answered, "to vote")];
        return new SeatCount(groups, figure, $"{figure} {ofAll}.") { Caption = ofAll };
    }
}
