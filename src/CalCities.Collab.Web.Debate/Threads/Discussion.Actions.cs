using CalCities.Collab.Live.Presses;
using CalCities.Collab.Threads.Layouts;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Threads;

// Carries out what the reader does: pressing buttons, posting, and marking posts as read or unread.
public sealed partial class Discussion : IDiscussionActions
{
    private Refusal? recusalRefusal;
    private bool hasLoadedRecusal;
    private bool isMarkedUnread;

    public void Change(Action change)
    {
        change();
        Render();
    }

    public async Task<Outcome> SendDraft(Draft draft, PostId? edited)
    {
        if (model is null)
            return new Outcome.Refused(ThreadRefusals.NoSuchThread);

        ThreadCommand command = edited is { } post ? model.Writer.ToEdit(draft, post) : model.Writer.ToPost(draft, Meeting);
        var outcome = await Execute(Thread, id: draft.Command, command);

        // The note about a recusal is cleared. If she is still recused, the post's own refusal now says so.
        recusalRefusal = null;
        var isNewPost = outcome is Outcome.Recorded && edited is null;
        if (isNewPost)
            Meeting?.Posted?.Invoke(draft.Post);

        // After a new post, the page shows the latest posts. In a meeting, only her new post must be shown.
        var latestPostsToShow = Meeting is null ? InitialPostCount : 1;
        model?.ShowDraftOutcome(draft, edited, outcome, latestPostsToShow);
        Render();
        return outcome;
    }

    public void SignalWriting()
    {
        Meeting?.Writing?.Invoke();
        _ = SignalUnlessRecused();
    }

    public async Task MarkRead(Versions seen)
    {
        if (isMarkedUnread)
            return;

        await ReadMarks.MarkRead(Thread, seen);
        Inbox.NotifyMarksChanged(Me);
        var hasFewerUnread = model?.MarkRead(seen) == true;
        if (hasFewerUnread)
            Render();
    }

    /// <summary>Marks the latest post by someone else as unread, and goes to the list of unread discussions.</summary>
    public async Task MarkUnread()
    {
        // The post is still on the screen, so MarkRead must ignore it from now on.
        isMarkedUnread = true;
        if (LatestView().Posts.FindLast(post => post.Author != Me) is { } latestPost)
            await ReadMarks.MarkUnread(Thread, latestPost.Version);
        Inbox.NotifyMarksChanged(Me);
        Navigation.NavigateTo("/threads?show=unread");
    }

    private async Task<Outcome> SendCommand(CommandId id, ThreadCommand command)
    {
        var outcome = await Execute(Thread, id, command);
        Render();
        return outcome;
    }

    private void ShowPressOutcome(AnsweredPress answered)
    {
        model?.ShowPressOutcome(answered);
        Render();
    }

    /// <summary>Handles a row's button that sends no command to the thread. Returns false for any other press.</summary>
    private async Task<bool> HandleRowRequest(Press press)
    {
        if (RowRequest.In(press) is not { } request)
            return false;
        if (model?.View.Find(request.Post) is not { } post)
            return false;

        model.ChangeRow(post, request.Action);
        if (press.Subject is { } row)
            model.SetRefusal(row, refusal: null);
        Render();
        return true;
    }

    /// <summary>A recusal can begin or end while the page is open, so the recusal is read again as the reader types.</summary>
    private async Task SignalUnlessRecused()
    {
        var previousRecusal = recusalRefusal;
        await ReadRecusal();
        var isPageOpen = !Gone.IsCancellationRequested;
        if (recusalRefusal is null && isPageOpen)
            threadWatch?.Signal(PresenceSignal.Writing);
        if (recusalRefusal != previousRecusal)
            Render();
    }

    /// <summary>A meeting's page needs no note about a recusal, since it shows a recused member no discussion.</summary>
    private async Task ReadRecusal()
    {
        if (Meeting is not null || threadWatch is not { View.Head: { } head, Viewer: { } viewer })
            return;
        if (!ThreadRights.MayWrite(viewer.Profile, head.Group))
            return;

        try
        {
            recusalRefusal = await WritersRecusal.Find(Grains, Me, Thread, head.Group);
            hasLoadedRecusal = true;
        }
        catch (Exception failure) // The discussion works without the note, and a post is still checked when it is sent.
        {
            Logger.LogWarning(failure, "The recusals that concern {Thread} could not be read.", Thread);
        }
    }
}
