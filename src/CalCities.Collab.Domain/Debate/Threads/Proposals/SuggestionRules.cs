namespace CalCities.Collab.Threads;

/// <summary>The rules of changes that others suggest to a proposed motion.</summary>
internal static class SuggestionRules
{
    public static Decision<ThreadEvent> Suggest(ThreadBook book, ThreadCommand.SuggestChange c, Actor.Person by, DecisionContext context)
    {
        if (ThreadRights.Propose.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        if (ProposalRules.Shown(book, c.Proposal) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        if (proposal.Proposer == by.Member)
            return ProposalRefusals.OwnProposal;
        if (c.Version != proposal.Version)
            return ProposalRefusals.WordingChanged;
        if (ProposalRules.Cleaned(c.Words) is not { } words)
            return ProposalRefusals.BadWording;
        if (words == proposal.Words)
            return ProposalRefusals.NothingChanged;
        var reason = PlainText.Line(c.Reason);
        if (reason.Length > ThreadDecider.MaxReasonLength)
            return ProposalRefusals.ReasonTooLong;
        if (proposal.Suggestions.Length >= Proposal.MaxSuggestions)
            return ProposalRefusals.TooManySuggestions;
        if (ProposalRules.OutOfOrder(book, words, context) is { } outOfOrder)
            return outOfOrder;
        if (OwnCouncilRules.ValidateNotAddressing(context, [proposal.Proposer]) is { } refusal)
            return refusal;
        var number = proposal.Suggestions.Length + 1;
        return new ThreadEvent.ChangeSuggested(c.Proposal, number, c.Version, ThreadDecider.BylineOf(book, by), words, reason);
    }

    /// <summary>A suggestion that was declined can still be accepted.</summary>
    public static Decision<ThreadEvent> Accept(ThreadBook book, ThreadCommand.AcceptChange c, Actor.Person by, DecisionContext context)
    {
        if (ProposalRules.Shown(book, c.Proposal) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        if (ProposalRules.ValidateNewVersion(book, proposal, c.Version, by) is { } refusal)
            return refusal;
        if (Find(proposal, c.Suggestion) is not { } suggestion)
            return ProposalRefusals.SuggestionGone;
        if (suggestion.State == SuggestionState.Accepted)
            return ProposalRefusals.AlreadyAccepted;
        if (proposal.With(suggestion) is not { } words)
            return ProposalRefusals.SuggestionOutdated;
        if (OwnCouncilRules.ValidateNotAddressing(context, [suggestion.Author]) is { } held)
            return held;
        return new ThreadEvent.ChangeAccepted(c.Proposal, c.Suggestion, ThreadDecider.BylineOf(book, by), words);
    }

    public static Decision<ThreadEvent> Decline(ThreadBook book, ThreadCommand.DeclineChange c, Actor.Person by, DecisionContext context)
    {
        if (ProposalRules.Shown(book, c.Proposal) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        if (ThreadRights.Reword.Validate(ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, proposal.Proposer)) is { } forbidden)
            return forbidden;
        if (Find(proposal, c.Suggestion) is not { } suggestion)
            return ProposalRefusals.SuggestionGone;
        if (suggestion.State == SuggestionState.Accepted)
            return ProposalRefusals.AlreadyAccepted;
        if (suggestion.State == SuggestionState.Declined)
            return Decision<ThreadEvent>.Accept();
        if (OwnCouncilRules.ValidateNotAddressing(context, [suggestion.Author]) is { } held)
            return held;
        return new ThreadEvent.ChangeDeclined(c.Proposal, c.Suggestion, ThreadDecider.BylineOf(book, by));
    }

    public static Decision<ThreadEvent> Withdraw(ThreadBook book, ThreadCommand.WithdrawChange c, Actor.Person by)
    {
        if (book.Proposals.ElementAtOrDefault(c.Proposal - 1) is not { } proposal || Find(proposal, c.Suggestion) is not { } suggestion)
            return ProposalRefusals.SuggestionGone;
        var roles = ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, suggestion.Author);
        if (ThreadRights.Retract.Validate(roles) is { } forbidden)
            return forbidden;
        if (suggestion.State == SuggestionState.Accepted)
            return ProposalRefusals.AlreadyAccepted;
        return new ThreadEvent.ChangeWithdrawn(c.Proposal, c.Suggestion, ThreadDecider.BylineOf(book, by));
    }

    private static Suggestion? Find(Proposal proposal, int number) =>
        proposal.Suggestions.ElementAtOrDefault(number - 1) is { State: not SuggestionState.Withdrawn } suggestion ? suggestion : null;
}
