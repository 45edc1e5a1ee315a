namespace CalCities.Collab.Threads;

/// <summary>
/// What a viewer may see of a thread: all of it or nothing by its readers; the words of a hidden or withdrawn post (every revision of it)
/// only its author and the clerk, who keeps the record. A summary, proposed motion or brief that rests on such a post goes only to those
/// who can put it right: the chairs and staff. What two people have withheld goes to nobody.
/// </summary>
public sealed class ThreadVisibility : IActorVisibility<ThreadView, ThreadEvent>
{
    private static readonly MemberId Nobody = new("");

    public static ThreadView? For(Viewer viewer, ThreadView view)
    {
        if (!MayRead(viewer, view))
            return null;
        if (KeepsRecord(viewer, view))
            return view.WithoutRepeats();
        var cut = view.WithPostsRedactedFor(viewer.Member);
        if (!Moderates(viewer, view))
            cut = cut.WithSummaryAndMotionsRedactedFor(viewer.Member).WithOwnRequests(viewer);
        return cut.WithoutRepeats();
    }

    /// <summary>The hub's own programs, which put briefs on agendas, get no withdrawn brief or removed post. Others get nothing.</summary>
    public static ThreadView For(Actor? who, ThreadView view) =>
        who is Actor.Program
            ? view.WithPostsRedactedFor(Nobody).WithSummaryAndMotionsRedactedFor(Nobody)
            : ThreadView.Blank(view.Id.Stream);

    /// <summary>Judged by any view that has folded the event: what was hidden since then travels empty as well.</summary>
    public static Recorded<ThreadEvent>? For(Viewer viewer, ThreadView view, Recorded<ThreadEvent> recorded)
    {
        if (!MayRead(viewer, view) || view.Covering(recorded.Event) is not null)
            return null;
        if (view.Withholding.Redacted(recorded.Event) is { } redacted)
            recorded = recorded with { Event = redacted };
        var isOwn = recorded.Actor.Member == viewer.Member;
        return isOwn || KeepsRecord(viewer, view) || IsShown(viewer, view, recorded) ? recorded : null;
    }

    /// <summary>
    /// Whether a viewer may download a file of a post in the view that they were handed. A removed file is like a withdrawn post: only its
    /// author and the clerk still read it.
    /// </summary>
    public static bool MayDownload(Viewer viewer, ThreadView seen, PostView post, Attachment file) =>
        !post.IsGone(file) && (!post.IsRemoved(file) || post.Author == viewer.Member || KeepsRecord(viewer, seen));

    private static bool IsShown(Viewer viewer, ThreadView view, Recorded<ThreadEvent> recorded) => recorded.Event switch
    {
        ThreadEvent.Posted e => view.Find(e.Post) is { State: PostState.Standing },
        ThreadEvent.Edited e => view.Find(e.Post) is { State: PostState.Standing },
        ThreadEvent.AttachmentRemoved e => view.Find(e.Post) is { State: PostState.Standing },
        ThreadEvent.ChoiceRepeated => false,
        ThreadEvent.Summarized e => view.AllStand(e.Cites) || Moderates(viewer, view),
        ThreadEvent.PollOpened e => view.Polls.ElementAtOrDefault(e.Poll - 1) is { IsRemoved: false },
        ThreadEvent.ConditionNamed e => view.Polls.ElementAtOrDefault(e.Poll - 1)?.OpenChoices.Contains(e.Choice) == true,
        ThreadEvent.ChangeSuggested e => ProposalFor(viewer, view, e.Proposal)?.Suggestions.ElementAtOrDefault(e.Suggestion - 1)
            is { State: not SuggestionState.Withdrawn },
        IAboutProposal e => ProposalFor(viewer, view, e.Proposal) is not null,
        ThreadEvent.BriefApproved => Moderates(viewer, view)
            || view.Submissions.Any(sent => sent.Brief is { IsWithdrawn: false } brief && brief.Approved == recorded.Version),
        _ => true,
    };

    private static Proposal? ProposalFor(Viewer viewer, ThreadView view, int number) => view.Proposals.FirstOrDefault(proposal =>
        proposal.Number == number && (view.IsShown(proposal) || proposal.Proposer == viewer.Member || Moderates(viewer, view)));

    private static bool MayRead(Viewer viewer, ThreadView view) =>
        view.Head is { } head && ThreadRights.MayRead(viewer.Profile, head.Group, head.Readers);

    private static bool KeepsRecord(Viewer viewer, ThreadView view) => ThreadRights.KeepsRecord(viewer.Profile, view.Head!.Group);

    private static bool Moderates(Viewer viewer, ThreadView view) => ThreadRights.MayHide(viewer.Profile, view.Head!.Group);
}
