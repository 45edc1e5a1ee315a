namespace CalCities.Collab.Threads;

/// <summary>The rules of pinning and hiding posts. <see cref="ThreadDecider"/> has already checked who may.</summary>
internal static class ModerationRules
{
    public static Decision<ThreadEvent> Pin(ThreadBook book, ThreadCommand.Pin c, Actor.Person by)
    {
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (book.Pins.Contains(c.Id.Value))
            return Decision<ThreadEvent>.Accept();
        if (post.State == PostState.Hidden)
            return ThreadRefusals.PostHidden;
        if (post.State == PostState.Withdrawn)
            return ThreadRefusals.PostWithdrawn;
        if (book.Pins.Count >= ThreadDecider.MaxPins)
            return ThreadRefusals.TooManyPins;
        return new ThreadEvent.Pinned(c.Id, ThreadDecider.BylineOf(book, by));
    }

    public static Decision<ThreadEvent> Unpin(ThreadBook book, ThreadCommand.Unpin c, Actor.Person by)
    {
        if (book[c.Id] is null)
            return ThreadRefusals.NoSuchPost;
        if (!book.Pins.Contains(c.Id.Value))
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.Unpinned(c.Id, ThreadDecider.BylineOf(book, by));
    }

    public static Decision<ThreadEvent> Hide(ThreadBook book, ThreadCommand.Hide c, Actor.Person by)
    {
        var reason = PlainText.Line(c.Reason);
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (post.State == PostState.Withdrawn)
            return ThreadRefusals.PostWithdrawn;
        if (post.State == PostState.Hidden)
            return ThreadRefusals.AlreadyHidden;
        if (reason.Length > ThreadDecider.MaxReasonLength || PlainText.IsBlank(reason))
            return ThreadRefusals.BadReason;

        var hidden = new ThreadEvent.Hidden(c.Id, ThreadDecider.BylineOf(book, by), reason);
        var briefWithdrawals = SubmissionRules.WithdrawBriefsCiting(book, c.Id);
        return Decision<ThreadEvent>.Accept([hidden, .. briefWithdrawals]);
    }

    public static Decision<ThreadEvent> Unhide(ThreadBook book, ThreadCommand.Unhide c, Actor.Person by)
    {
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (WithholdingRules.ValidateShowing(book, c.Id) is { } refusal)
            return refusal;
        if (post.State != PostState.Hidden)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.Unhidden(c.Id, ThreadDecider.BylineOf(book, by));
    }
}
