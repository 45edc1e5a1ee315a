using System.Collections.Immutable;

namespace CalCities.Collab.Threads;

/// <summary>Something that happened between two posts: a motion was proposed or changed, or a body voted.</summary>
public sealed record ThreadLine(DateTimeOffset At, string Text, string Address)
{
    /// <summary>A line never repeats a proposed motion's words, which may be taken down later.</summary>
    internal static IEnumerable<ThreadLine> OfMotions(ThreadView view) =>
        from proposal in view.Proposals
        where view.IsShown(proposal)
        from wording in proposal.Wordings.Index()
        where wording.Index == 0 || wording.Item.SuggestedBy is not null
        let text = wording.Item.SuggestedBy is { } suggester
            ? $"A change by {suggester.DisplayName} to motion {proposal.Number} was accepted"
            : $"{proposal.By.DisplayName} proposed motion {proposal.Number}"
        select new ThreadLine(wording.Item.At, text, $"/threads/{view.Id}#motion-{proposal.Number}");

    /// <summary>Each line follows the last post before it. What is older than the first post is only in the overview.</summary>
    internal static ILookup<PostId, ThreadLine> ByPost(ThreadView view, IEnumerable<ThreadLine> lines) =>
        (from line in lines
         let post = view.Posts.FindLast(post => post.At <= line.At)
         where post is not null
         orderby line.At
         select (post.Id, line)).ToLookup(placed => placed.Id, placed => placed.line);
}

/// <summary>What meetings have made of a discussion: where it is now, if anywhere, and the results so far.</summary>
public sealed record ThreadProgress(ThreadLine? State, ImmutableArray<ThreadLine> Results);
