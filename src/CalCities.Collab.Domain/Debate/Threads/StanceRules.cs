namespace CalCities.Collab.Threads;

/// <summary>The rules of taking a side in a thread, and of agreeing with a post.</summary>
internal static class StanceRules
{
    public static Decision<ThreadEvent> SetStance(ThreadBook book, ThreadCommand.SetStance c, Actor.Person by)
    {
        var refusal = ValidateMayTakeStance(book, by) ?? ValidateSide(book, c.Stance, by);
        if (refusal is not null)
            return refusal;
        return new ThreadEvent.StanceSet(ThreadDecider.BylineOf(book, by), c.Stance);
    }

    public static Decision<ThreadEvent> Agree(ThreadBook book, ThreadCommand.Agree c, Actor.Person by, DecisionContext context)
    {
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (post.State == PostState.Hidden)
            return ThreadRefusals.PostHidden;
        if (post.State == PostState.Withdrawn)
            return ThreadRefusals.PostWithdrawn;
        if (post.Author == by.Member)
            return ThreadRefusals.OwnPost;
        if (post.Agreed.Contains(by.Member.Value))
            return Decision<ThreadEvent>.Accept();
        var latestRevision = post.RevisionLengths.Length - 1;
        if (c.Revision is not null && c.Revision != latestRevision)
            return ThreadRefusals.EditedSince;
        if (post.Agreed.Count >= ThreadDecider.MaxAgreements)
            return ThreadRefusals.TooManyAgreements;
        if (ThreadDecider.ValidateNotAnsweringColleague(context, [post.Author]) is { } refusal)
            return refusal;
        return new ThreadEvent.Agreed(c.Id, ThreadDecider.BylineOf(book, by));
    }

    /// <summary>An agreement can be taken back whatever became of the post.</summary>
    public static Decision<ThreadEvent> TakeBackAgreement(ThreadBook book, ThreadCommand.TakeBackAgreement c, Actor.Person by)
    {
        if (book[c.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        var hasAgreed = post.Agreed.Contains(by.Member.Value) || post.AgreedBeforeEdit.Contains(by.Member.Value);
        if (!hasAgreed)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.AgreementTakenBack(c.Id);
    }

    public static Refusal? ValidateMayTakeStance(ThreadBook book, Actor.Person by) =>
        ThreadRights.TakeStance.Validate(by.Profile.To(book.About.Group));

    public static Refusal? ValidateSide(ThreadBook book, Stance stance, Actor.Person by) => stance switch
    {
        Stance.None => null,
        Stance.For or Stance.IfAmended or Stance.Against => ValidateMayTakeStance(book, by),
        _ => ThreadRefusals.NotASide,
    };
}
