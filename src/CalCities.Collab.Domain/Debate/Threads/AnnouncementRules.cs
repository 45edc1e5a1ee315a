namespace CalCities.Collab.Threads;

/// <summary>A chair or staff send a post to everyone who has a seat in the group.</summary>
internal static class AnnouncementRules
{
    /// <summary>Only one's own: the open-meeting guard has counted its author, and would not count who passes it on.</summary>
    public static Decision<ThreadEvent> Announce(ThreadBook book, ThreadCommand.Announce command, Actor.Person by)
    {
        if (!ThreadRights.MayAnnounce(by.Profile, book.About.Group))
            return ThreadRefusals.OnlyChairOrStaffAnnounce;
        if (book[command.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (post.Author != by.Member)
            return ThreadRefusals.AnnounceOwnPost;
        if (post.State != PostState.Standing)
            return post.State == PostState.Hidden ? ThreadRefusals.PostHidden : ThreadRefusals.PostWithdrawn;
        if (post.IsAnnounced)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.Announced(command.Id, ThreadDecider.BylineOf(book, by));
    }
}
