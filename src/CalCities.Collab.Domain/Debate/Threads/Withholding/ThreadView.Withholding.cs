namespace CalCities.Collab.Threads;

// What withholding does to the view. A withheld post has no words in any list of posts, so no page can show them.
public sealed partial record ThreadView
{
    public WithholdingState Withholding { get; private init; } = WithholdingState.None;

    /// <summary>Posts as they were when they were withheld, in case they are released.</summary>
    private ImmutableDictionary<PostId, PostView> BeforeWithholding { get; init; } = [];

    /// <summary>The files that each waiting request names, for a second person who may not read the hidden post.</summary>
    private ImmutableDictionary<int, ImmutableArray<Attachment>> RequestedFiles { get; init; } = [];

    /// <summary>The posts with their words, once the view is redacted for a reader.</summary>
    private ImmutableList<PostView>? UnredactedPosts { get; init; }

    /// <summary>Finds the words of removed posts in an email, without showing them.</summary>
    public RemovedWording RemovedWording() => new(
        from post in (UnredactedPosts ?? Posts).Where(one => one.State != PostState.Standing).Concat(BeforeWithholding.Values)
        from revision in post.Revisions
        select revision.Body,
        from post in Posts where post is { State: PostState.Standing, Text: not null } select post.Text!.Body);

    /// <summary>Empty for a viewer who has no part in the request.</summary>
    public ImmutableArray<Attachment> FilesOf(WithholdingRequest request) => RequestedFiles.GetValueOrDefault(request.Number, []);

    internal Withheld? Covering(ThreadEvent happened) =>
        Withholding.Covering(happened, number => Proposals.FirstOrDefault(proposal => proposal.Number == number)?.From);

    /// <summary>Without the names of files in requests on others' posts.</summary>
    internal ThreadView WithOwnRequests(Viewer viewer) => RequestedFiles.IsEmpty ? this : this with
    {
        RequestedFiles = RequestedFiles.RemoveRange(
            from request in Withholding.Requests where Find(request.Post)!.Author != viewer.Member select request.Number),
    };

    /// <summary>Without the motions, summary and briefs that may repeat a withheld post. Nobody is handed those.</summary>
    internal ThreadView WithoutRepeats() => Withholding.Texts.IsEmpty ? this : this with
    {
        Summary = Summary is not null && Withholding.TextOfAny(Summary.Cites) is not null ? Summary with { Text = "" } : Summary,
        Proposals = Proposals.RemoveAll(proposal => Withholding.TextOf(proposal.From) is not null),
        Submissions = Submissions.Any(CitesWithheld)
            ? [.. Submissions.Select(sent => CitesWithheld(sent) ? sent with { Brief = sent.Brief! with { Text = "" } } : sent)]
            : Submissions,
    };

    private bool CitesWithheld(Submission sent) =>
        sent.Brief is { Text.Length: > 0 } && Withholding.TextOfAny(sent.Brief.Cites) is not null;

    private ThreadView AfterWithholding(PostId id, Recorded<ThreadEvent> recorded)
    {
        var (post, state) = (Find(id)!, Withholding.After(recorded));
        var view = this with { Withholding = state };
        switch (recorded.Event)
        {
            case ThreadEvent.WithholdingRequested e:
                var files = post.Attachments.RemoveAll(file => !e.Files.Contains(file.Hash, StringComparer.Ordinal));
                return view.WithHolds(e.Files) with { RequestedFiles = RequestedFiles.Add(e.Request, files) };
            case ThreadEvent.WithholdingDecided e:
                return view.WithHolds(Withholding.RequestOn(id)!.Files) with { RequestedFiles = RequestedFiles.Remove(e.Request) };
            case ThreadEvent.TextWithheld:
                view = view with { BeforeWithholding = BeforeWithholding.Add(id, post) };
                return view.WithPost(id, _ => post with { Withheld = state.TextOf(id), Revisions = [], Quote = null, Passage = null });
            case ThreadEvent.TextReleased:
                var was = BeforeWithholding[id];
                view = view with { BeforeWithholding = BeforeWithholding.Remove(id) };
                var released = post with { Withheld = null, Revisions = was.Revisions, Quote = was.Quote, Passage = was.Passage };
                return view.WithPost(id, _ => released);
            default:
                var hash = ((ThreadEvent.FileErased)recorded.Event).Hash;
                var requested = RequestedFiles.ToImmutableDictionary(one => one.Key, one => state.WithoutErasedNames(one.Value));
                return (view with { RequestedFiles = requested }).WithPost(id, _ => post with
                {
                    Attachments = state.WithoutErasedNames(post.Attachments),
                    ErasedAttachments = post.ErasedAttachments.SetItem(hash, state.Files[hash]),
                });
        }
    }

    /// <summary>A request holds a file back in every post that carries it.</summary>
    private ThreadView WithHolds(ImmutableArray<string> changed)
    {
        ImmutableArray<string> held = [.. Withholding.Requests.SelectMany(request => request.Files)];
        return Posts.Where(post => post.Attachments.Any(file => changed.Contains(file.Hash, StringComparer.Ordinal)))
            .Aggregate(this, (view, post) => view.WithPost(post.Id, one => one with { HeldAttachments = held }));
    }
}
