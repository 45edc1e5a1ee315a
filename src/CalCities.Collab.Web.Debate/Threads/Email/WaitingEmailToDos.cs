using CalCities.Collab.Mail;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Threads.Email;

/// <summary>A member's emails that wait for her. They are outside the log, so they are read once, when the list is opened.</summary>
internal sealed class WaitingEmailToDos(IncomingLog log) : IToDoSource
{
    /// <summary>More than anyone sends in the days that an email waits.</summary>
    private const int MaxRead = 30;

    private ImmutableArray<(string Id, EmailReview Review)>? waiting;

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        waiting ??=
        [
            .. from kept in await log.Latest<EmailedPost>(viewer.Member, MaxRead)
               where kept.Content.Review is { State: ReviewState.Waiting }
               select (kept.Id, kept.Content.Review!),
        ];
        foreach (var (id, review) in waiting.Value)
        {
            var view = await page.View(review.Thread);
            if (view?.Find(EmailedPost.IdOf(id)) is not null || (view?.Head?.Title ?? review.Starts?.Title) is not { } title)
                continue;
            yield return new($"email/{id}", title, "Your email is not posted yet", "Check it", WaitingEmails.Path + id)
            {
                Due = review.Until,
            };
        }
    }
}
