namespace CalCities.Collab.Threads;

/// <summary>The rules of taking a stance in a thread, and of agreeing with a post.</summary>
internal static class StanceRules
{
    public static Decision<ThreadEvent> SetStance(ThreadBook book, ThreadCommand.SetStance command, Actor.Person by)
    {
        // Even clearing a stance needs the right to take one.
        var refusal = ValidateMayTakeStance(book, by) ?? ValidateStance(book, command.Stance, by);
        if (refusal is not null)
            return refusal;
        return new ThreadEvent.StanceSet(ThreadDecider.BylineOf(book, by), command.Stance);
    }

    public static Decision<ThreadEvent> Agree(ThreadBook book, ThreadCommand.Agree command, Actor.Person by, DecisionContext context)
    {
        if (book[command.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        if (post.State == PostState.Hidden)
            return ThreadRefusals.PostHidden;
        if (post.State == PostState.Withdrawn)
            return ThreadRefusals.PostWithdrawn;
        if (post.Author == by.Member)
            return ThreadRefusals.OwnPost;

        // Agreeing a second time succeeds, and records no event.
        if (post.Agreed.Contains(by.Member.Value))
            return Decision<ThreadEvent>.Accept();

        var wasEditedSinceRead = command.Revision is not null && command.Revision != post.EditCount;
        if (wasEditedSinceRead)
            return ThreadRefusals.EditedSince;
        if (post.Agreed.Count >= ThreadDecider.MaxAgreements)
            return ThreadRefusals.TooManyAgreements;

        // Under the open-meeting law, agreeing with a member of one's own council counts as discussing the matter with her.
        if (OwnCouncilRules.ValidateNotAddressing(context, [post.Author]) is { } refusal)
            return refusal;
        return new ThreadEvent.Agreed(command.Id, ThreadDecider.BylineOf(book, by));
    }

    /// <summary>An agreement can be taken back whatever became of the post.</summary>
    public static Decision<ThreadEvent> TakeBackAgreement(ThreadBook book, ThreadCommand.TakeBackAgreement command, Actor.Person by)
    {
        if (book[command.Id] is not { } post)
            return ThreadRefusals.NoSuchPost;
        var hasAgreed = post.Agreed.Contains(by.Member.Value) || post.AgreedBeforeEdit.Contains(by.Member.Value);
        if (!hasAgreed)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.AgreementTakenBack(command.Id);
    }

    public static Refusal? ValidateMayTakeStance(ThreadBook book, Actor.Person by)
    {
        var rolesInGroup = by.Profile.To(book.About.Group);
        return ThreadRights.TakeStance.Validate(rolesInGroup);
    }

    /// <summary>Anyone may have no stance. "Question" marks a post, and is no stance that a member can hold.</summary>
    public static Refusal? ValidateStance(ThreadBook book, Stance stance, Actor.Person by) => stance switch
    {
        Stance.None => null,
        Stance.For or Stance.IfAmended or Stance.Against => ValidateMayTakeStance(book, by),
        _ => ThreadRefusals.NotASide,
    };
}
