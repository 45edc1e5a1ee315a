namespace CalCities.Collab.Threads;

/// <summary>One post for each side of a debate, for those who won't read it all.</summary>
public static class LeadingPosts
{
    /// <summary>
    /// For each stance that someone holds, the post that most of them agree with. It is by one of them, and was not written under another
    /// stance. A tie goes to a post with their stance on it, then to more agreement overall, then to the earlier one.
    /// </summary>
    public static IEnumerable<(Stance Side, PostView Post)> Of(ThreadView view)
    {
        foreach (var side in CommonGround.Sides)
        {
            var best = view.Posts
                .Where(post => post.State == PostState.Standing && view.StanceOf(post.Author) == side)
                .Where(post => post.Stance == side || post.Stance == Stance.None)
                .MaxBy(post => (
                    post.Agreements.Count(one => view.StanceOf(one.Member) == side),
                    post.Stance == side,
                    post.Agreements.Length,
                    -post.Number));
            if (best is not null)
                yield return (side, best);
        }
    }
}
