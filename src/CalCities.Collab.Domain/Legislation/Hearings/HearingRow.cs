using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Hearings;

/// <summary>A bill on a hearing's agenda.</summary>
/// <param name="ByLeague">The league has said something about it.</param>
/// <param name="ForLetters">It has had a position that asks for letters.</param>
public sealed record HearingBillRow(
    BillId Bill, string Number, HearingStatus Standing, DateOnly? MovedTo, bool ByLeague, bool ForLetters)
{
    /// <summary>Since when its standing is told; null where only a roll call named the bill.</summary>
    public DateTimeOffset? Told { get; init; }

    /// <summary>The room or the Legislature has said what happened to it.</summary>
    public bool IsHeard { get; init; }

    /// <inheritdoc cref="BillHeard.IsFinished"/>
    public bool IsFinished { get; init; }

    public DateTimeOffset? LastReport { get; init; }

    /// <summary>Its <see cref="BillHeard.ConfirmedOutcome"/>, without the members' names.</summary>
    public HearingOutcome? Outcome { get; init; }

    /// <summary>Empty where the hub doesn't have the bill.</summary>
    public string Subject { get; init; } = "";

    /// <inheritdoc cref="Subject"/>
    public string Authors { get; init; } = "";
}

/// <summary>A hearing in a list.</summary>
/// <param name="Committee">As people say it: "Assembly Local Government".</param>
/// <param name="Clock">Null where it begins after something else.</param>
/// <param name="LastReportAt">When the last report came from the room.</param>
/// <param name="Count">All bills that are still to be heard. Bills holds those that matter to someone here.</param>
public sealed record HearingRow(
    HearingId Hearing, string Committee, TimeOnly? Clock, string Room, bool IsCancelled, DateTimeOffset LettersDue, bool IsDueKnown,
    DateTimeOffset? LastReportAt, int Count, ImmutableArray<HearingBillRow> Bills)
{
    /// <summary>Committees finish in some hours; without a word for longer it is over or nobody is there.</summary>
    private static readonly TimeSpan Silence = TimeSpan.FromHours(3);

    /// <summary>A hearing may end after midnight; what is told in the morning was missed the day before.</summary>
    private static readonly TimeSpan Night = TimeSpan.FromHours(5);

    /// <summary>When it begins, as the Legislature or staff wrote it: "Upon adjournment of Session". Empty where nobody has said.</summary>
    public string TimeWords { get; init; } = "";

    /// <summary>What follows <see cref="LettersDue"/> wherever it is shown; empty once staff have checked it.</summary>
    public string DueMark => LetterRule.Mark(IsDueKnown);

    /// <summary>Every bill that was to be heard has its result.</summary>
    public bool IsOver { get; init; }

    public bool IsLive(DateTimeOffset now) => !IsOver && LastReportAt is { } heard && now - heard < Silence
        && (California.Day(heard) == Hearing.Day || California.Day(heard - Night) == Hearing.Day);
}

/// <summary>Some hearings, by day and hour.</summary>
public sealed record HearingList(ImmutableArray<HearingRow> Rows)
{
    /// <summary>Each bill's hearings, which then hold that bill alone.</summary>
    public ILookup<BillId, HearingRow> ByBill() =>
        Rows.SelectMany(row => row.Bills, (row, bill) => row with { Bills = [bill] }).ToLookup(row => row.Bills[0].Bill);
}
