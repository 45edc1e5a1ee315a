using System.Collections.Immutable;
using System.Text.Json.Serialization;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Bills;

/// <summary>Everything that can be asked of a bill.</summary>
[GenerateSerializer, Alias("bills.command")]
public abstract record BillCommand : ICommand
{
    private BillCommand() { }

    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        CheckDeadlines => [CalendarId.Legislature.Stream],
        Renumber { To: { Number: not null } to } => [to.Stream],
        _ => [],
    };

    /// <summary>Takes note of what an extract of the Legislature says of the bill.</summary>
    [GenerateSerializer, Immutable, Alias("bills.observe")]
    public sealed record Observe(BillObservation Seen) : BillCommand
    {
        /// <summary>The committees' hearings that the hub knew of before: the Assembly says that one is off, and not which.</summary>
        [Id(1)]
        public ImmutableArray<HearingId> Hearings { get; init; } = [];
    }

    /// <summary>Records that the bill's session is over, if it is. ExtractDate: the latest change in an extract that holds it.</summary>
    [GenerateSerializer, Immutable, Alias("bills.end-session")]
    public sealed record EndSession(DateOnly? ExtractDate) : BillCommand;

    /// <summary>Records which deadline it has missed. ExtractDate is as for <see cref="EndSession"/>.</summary>
    [GenerateSerializer, Immutable, Alias("bills.check-deadlines")]
    public sealed record CheckDeadlines(DateOnly? ExtractDate) : BillCommand;

    /// <summary>Staff say whether a version is a gut-and-amend, whatever the hub has found.</summary>
    [GenerateSerializer, Immutable, Alias("bills.rule-on-rewrite")]
    public sealed record RuleOnRewrite(string Version, bool IsRewrite, string Reason) : BillCommand;

    /// <summary>Staff enter a measure that no extract tells of: a rulemaking, a budget item, a federal bill, a ballot measure.</summary>
    [GenerateSerializer, Immutable, Alias("bills.enter")]
    public sealed record Enter(BillNumber Number, string Subject, MeasureFacts Facts) : BillCommand;

    [GenerateSerializer, Immutable, Alias("bills.describe")]
    public sealed record Describe(string Subject, MeasureFacts Facts) : BillCommand
    {
        /// <summary>What it corrects, as they were shown it; null where nobody looked.</summary>
        [Id(2)]
        public Describe? Shown { get; init; }
    }

    /// <summary>Its text as it reads from a day on; the file is kept already.</summary>
    [GenerateSerializer, Immutable, Alias("bills.add-version")]
    public sealed record AddVersion(string Name, DateOnly On, MeasureFile File) : BillCommand;

    /// <summary>What happened to it on a day, and whether it ended with that.</summary>
    [GenerateSerializer, Immutable, Alias("bills.note")]
    public sealed record Note(DateOnly On, string Text, MeasureEnd? End) : BillCommand
    {
        /// <summary>The stage that it reached with that; null if it stays where it is.</summary>
        [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MeasureStage? Stage { get; init; }
    }

    /// <summary>Gives a measure another number, kind or session, or ties it to a bill of the Legislature. Null undoes a tie.</summary>
    [GenerateSerializer, Immutable, Alias("bills.renumber")]
    public sealed record Renumber(BillId? To) : BillCommand;

    /// <summary>Makes this the successor of a measure, or undoes that; by the hub's rule alone.</summary>
    [GenerateSerializer, Immutable, Alias("bills.take-over")]
    public sealed record TakeOver(BillId From, bool IsUndone, MeasureCopy? Copy, Byline By) : BillCommand;
}
