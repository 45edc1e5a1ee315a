using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.Bills;

/// <summary>What other slices may know of a bill: "AB 831", its subject, and its prints, the latest first.</summary>
public sealed record BillFact(string Number, string Subject) : Fact
{
    public ImmutableArray<BillPrint> Prints { get; init; } = [];

    /// <summary>Who leads it: "Gabriel and Wiener"; empty when not told.</summary>
    public string Authors { get; init; } = "";

    /// <summary>It became law, was vetoed or adopted, or died, or its session has ended.</summary>
    public bool HasEnded { get; init; }

    /// <summary>Where the Legislature's record has it.</summary>
    public BillStage? Stage { get; init; }

    /// <inheritdoc cref="BillView.Successor" />
    public BillId? Successor { get; init; }

    /// <inheritdoc cref="MeasureFacts.Recipient" />
    public string? Recipient { get; init; }

    /// <summary>Its subject and docket, where only the hub knows it by its number; otherwise null.</summary>
    public string? OutsideName { get; init; }

    /// <summary>Why nothing new can start under this number; null if it can.</summary>
    public Refusal? ValidateNotRenumbered() => Successor is { } successor ? BillRefusals.Renumbered(successor) : null;
}

/// <param name="Holder">The code of the committee or floor that has the bill; empty for the Governor, and null between steps.</param>
/// <param name="IsStopped">See <see cref="BillStatus.IsStopped"/>.</param>
public sealed record BillStage(string? Holder, bool IsStopped);

/// <summary>A print of a bill, and since when the hub has known of it. Action and subject are empty where unknown.</summary>
/// <param name="Order">Counts down from 99, the first print.</param>
/// <param name="Action">"Amended Senate".</param>
public sealed record BillPrint(string Id, int Order, DateOnly Date, string Action, string Subject, DateTimeOffset Since)
{
    /// <summary>The hash of its text, the same for two prints with the same words; empty until the hub has the text.</summary>
    public string Text { get; init; } = "";

    /// <summary>What its relating clause names; empty where not told.</summary>
    public string Relating { get; init; } = "";

    /// <summary>When the hub learned that its text was corrected without a new version; null if it never was.</summary>
    public DateTimeOffset? Corrected { get; init; }

    /// <summary>Null until the hub has its text.</summary>
    public PrintOutline? Outline { get; init; }

    /// <summary>Whether staff have ruled it a gut-and-amend; null if they have not ruled.</summary>
    public bool? IsRuledRewrite { get; init; }

    /// <summary>Whether another print has the very same words: only authors, dates or numbers differ.</summary>
    public bool HasWordsOf(BillPrint other) => Text.Length > 0 && Text == other.Text;

    /// <summary>Whether one of these later prints is a gut-and-amend of it.</summary>
    public bool IsRewrittenIn(IEnumerable<BillPrint> later) => Rewrites.Since(this, later);

    /// <summary>Whether its words may differ from the print before it. An enrolled or chaptered print repeats the last one.</summary>
    public bool IsNewText => !Action.StartsWith("Enrolled", StringComparison.OrdinalIgnoreCase)
        && !Action.StartsWith("Chaptered", StringComparison.OrdinalIgnoreCase);
}
