using CalCities.Collab.Following;

namespace CalCities.Collab.Threads.OtherPages;

internal sealed class FollowedThreadNames(ThreadQueries threads) : ISubjectNames
{
    public async Task<IEnumerable<SubjectName>> Of(ILookup<string, string> keys, Profile reader, CancellationToken cancel) =>
        from title in await threads.Titles(reader, keys[SubjectId.Thread].Select(key => new ThreadId(key)), cancel)
        select new SubjectName(SubjectId.Of(new ThreadId(title.Key).Stream), title.Value);
}
