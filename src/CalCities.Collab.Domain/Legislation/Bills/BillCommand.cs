using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Bills;

/// <summary>Everything that can be asked of a bill.</summary>
public closed record BillCommand : ICommand
{
    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        CheckDeadlines => [CalendarId.Legislature.Stream],
        Renumber { To: { Number: not null } to } => [to.Stream],
        _ => [],
    };

    /// <summary>Takes note of what an extract of the Legislature says of the bill.</summary>
    [Kind("bills.observe")]
    public sealed record Observe(BillObservation Seen) : BillCommand
    {
        /// <summary>The committees' hearings that the hub knew of before: the Assembly says that one is off, and not which.</summary>
        public ImmutableArray<HearingId> Hearings { get; init; } = [];
    }

    /// <summary>Records that the bill's session is over, if it is. ExtractDate: the latest change in an extract that holds it.</summary>
    [Kind("bills.end-session")]
    public sealed record EndSession(DateOnly? ExtractDate) : BillCommand;

    /// <summary>Records which deadline it has missed. ExtractDate is as for <see cref="EndSession"/>.</summary>
    [Kind("bills.check-deadlines")]
    public sealed record CheckDeadlines(DateOnly? ExtractDate) : BillCommand;

    /// <summary>Staff say whether a version is a gut-and-amend, whatever the hub has found.</summary>
    [Kind("bills.rule-on-rewrite")]
    public sealed record RuleOnRewrite(string Version, bool IsRewrite, string Reason) : BillCommand
    {
        /// <summary><see cref="Rewrites.RulingOn"/> as the sender saw it. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>Staff enter a measure that no extract tells of: a rulemaking, a budget item, a federal bill, a ballot measure.</summary>
    [Kind("bills.enter")]
    public sealed record Enter(BillNumber Number, string Subject, MeasureFacts Facts) : BillCommand;

    [Kind("bills.describe")]
    public sealed record Describe(string Subject, MeasureFacts Facts) : BillCommand
    {
        /// <summary>What it corrects, as they were shown it; null where nobody looked.</summary>
        public Describe? Shown { get; init; }
    }

    /// <summary>Its text as it reads from a day on; the file is kept already.</summary>
    [Kind("bills.add-version")]
    public sealed record AddVersion(string Name, DateOnly On, MeasureFile File) : BillCommand;

    /// <summary>What happened to it on a day, and whether it ended with that.</summary>
    [Kind("bills.note")]
    public sealed record Note(DateOnly On, string Text, MeasureEnd? End) : BillCommand
    {
        /// <summary>The stage that it reached with that; null if it stays where it is.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MeasureStage? Stage { get; init; }
    }

    /// <summary>Gives a measure another number, kind or session, or ties it to a bill of the Legislature. Null undoes a tie.</summary>
    [Kind("bills.renumber")]
    public sealed record Renumber(BillId? To) : BillCommand;

    /// <summary>Makes this the successor of a measure, or undoes that; by the hub's rule alone.</summary>
    [Kind("bills.take-over")]
    public sealed record TakeOver(BillId From, bool IsUndone, MeasureCopy? Copy, Byline By) : BillCommand;
}
