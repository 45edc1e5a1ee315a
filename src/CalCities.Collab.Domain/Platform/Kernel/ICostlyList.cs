namespace CalCities.Collab.Kernel;

/// <summary>A live list that can grow too long to be read again for every change.</summary>
public interface ICostlyList
{
    /// <summary>How long this result is shown at least.</summary>
    TimeSpan Rest { get; }
}
