namespace CalCities.Collab.Following;

public sealed record SubjectName(SubjectId Subject, string Name);

/// <summary>Names what a member follows in one slice, as far as they may read it.</summary>
public interface ISubjectNames
{
    /// <param name="keys">The keys of the followed subjects, by their type.</param>
    Task<IEnumerable<SubjectName>> Of(ILookup<string, string> keys, Profile reader, CancellationToken cancel);
}
