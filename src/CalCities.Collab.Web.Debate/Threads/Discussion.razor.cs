using CalCities.Collab.Design;
using CalCities.Collab.Inbox;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Threads.Layouts;
using CalCities.Collab.Threads.Posts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Threads;

/// <summary>
/// A discussion, on its own page, a bill's or a meeting's. It connects a <see cref="DiscussionModel"/> to the subscription and to the
/// browser (posts.js), and one of three layouts draws it. Set its @key to the thread's id.
/// This file holds the parameters and the subscriptions. Discussion.Rendering.cs updates the model, the rows and the list of who is
/// here. Discussion.Actions.cs carries out the reader's actions, and checks whether she has recused herself.
/// Discussion.Privacy.cs keeps her from revealing a private membership by accident.
/// </summary>
public sealed partial class Discussion : LiveComponent
{
    internal static readonly PageTab[] PageTabs =
    [
        new("posts", "Posts"),
        new("overview", "Overview", Anchors:
        [
            "motion-", "poll-", "proposed-motions", "what-happened", "staff-analysis",
            "where-we-stand", "thread-summary", "open-questions", "our-groups",
        ]),
    ];

    /// <summary>The scripts that the discussion's buttons need before the page is live.</summary>
    private const string ScriptsToPreload =
        "threads.js composer.js writing-box.js box-draft.js box-view.js box-events.js post-draft.js waiting-posts.js post-sender.js "
        + "posts-above-box.js post-answers.js draft-saver.js composer-parts.js pasted-files.js formatting.js mentions.js";

    private Watch<ThreadView>? threadWatch;

    /// <summary>The posts that the reader had already read when she opened the page.</summary>
    private Versions? readAtStartOfVisit;

    private DiscussionModel? model;
    private ElementReference root;
    private PostId? postToFocus;

    [Parameter, EditorRequired] public required ThreadId Thread { get; set; }

    /// <summary>True on the thread's own page: its title is the page's heading.</summary>
    [Parameter] public bool IsOnOwnPage { get; set; }

    /// <summary>How many of the latest posts are shown at first.</summary>
    [Parameter] public int InitialPostCount { get; set; } = PostWindow.MaxInitialPosts;

    /// <summary>A post that gets the focus once the thread is shown.</summary>
    [Parameter] public PostId? OpensAt { get; set; }

    /// <summary>The tab named in the URL. Only a phone shows tabs, and the browser switches them from then on (threads.js).</summary>
    [Parameter] public PageTab? Tab { get; set; }

    /// <summary>Set on a meeting's page. The discussion then opens at the posts written since the agenda item was called.</summary>
    [Parameter] public InMeeting? Meeting { get; set; }

    [Inject] private IGrainFactory Grains { get; set; } = null!;
    [Inject] private ThreadQueries Queries { get; set; } = null!;
    [Inject] private InboxReader Inbox { get; set; } = null!;
    [Inject] private ILogger<Discussion> Logger { get; set; } = null!;

    private IDraftsAndMarksGrain ReadMarks => field ??= Grains.GetGrain<IDraftsAndMarksGrain>(Me.Value);

    /// <summary>Null except on the thread's own page.</summary>
    private PageTab? OpeningTab => IsOnOwnPage ? Tab ?? PageTabs[0] : null;

    private string SectionClass
    {
        get
        {
            if (IsOnOwnPage)
                return "talk debate";
            return Meeting is null ? "card talk" : "talk in-meeting";
        }
    }

    /// <summary>The browser says whether the last post is on the screen.</summary>
    [JSInvokable]
    public void SetEndInSight(bool isInSight) => model?.IsEndInSight = isInSight;

    /// <summary>Brings what an anchor names onto the page: a post, or the post above a poll or motion. False if it is missing.</summary>
    [JSInvokable]
    public bool Seek(string anchor)
    {
        if (model?.PostAt(anchor) is not { } post)
            return false;

        model.Show(post);
        Render();
        return true;
    }

    /// <summary>The browser reports the numbers of the posts that have been on the screen.</summary>
    [JSInvokable]
    public async Task MarkPostsRead(int[]? numbers)
    {
        if (model is null)
            return;

        // What she has read is stored as the stream's versions at which those posts were written.
        var versions = UnreadPosts.VersionsOf(model.View, numbers ?? []);
        await MarkRead(versions);
    }

    /// <summary>Starts this component's watches. It runs again when a parameter changes.</summary>
    protected override async Task Follow()
    {
        if (readAtStartOfVisit is null)
        {
            var readPostsByThread = await ReadMarks.ReadIn([Thread]);
            readAtStartOfVisit = readPostsByThread[Thread];
            postToFocus = OpensAt;
        }

        threadWatch = await Watch(Thread, announcePresence: true);
        await WatchGroupIfMembershipCanBePrivate();
        if (!hasLoadedRecusal)
            await ReadRecusal();
        Render();
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (model is null)
            return;

        // The script keeps her place while posts arrive, and reports which posts she has seen.
        await StartScript("./posts.js", function: "follow", root);
        if (postToFocus is { } post && IsScriptStarted)
        {
            postToFocus = null;
            await CallScript("show", $"post-{post}");
        }
    }

    /// <summary>Gathers everything that a layout needs for one render.</summary>
    private ShownDiscussion Snapshot(DiscussionModel current)
    {
        // A Debater is the reader, with the means to send commands to the thread.
        var debater = new Debater(current.Viewer, LatestView, Execute: SendCommand) { Refusals = current.RowState.Refusals };
        return new ShownDiscussion(current, debater, this)
        {
            State = threadWatch!.State,
            Here = whoIsHere,
            BlazorRows = rows.BlazorRows,
            RowChannel = rowChannel?.Id,
            Meeting = Meeting,
            Recusal = recusalRefusal,
            MustConfirmRevealingMembership = MustConfirmRevealingMembership(current.View),
        };
    }

    private ThreadView LatestView() => threadWatch!.View ?? ThreadView.Blank(Thread.Stream);
}
