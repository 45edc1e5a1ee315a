using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>The rules of proposed motions and of soundings on them.</summary>
internal static class ProposalRules
{
    public static Decision<ThreadEvent> Propose(ThreadBook book, ThreadCommand.Propose c, Actor.Person by, DecisionContext context)
    {
        if (ThreadRights.Propose.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        if (GroupOf(book, context) is { Power: GroupPower.Shares })
            return ProposalRefusals.NoMotionsHere;
        if (c.From is { } from && ValidateSource(book[from], context) is { } bad)
            return bad;
        if (Cleaned(c.Words) is not { } words)
            return PolicyChange.WithOwnLimit(ProposalRefusals.BadWording, c.Words);
        if (OutOfOrder(book, words, context) is { } outOfOrder)
            return outOfOrder;
        if (book.Proposals.Any(other => other.Words == words && IsShown(book, other)))
            return ProposalRefusals.AlreadyProposed;
        if (book.Proposals.Length >= Proposal.MaxInThread)
            return ProposalRefusals.TooManyProposals;
        return new ThreadEvent.Proposed(book.Proposals.Length + 1, ThreadDecider.BylineOf(book, by), c.From, words);
    }

    public static Decision<ThreadEvent> Reword(ThreadBook book, ThreadCommand.Reword c, Actor.Person by, DecisionContext context)
    {
        if (Shown(book, c.Proposal) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        if (ValidateNewVersion(book, proposal, c.Version, by) is { } refusal)
            return refusal;
        if (Cleaned(c.Words) is not { } words)
            return PolicyChange.WithOwnLimit(ProposalRefusals.BadWording, c.Words);
        if (OutOfOrder(book, words, context) is { } outOfOrder)
            return outOfOrder;
        if (words == proposal.Words)
            return Decision<ThreadEvent>.Accept();
        return new ThreadEvent.Reworded(c.Proposal, ThreadDecider.BylineOf(book, by), words);
    }

    public static Decision<ThreadEvent> Withdraw(ThreadBook book, ThreadCommand.WithdrawProposal c, Actor.Person by)
    {
        if (book.Proposals.ElementAtOrDefault(c.Proposal - 1) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        var roles = ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, proposal.Proposer);
        if (ThreadRights.Retract.Validate(roles) is { } forbidden)
            return forbidden;
        if (proposal.WithdrawnBy is not null)
            return Decision<ThreadEvent>.Accept();
        if (book.Submissions.Any(sent => sent.Proposal == c.Proposal))
            return ProposalRefusals.IsOnAgenda;
        return new ThreadEvent.ProposalWithdrawn(c.Proposal, ThreadDecider.BylineOf(book, by));
    }

    public static Decision<ThreadEvent> Restore(ThreadBook book, ThreadCommand.RestoreProposal c, Actor.Person by)
    {
        if (book.Proposals.ElementAtOrDefault(c.Proposal - 1) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        var roles = ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, proposal.Proposer);
        if (ThreadRights.Retract.Validate(roles) is { } forbidden)
            return forbidden;
        if (proposal.WithdrawnBy is null)
            return Decision<ThreadEvent>.Accept();
        if (!proposal.MayBeRestoredBy(by.Member, ThreadRights.MayHide(by.Profile, book.About.Group)))
            return ProposalRefusals.WithdrawnByOther;
        if (proposal.Words.Position is not null && proposal.Number <= book.ProposalCountWhenBillChanged)
            return RepairRefusals.MotionOfAnotherBill;
        return new ThreadEvent.ProposalRestored(c.Proposal, ThreadDecider.BylineOf(book, by));
    }

    public static Decision<ThreadEvent> Sound(ThreadBook book, ThreadCommand.Sound c, Actor.Person by, DecisionContext context)
    {
        if (ThreadRights.Sound.Validate(by.Profile.To(book.About.Group)) is { } forbidden)
            return forbidden;
        if (Shown(book, c.Proposal) is not { } proposal)
            return ProposalRefusals.ProposalGone;
        var (before, line) = (proposal.Soundings.GetValueOrDefault(by.Member.Value), ThreadDecider.BylineOf(book, by));
        if (c.Answer is not { } answer)
            return before is null ? Decision<ThreadEvent>.Accept() : new ThreadEvent.Sounded(c.Proposal, before.Version, line, null);
        if (GroupOf(book, context) is { SoundingsAreOff: true })
            return ProposalRefusals.SoundingsOff;
        if (!Enum.IsDefined(answer))
            return ProposalRefusals.BadAnswer;
        if (c.Version != proposal.Version)
            return ProposalRefusals.WordingChanged;
        if (before?.Version == c.Version && before.Answer == answer)
            return Decision<ThreadEvent>.Accept();
        if (OwnCouncilRules.ValidateNotAddressing(context, [proposal.Proposer]) is { } held)
            return held;
        return new ThreadEvent.Sounded(c.Proposal, c.Version, line, answer) { IsByEmail = c.IsByEmail };
    }

    /// <summary>A proposal that everyone in the thread can read: not withdrawn, and not made from a post that is hidden now.</summary>
    public static Proposal? Shown(ThreadBook book, int number) =>
        book.Proposals.ElementAtOrDefault(number - 1) is { } proposal && IsShown(book, proposal) ? proposal : null;

    public static Refusal? ValidateNewVersion(ThreadBook book, Proposal proposal, int read, Actor.Person by)
    {
        if (ThreadRights.Reword.Validate(ThreadRights.RolesOf(by.Member, by.Profile, book.About.Group, proposal.Proposer)) is { } forbidden)
            return forbidden;
        if (read != proposal.Version)
            return ProposalRefusals.WordingChanged;
        return proposal.Version >= Proposal.MaxVersions ? ProposalRefusals.TooManyVersions : null;
    }

    /// <summary>The words as a meeting takes them: a position with its conditions, or a text alone. Null if they are neither.</summary>
    public static MotionWords? Cleaned(MotionWords? words)
    {
        if (words is not { Policy: null })
            return words?.AsPolicy();
        var clean = new MotionWords(words.Position, PlainText.Line(words.Condition), PlainText.Line(words.Text))
        {
            IsPositionConfirmed = words.IsPositionConfirmed,
        };
        if (clean.Position is not null)
            return clean.AsPosition(Proposal.MaxLength);
        return clean.Condition.Length == 0 && PlainText.Fits(clean.Text, Proposal.MaxLength) ? clean : null;
    }

    /// <summary>What the group's meeting would refuse is refused here, before anyone builds on it.</summary>
    public static Refusal? OutOfOrder(ThreadBook book, MotionWords words, DecisionContext context)
    {
        var makesPolicy = GroupOf(book, context) is { Power: GroupPower.Recommends or GroupPower.Decides };
        if (words.Policy is not null && (book.About.Bill is not null || !makesPolicy))
            return ProposalRefusals.NoPolicyHere;
        var takesPositions = book.About.Bill is not null && makesPolicy;
        return words.Position is null || takesPositions ? null : ProposalRefusals.NoPositionHere;
    }

    public static GroupFact? GroupOf(ThreadBook book, DecisionContext context) => context.GetFact<GroupFact>(book.About.Group.Stream);

    private static Refusal? ValidateSource(Entry? post, DecisionContext context) =>
        OverviewRules.Unreadable(post) ?? OwnCouncilRules.ValidateNotAddressing(context, [post!.Author]);

    private static bool IsShown(ThreadBook book, Proposal proposal) =>
        proposal.WithdrawnBy is null && (proposal.From is not { } from || book[from]!.State != PostState.Hidden)
        && book.Withholding.TextOf(proposal.From) is null;
}
