namespace CalCities.Collab.Meetings.Record;

/// <summary>A meeting's minutes as deciding needs them.</summary>
/// <param name="Lines">The versions of the events that the clerk may write paragraphs about.</param>
/// <param name="Corrections">When lines were reworded, which only older logs have.</param>
public sealed record MinutesState(ImmutableSortedSet<long> Lines, ImmutableArray<DateTimeOffset> Corrections, Approval? Approved)
{
    public static MinutesState Draft { get; } = new([], [], null);

    /// <summary>How often the clerk has written each paragraph, by its <see cref="ParagraphKey"/>.</summary>
    public ImmutableSortedDictionary<string, int> Revisions { get; init; } =
        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal);

    /// <summary>The staff who attended, as the clerk typed them.</summary>
    public string Staff { get; init; } = "";

    public Publication Publication { get; init; }

    /// <summary>Corrections that wait for a second officer, by the version of the event that proposed each.</summary>
    public ImmutableSortedDictionary<long, MeetingEvent.CorrectionProposed> Proposed { get; init; } =
        ImmutableSortedDictionary<long, MeetingEvent.CorrectionProposed>.Empty;

    /// <summary>How often a fact was corrected or a step undone.</summary>
    public int FactsCorrected { get; init; }

    /// <summary>What was typed for the minutes during the meeting, by item.</summary>
    public ImmutableSortedDictionary<int, string> Notes { get; init; } = ImmutableSortedDictionary<int, string>.Empty;

    public bool ArePublic => Publication == Publication.AlsoAsDraft || (Publication == Publication.OnceFinal && AreFinal);

    /// <summary>The body approved the log, line by line, before there were action minutes. That text stays its minutes.</summary>
    public bool AreTheLog => Approved?.IsOfTheLog() == true;

    /// <summary>Approved, with no corrections left to enter: they don't change anymore.</summary>
    public bool AreFinal => Approved is { AwaitsCorrections: false };

    /// <summary>Their numbers. Final minutes have none: the body's approval has answered them.</summary>
    public IEnumerable<long> OpenDisputes() =>
        Proposed.Where(waiting => !AreFinal && waiting.Value.Proposal.Dispute is not null).Select(waiting => waiting.Key);

    internal int RevisionOf(ParagraphKey key) => Revisions.GetValueOrDefault(key.ToString());

    internal MinutesState Revised(ParagraphKey key) => this with { Revisions = Revisions.SetItem(key.ToString(), RevisionOf(key) + 1) };
}

/// <summary>The vote of a later meeting that adopted the minutes, and when; Corrections: how many had been made by then.</summary>
public sealed record Approval(MeetingId In, int Vote, string Title, DateTimeOffset Adopted, int Corrections)
{
    /// <summary>The motion said so, or the clerk had corrected them before the vote.</summary>
    public bool IsAsCorrected => Corrections > 0 || WasMovedAsCorrected;

    public bool WasMovedAsCorrected { get; init; }

    /// <summary>The clerk has yet to finish entering the corrections.</summary>
    public bool AwaitsCorrections { get; init; }

    public MinutesForm Form { get; init; }

    /// <summary>The later votes that amended them.</summary>
    public ImmutableList<MeetingEvent.MinutesAmended> Amendments { get; init; } = [];

    /// <summary>Null unless that vote approved or amended the minutes.</summary>
    internal DateTimeOffset? TimeOf(MeetingId meeting, int vote) =>
        (In, Vote) == (meeting, vote) ? Adopted : Amendments.Find(one => (one.In, one.Vote) == (meeting, vote))?.Adopted;

    internal Approval Redated(MeetingEvent.ApprovalRedated e) => this with
    {
        Adopted = (In, Vote) == (e.In, e.Vote) ? e.Adopted : Adopted,
        Amendments = Amendments.ConvertAll(one => (one.In, one.Vote) == (e.In, e.Vote) ? one with { Adopted = e.Adopted } : one),
    };
}

/// <summary>When anyone may read a meeting's minutes.</summary>
public enum Publication
{
    Never = 0,
    OnceFinal = 1,
    AlsoAsDraft = 2,
}
