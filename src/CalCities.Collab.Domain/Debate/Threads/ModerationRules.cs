namespace CalCities.Collab.Threads;

/// <summary>
/// The rules of pinning and hiding posts. <see cref="ThreadDecider"/> has already checked the sender's rights.
/// A command that asks for what is already so is accepted without an event, except for hiding a post twice.
/// </summary>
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

        // A brief summarizes the debate for a meeting's agenda, and must not go on citing a hidden post.
        var briefWithdrawals = SubmissionRules.WithdrawBriefsCiting(book, c.Id);
        return Decision<ThreadEvent>.Accept([hidden, .. briefWithdrawals]);
    }

    public static Decision<ThreadEvent> Unhide(ThreadBook book, ThreadCommand.Unhide c, Actor.Person by)
    {
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;

        // A post stays hidden while its text is withheld, or while a request to withhold the text is pending.
        if (WithholdingRules.ValidateShowing(book, c.Id) is { } refusal)
            return refusal;
        if (post.State != PostState.Hidden)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.Unhidden(c.Id, ThreadDecider.BylineOf(book, by));
    }
}
