using CalCities.Collab.Kernel;
using CalCities.Collab.Today;

namespace CalCities.Collab.Applications;

/// <summary>Applications that wait for an appointing officer.</summary>
internal sealed class ApplicantToDos(RoundQueries rounds) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var queries = rounds;
        var waiting = await page.List(RoundQueries.Topic, "waiting", _ => queries.Waiting(), WaitingList.For);
        foreach (var (round, title, desk, count) in waiting?.Rows ?? [])
        {
            yield return new($"applicants/{round}/{desk}/{count}", title, Plural.Of(count, "application waits", "applications wait"),
                "Review", $"/appointments/{round}/{desk}");
        }
    }
}
