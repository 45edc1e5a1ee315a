using System.Security.Cryptography;
using CalCities.Collab.Design;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Html;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Threads.Conditions;
using CalCities.Collab.Threads.Posts;
using CalCities.Collab.Threads.Writing;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

/// <summary>
/// A discussion, on its own page, a bill's or a meeting's. It connects a <see cref="DiscussionModel"/> to the subscription and to the
/// browser (posts.js). The posts' rows go out as shared HTML, and Blazor renders the rest. Give it the thread as its key.
/// </summary>
public sealed partial class Discussion : LiveComponent
{
    internal static readonly PageTab[] PageTabs =
    [
        new("posts", "Posts"),
        new("overview", "Overview", "motion-", "poll-", "proposed-motions", "what-happened",
            "opening-post", "where-we-stand", "thread-summary", "best-points", "open-questions", "our-groups"),
    ];

    /// <summary>With so many people here, a post or an agreement updates its row at once, and the rest of the page later.</summary>
    internal const int Crowd = 100;

    /// <summary>In a crowd, all but the rows wait 10 to 20 ms per person. A host counts a thousand people at most.</summary>
    private const int DelayMsPerPerson = 10, TickMs = 250;

    private Watch<ThreadView>? thread;
    private Watch<GroupView>? ownGroup;
    private Versions? readBefore;
    private DiscussionModel? model;
    private CircuitChannel? channel;
    private ShownPosts rows = new(null);
    private PeopleHere? people;
    private (int Count, string Names, string Writing) here = (1, "", "");
    private ImmutableArray<string> faces = [];
    private (Viewer?, LiveState, long?) renderedFor;
    private ITimer? delayedRender;
    private ElementReference postsElement;
    private PostId? postToFocus;
    private Refusal? draftRefusal;
    private Refusal? recusal;
    private bool isRecusalRead;
    private OwnConditions? ownConditions;
    private bool isMarkedUnread;

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }

    /// <summary>True on the thread's own page: its title is the page's heading.</summary>
    [Parameter] public bool IsPage { get; set; }

    /// <summary>How many of the latest posts it opens with.</summary>
    [Parameter] public int Latest { get; set; } = PostWindow.AtFirst;

    /// <summary>A post that gets the focus once the thread is shown.</summary>
    [Parameter] public PostId? OpensAt { get; set; }

    /// <summary>The tab that its own page's address asks for on a phone. Later the browser switches them (threads.js).</summary>
    [Parameter] public PageTab? Tab { get; set; }

    /// <summary>Set on a meeting's page, where it opens at what was written since its item was called.</summary>
    [Parameter] public InMeeting? Meeting { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private InboxReader Inbox { get; set; } = null!;
    [Inject] private ILogger<Discussion> Logger { get; set; } = null!;

    private IDraftsAndMarksGrain Marks => field ??= Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);

    private PageTab? OpeningTab => IsPage ? Tab ?? PageTabs[model is { OpensOnOverview: true } ? 1 : 0] : null;

    /// <summary>Taking part would show everyone with an account her hidden seat.</summary>
    private bool MustAskFirst => thread?.View?.Head?.Readers == Readers.AllMembers && ownGroup?.View?.Privacy.MustAsk(Me, Thread) == true;

    /// <summary>Posts and agreements leave this as it is. Any other change renders at once, since it may hide a post.</summary>
    private (Viewer?, LiveState, long?) UrgentState => (thread!.Viewer, thread.State, thread.View?.LastOtherChange);

    /// <summary>Answers a press from the browser's queue (presses.js): "" if it is done, a refusal, or null to have it repeated.</summary>
    [JSInvokable]
    public async Task<string?> OnPress(Press press)
    {
        if (model is not { } shown)
            return ThreadRefusals.NoSuchThread.Sentence;
        if (press.Action == "give-floor" && ThreadPresses.PostOf(press, shown.View) is { } written)
        {
            await (Meeting?.GiveFloor?.Invoke(written.Author) ?? Task.CompletedTask);
            return "";
        }

        var isDisplayOnly = ThreadPresses.PostOf(press, shown.View) is { } post && shown.ApplyDisplayAction(press.Action, post);
        var outcome = isDisplayOnly ? null : await Receive(press);
        if (outcome is Outcome.Unknown)
            return null;
        var refusal = (outcome as Outcome.Refused)?.Refusal;
        if (press.Subject == "own-stance")
            shown.AfterStance(refusal is null && press.Values is [var side] ? side : "");
        Change(() => shown.SetRefusal(press.Subject, refusal));
        return refusal?.Sentence ?? "";
    }

    [JSInvokable]
    public void AtEnd(bool isInSight) => model?.IsEndInSight = isInSight;

    /// <summary>Brings the post or card that an anchor names onto the page; false if there is none.</summary>
    [JSInvokable]
    public bool Seek(string anchor)
    {
        if (model?.PostAt(anchor) is not { } post)
            return false;
        Change(() => model.Show(post));
        return true;
    }

    /// <summary>The browser has had the posts of these numbers on the screen.</summary>
    [JSInvokable]
    public Task Read(int[]? numbers) => model is null ? Task.CompletedTask : MarkRead(UnreadPosts.VersionsOf(model.View, numbers ?? []));

    public override ValueTask DisposeAsync()
    {
        CancelDelayedRender();
        return base.DisposeAsync();
    }

    protected override async Task Follow()
    {
        if (readBefore is null)
            (readBefore, postToFocus) = ((await Marks.ReadIn([Thread]))[Thread], OpensAt);
        thread = await Watch(Thread, present: true);
        if (thread.View?.Head?.Group is { } group && group.KeepsOwnRecord() && thread.Viewer?.Profile.RoleIn(group) is not null)
            ownGroup = await Watch(group);
        if (!isRecusalRead)
            await ReadRecusal();
        Render();
    }

    protected override void ShowChange()
    {
        var (isUrgent, drawnByBlazor) = (here.Count < Crowd || UrgentState != renderedFor, rows.DrawnByBlazor);
        if (!isUrgent)
            UpdateModelAndRows();
        if (isUrgent || rows.DrawnByBlazor != drawnByBlazor)
            Render();
        else
            delayedRender ??= Clock.CreateTimer(_ => _ = InvokeAsync(Render), null, RenderDelay(), Timeout.InfiniteTimeSpan);
    }

    protected override void Reconnected() => Change(() => rows = new(channel));

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (model is null)
            return;
        await StartScript("./posts.js", "follow", postsElement);
        if (postToFocus is { } post && IsScriptStarted)
        {
            postToFocus = null;
            await CallScript("show", $"post-{post}");
        }
    }

    private void Change(Action change)
    {
        change();
        Render();
    }

    private void Render()
    {
        CancelDelayedRender();
        if (thread is null || Gone.IsCancellationRequested)
            return;
        UpdateModelAndRows();
        UpdateWhoIsHere();
        renderedFor = UrgentState;
        StateHasChanged();
    }

    private void UpdateModelAndRows()
    {
        if (thread is not { View: { Head: not null } view, Viewer: { } viewer })
        {
            model = null;
            return;
        }

        var today = California.Day(Clock.GetUtcNow());
        if (model is null)
        {
            channel = NewHtmlChannel();
            var latest = Math.Min(Meeting?.NewIn(view) ?? Latest, PostWindow.AtFirst);
            (model, rows) = (new(view, viewer, today, readBefore!, IsPage, latest), new(channel));
        }

        var announcement = model.Apply(view, viewer, today);
        model.OfferFloor(Meeting?.GiveFloor is not null);
        rows.Show(model.Posts, model.Reader, Meeting is { IsVoting: true } ? null : announcement);
    }

    /// <summary>The count changes at once, and the names when they have been looked up.</summary>
    private void UpdateWhoIsHere()
    {
        var now = PeopleHere.Of(thread!.Presence, Queries);
        here.Count = now.CountWith(Me);
        if (now.Named.IsCompleted)
            (here.Names, here.Writing, faces) = (now.Names, now.WritingBeside(Me), now.Faces);
        else if (now != people && RendererInfo.IsInteractive)
            _ = now.Named.ContinueWith(_ => InvokeAsync(Render), TaskScheduler.Default).Unwrap();
        people = now;
    }

    /// <summary>Random, so that pages don't all render at once. But on a tick, since waking a thread costs as much as a row.</summary>
    private TimeSpan RenderDelay()
    {
        var delay = RandomNumberGenerator.GetInt32(here.Count * DelayMsPerPerson, 2 * here.Count * DelayMsPerPerson) + TickMs;
        return TimeSpan.FromMilliseconds(delay - ((Clock.GetUtcNow().ToUnixTimeMilliseconds() + delay) % TickMs));
    }

    private void CancelDelayedRender()
    {
        delayedRender?.Dispose();
        delayedRender = null;
    }

    private async Task MarkRead(Versions seen)
    {
        if (isMarkedUnread)
            return;
        await Marks.MarkRead(Thread, seen);
        Inbox.Tell(Me);
        if (model?.MarkRead(seen) == true)
            Render();
    }

    /// <summary>It leaves the page, or the post would be read again at once.</summary>
    private async Task MarkUnread()
    {
        isMarkedUnread = true;
        if (LatestView().Posts.FindLast(post => post.Author != Me) is { } latest)
            await Marks.MarkUnread(Thread, latest.Version);
        Inbox.Tell(Me);
        Navigation.NavigateTo("/threads?show=unread");
    }

    private async Task<Outcome> SendCommand(CommandId id, ThreadCommand command)
    {
        var outcome = await Execute(Thread, id, command);
        Render();
        return outcome;
    }

    private async Task<Outcome> SendDraft(Draft draft, PostId? edited)
    {
        ThreadCommand command = edited is { } post
            ? new ThreadCommand.Edit(post, draft.Text, draft.Mentions)
            {
                Stance = model?.StanceAfterEdit(post, draft.Stance),
                Revision = draft.Replaces,
            }
            : Composer.PostOf(draft, model?.OwnStance ?? Stance.None) with { During = Meeting?.Meeting };
        var outcome = await Execute(Thread, draft.Command, command);
        draftRefusal = (outcome as Outcome.Refused)?.Refusal;
        // The writing box now has the answer, so the note above it would be out of date or say the same.
        recusal = null;
        if (outcome is Outcome.Recorded && edited is null)
            Meeting?.Posted?.Invoke(draft.Post);
        // The offer of conditions would cover her post.
        if (outcome is Outcome.Recorded && model is not null && ownConditions is { HasDraft: false })
            model.AsksConditions = false;
        if (outcome is Outcome.Recorded && edited is null && draft.InReplyTo is null)
            model?.ShowLatest(Meeting is null ? Latest : 1);
        else if (outcome is Outcome.Recorded && edited is { } saved && model?.Reader.Form == (saved, RowForm.Edit))
            model?.CloseForm();
        Render();
        return outcome;
    }

    private ThreadView LatestView() => thread!.View ?? ThreadView.Blank(Thread.Stream);

    private void CloseForm() => Change(() => model?.CloseForm());

    private void SignalWriting()
    {
        Meeting?.Writing?.Invoke();
        _ = SignalUnlessRecused();
    }

    /// <summary>A recusal can begin or end while the page is open, so it is read again as she types.</summary>
    private async Task SignalUnlessRecused()
    {
        var before = recusal;
        await ReadRecusal();
        if (recusal is null && !Gone.IsCancellationRequested)
            thread?.Signal(PresenceSignal.Writing);
        if (recusal != before)
            Render();
    }

    /// <summary>The room needs none, since it shows a recused member no discussion.</summary>
    private async Task ReadRecusal()
    {
        if (Meeting is not null || thread is not { View.Head: { } head, Viewer: { } viewer })
            return;
        if (!ThreadRights.MayWrite(viewer.Profile, head.Group))
            return;
        try
        {
            recusal = await WritersRecusal.Find(Grains, Me, Thread, head.Group);
            isRecusalRead = true;
        }
        catch (Exception failure) // The discussion works without the note, and her post is still checked when she sends it.
        {
            Logger.LogWarning(failure, "The recusals that concern {Thread} could not be read.", Thread);
        }
    }
}
