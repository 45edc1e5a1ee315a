namespace CalCities.Collab.Filings;

/// <summary>Everything that can have happened to the filings. Kinds are added, never changed: the log keeps them for ever.</summary>
[GenerateSerializer, Alias("filings.event")]
public abstract record FilingEvent
{
    private FilingEvent() { }

    [GenerateSerializer, Immutable, Alias("filings.posted.v1")]
    public sealed record Posted(Filing Filing) : FilingEvent;
}

/// <summary>A form ("Form 460") for a period. Amends: the number of an earlier filing. File: the hash of its PDF file.</summary>
[GenerateSerializer, Immutable, Alias("filings.filing")]
public sealed record Filing(string Form, DateOnly From, DateOnly To, DateOnly Filed, int? Amends, string File);
