namespace CalCities.Collab.Threads.Posts;

/// <summary>What follows the writer's name where a post is copied whole: in an email, or on paper.</summary>
internal static class PostDetails
{
    public static string Of(ThreadView view, PostView post)
    {
        var answered = (post.Quote?.Of ?? post.InReplyTo) is { } earlier ? view.Find(earlier) : null;
        var hasStance = post is { Stance: not Stance.None, IsStanceOfEarlierText: false, State: PostState.Standing };
        string?[] details =
        [
            California.DateAndTime(post.At),
            hasStance ? StanceWords.Name(post.Stance) : null,
            answered is null ? null : $"{(post.InReplyTo is null ? "quoting" : "replying to")} {answered.By.DisplayName}",
        ];
        return string.Join(" · ", details.OfType<string>());
    }
}
