namespace CalCities.Collab.Filings;

/// <summary>Everything that can have happened to the filings. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record FilingEvent
{
    [Kind("filings.posted.v1")]
    public sealed record Posted(Filing Filing) : FilingEvent;
}

/// <summary>A form ("Form 460") for a period. Amends: the number of an earlier filing. File: the hash of its PDF file.</summary>
public sealed record Filing(string Form, DateOnly From, DateOnly To, DateOnly Filed, int? Amends, string File);
