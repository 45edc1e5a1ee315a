using CalCities.Collab.ToDos;

namespace CalCities.Collab.Library;

/// <summary>Votes that the policy book can't follow until staff say which wording counts.</summary>
internal sealed class BookToDos(LibraryQueries library) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (!DocumentRights.Add.Allows(Relations.Of(viewer.Profile)))
            yield break;
        var of = library;
        var documents = await page.List(LibraryQueries.Topic, "documents", async _ => (await of.All()).ToList(), static (_, all) => all);
        foreach (var book in (documents ?? []).Where(document => document.Latest.Shelf == Shelf.StandingPolicies))
        {
            foreach (var change in (await page.View(book.Id))?.Book.Changes.FindAll(one => one.State == BookChangeState.Held) ?? [])
            {
                yield return new(FormattableString.Invariant($"policy/{book.Id}/{change.Number}"), "A vote conflicts with the policy book",
                    change.Vote.Moved.Heading(), "Review", "/admin/library/changes")
                {
                    ComesFirst = true,
                    Replaces = [BookNotices.Held],
                };
            }
        }
    }
}
