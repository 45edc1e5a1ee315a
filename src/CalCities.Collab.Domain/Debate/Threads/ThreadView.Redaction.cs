namespace CalCities.Collab.Threads;

// Removes the texts that most readers may not see. Thousands of readers get the same result, so the view keeps a redacted copy of each
// list, whose name ends in "ForAll". The fold keeps those copies up to date.
public sealed partial record ThreadView
{
    /// <summary>The posts, without the text of hidden and withdrawn ones. Until there is such a post, it is the Posts list.</summary>
    internal ImmutableList<PostView> PostsForAll { get; private init; } = [];

    /// <summary>The proposed motions for which <see cref="IsShown"/> is true.</summary>
    private ImmutableArray<Proposal> ProposalsForAll { get; init; } = [];

    /// <summary>The submissions, without the text of withdrawn briefs.</summary>
    private ImmutableArray<Submission> SubmissionsForAll { get; init; } = [];

    private ImmutableHashSet<string> HiddenOrWithdrawnIds { get; init; } = ImmutableHashSet.Create<string>(StringComparer.Ordinal);

    /// <summary>True if none of these posts is hidden or withdrawn.</summary>
    internal bool AllStand(ImmutableArray<PostId> posts) => !posts.Any(post => HiddenOrWithdrawnIds.Contains(post.Value));

    /// <summary>The view without the text of hidden and withdrawn posts, except for the posts that the viewer wrote.</summary>
    internal ThreadView WithPostsRedactedFor(MemberId viewer)
    {
        if (ReferenceEquals(Posts, PostsForAll))
            return this;

        var posts = PostsForAll;
        foreach (var id in HiddenOrWithdrawnIds)
        {
            var index = IndexById[id];
            if (Posts[index].Author == viewer)
                posts = posts.SetItem(index, Posts[index]);
        }

        // No page can read UnredactedPosts. RemovedWording uses it to refuse an emailed reply that quotes a hidden post.
        return this with { Posts = posts, PostsForAll = posts, UnredactedPosts = UnredactedPosts ?? Posts };
    }

    /// <summary>
    /// Blanks a summary that cites a hidden or withdrawn post, and withdrawn briefs. Drops the proposed motions that aren't shown,
    /// except for the viewer's own.
    /// </summary>
    internal ThreadView WithSummaryAndMotionsRedactedFor(MemberId viewer)
    {
        var hasSummaryToRedact = Summary is { IsWithheld: true };

        // A copy in which nothing is redacted is the same array as its original.
        var hasMotionsToRedact = Proposals != ProposalsForAll || Submissions != SubmissionsForAll;
        if (!hasSummaryToRedact && !hasMotionsToRedact)
            return this;

        var summary = hasSummaryToRedact ? Summary! with { Text = "" } : Summary;
        return this with { Summary = summary, Proposals = ProposalsFor(viewer), Submissions = SubmissionsForAll };
    }

    private ImmutableArray<Proposal> ProposalsFor(MemberId viewer)
    {
        var seesMoreThanOthers = Proposals.Any(proposal => proposal.Proposer == viewer && !IsShown(proposal));
        if (!seesMoreThanOthers)
            return ProposalsForAll;
        return Proposals.RemoveAll(proposal => proposal.Proposer != viewer && !IsShown(proposal));
    }

    /// <summary>The fold calls this after a post is hidden or shown again, and after a motion or brief changes.</summary>
    private ThreadView WithSummaryAndMotionsChecked()
    {
        var summary = Summary is null ? null : Summary with { IsWithheld = !AllStand(Summary.Cites) };
        var proposals = Proposals.RemoveAll(proposal => !IsShown(proposal));
        var hasWithdrawnBrief = Submissions.Any(submission => submission.Brief is { IsWithdrawn: true });
        var submissions = hasWithdrawnBrief ? [.. Submissions.Select(WithoutWithdrawnBrief)] : Submissions;
        return this with { Summary = summary, ProposalsForAll = proposals, SubmissionsForAll = submissions };
    }

    private static Submission WithoutWithdrawnBrief(Submission submission) =>
        submission.Brief is { IsWithdrawn: true } brief ? submission with { Brief = brief with { Text = "" } } : submission;
}
