namespace CalCities.Collab.Threads;

/// <summary>The rules of sending a proposed motion to the agenda, and of its brief.</summary>
internal static class SubmissionRules
{
    /// <summary>Sending a later version replaces the earlier one, and its brief.</summary>
    public static Decision<ThreadEvent> Send(ThreadBook book, ThreadCommand.SendToAgenda c, Actor.Person by, DecisionContext context)
    {
        if (Forbidden(book, by) is { } forbidden)
            return forbidden;
        if (ProposalRules.Shown(book, c.Proposal) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        if (c.Version != proposal.Version)
            return ProposalRefusals.WordingChanged;
        var before = Find(book, c.Proposal);
        if (before?.Version == c.Version)
            return ProposalRefusals.AlreadySent(before.By);
        var title = PlainText.Line(c.Title);
        if (!PlainText.Fits(title, Submission.MaxTitleLength))
            return ProposalRefusals.BadItemTitle;
        var brief = Approve(book, c.Proposal, c.Brief, c.Cites, c.PublishesBrief, by);
        if ((ProposalRules.OutOfOrder(book, proposal.Words, context) ?? brief.Refusal) is { } refusal)
            return refusal;
        var sent = new ThreadEvent.SentToAgenda(
            c.Proposal, c.Version, ThreadDecider.BylineOf(book, by), book.About.Group, book.About.Bill, title, proposal.Words);
        return Decision<ThreadEvent>.Accept([sent, .. brief.Events]);
    }

    public static Decision<ThreadEvent> TakeOff(ThreadBook book, ThreadCommand.TakeOffAgenda c, Actor.Person by)
    {
        if (Forbidden(book, by) is { } forbidden)
            return forbidden;
        if (Find(book, c.Proposal) is not { } sent)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.TakenOffAgenda(c.Proposal, ThreadDecider.BylineOf(book, by), book.About.Group, book.About.Bill, sent.Title);
    }

    public static Decision<ThreadEvent> ApproveBrief(ThreadBook book, ThreadCommand.ApproveBrief c, Actor.Person by)
    {
        if (Forbidden(book, by) is { } forbidden)
            return forbidden;
        if (Find(book, c.Proposal) is null)
            return ProposalRefusals.NotSent;
        return Approve(book, c.Proposal, c.Text, c.Cites, c.PublishesBrief, by);
    }

    /// <summary>Recorded together with a post's removal, so that no brief outlasts a post that it cites.</summary>
    public static IEnumerable<ThreadEvent> WithdrawBriefsCiting(ThreadBook book, PostId post) =>
        from sent in book.Submissions
        where sent.Brief is { IsWithdrawn: false } brief && brief.Cites.Contains(post)
        select new ThreadEvent.BriefWithdrawn(sent.Proposal, post);

    /// <summary>Recorded together with a post's withholding, so that no agenda publishes a motion that was made from it.</summary>
    public static IEnumerable<ThreadEvent> TakeOffMotionsFrom(ThreadBook book, WithholdingRequest request, Byline confirmer) =>
        from sent in book.Submissions
        where book.Proposals.Any(proposal => proposal.Number == sent.Proposal && proposal.From == request.Post)
        select new ThreadEvent.TakenOffAgenda(sent.Proposal, confirmer, book.About.Group, book.About.Bill, sent.Title)
        {
            Requester = request.Requester,
        };

    private static Decision<ThreadEvent> Approve(
        ThreadBook book, int proposal, string typed, ImmutableArray<PostId> sources, bool isPublished, Actor.Person by)
    {
        var (text, shown) = (PlainText.Lines(typed), Find(book, proposal)?.Brief is { IsWithdrawn: false } brief ? brief : null);
        if (PlainText.IsBlank(text))
            return shown is null ? Decision<ThreadEvent>.Accept() : new ThreadEvent.BriefWithdrawn(proposal, null);
        if (text.Length > Brief.MaxLength)
            return ProposalRefusals.BriefTooLong;
        if (Citations.Resolve(book, text, sources, out var cites) is { } badCitation)
            return badCitation;
        if (shown?.Text == text && shown.IsPublished == isPublished)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.BriefApproved(proposal, ThreadDecider.BylineOf(book, by), text, cites) { IsPublished = isPublished };
    }

    private static Refusal? Forbidden(ThreadBook book, Actor.Person by) =>
        ThreadRights.SendToAgenda.Validate(by.Profile.To(book.About.Group));

    private static Submission? Find(ThreadBook book, int proposal) => book.Submissions.FirstOrDefault(sent => sent.Proposal == proposal);
}
