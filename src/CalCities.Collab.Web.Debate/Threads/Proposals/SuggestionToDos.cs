using CalCities.Collab.Inbox;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Threads.Proposals;

/// <summary>Changes to the member's proposed motions that wait for an answer. The inbox says which threads to look at.</summary>
internal sealed class SuggestionToDos(InboxQueries inbox) : IToDoSource
{
    private const int MostThreads = 10;

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var (me, queries) = (viewer.Member, inbox);
        var notices = await page.List(InboxQueries.TopicOf(me), "page-1", cancel => queries.Of(me, cancel), InboxList.For);
        var threads = (notices?.Rows ?? []).Where(row => row.Notice.Type == ProposalNotices.Changed)
            .Select(row => new ThreadId(row.Notice.Subject.Key)).Distinct().Take(MostThreads);
        foreach (var id in threads)
        {
            if (await page.View(id) is not { Head: { } head, Closing: null } thread)
                continue;
            foreach (var proposal in thread.Proposals.Where(proposal => proposal.Proposer == me && thread.IsShown(proposal)))
            {
                if (proposal.Suggestions.RemoveAll(suggestion => suggestion.State != SuggestionState.Open) is not [.., var last] open)
                    continue;
                yield return new($"suggestion/{id}/{proposal.Number}/{last.Number}", head.Title,
                    $"{Plural.Of(open.Length, "suggested change")} to your motion", "Review", $"/threads/{id}#motion-{proposal.Number}")
                {
                    Replaces = [ProposalNotices.Changed],
                };
            }
        }
    }
}
