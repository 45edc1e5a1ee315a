using CalCities.Collab.Kernel;
using CalCities.Collab.Mail;
using CalCities.Collab.Today;

namespace CalCities.Collab.Threads;

/// <summary>A member's emails that wait for her. They are outside the log, so they are read once, when the list is opened.</summary>
internal sealed class WaitingEmailToDos(IncomingLog log, WaitingEmails waiting) : IToDoSource
{
    /// <summary>More than anyone sends in the days that an email waits.</summary>
    private const int MaxRead = 30;

    private WaitingEmail?[]? emails;

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        emails ??= await Task.WhenAll(
            from kept in await log.Latest<EmailedPost>(viewer.Member, MaxRead)
            where kept.Content.Review is { State: ReviewState.Waiting }
            select waiting.Find(kept.Id, viewer.Member));
        foreach (var email in emails.OfType<WaitingEmail>())
        {
            var now = email with { View = await page.View(email.Review.Thread) };
            if (!now.IsOpen || now is { View: null, Review.Starts: null })
                continue;
            yield return new($"email/{email.Id}", now.Title, "Your email is not posted yet", "Check it", WaitingEmails.Path + email.Id)
            {
                Due = email.Review.Until,
            };
        }
    }
}
