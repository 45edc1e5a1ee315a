using System.Diagnostics;

namespace CalCities.Collab.Threads;

/// <summary>Checks who may send a command to a thread, and hands the command to its rule. The rules' limits are here too.</summary>
public sealed class ThreadDecider : IDecider<DiscussionThread, ThreadCommand, ThreadEvent>
{
    /// <summary>A post has room for two thousand words. Its length is in UTF-16 units, as a browser counts it.</summary>
    public const int MaxBodyLength = 10_000;

    /// <summary>A thread has room for ten times a session's longest debate. Its state is then a few megabytes.</summary>
    public const int MaxPosts = 10_000;

    /// <summary>A title fits in two lines on a phone.</summary>
    public const int MaxTitleLength = 160;

    /// <summary>A quote is a sentence or two; a whole post is linked.</summary>
    public const int MaxQuoteLength = 300;

    /// <summary>Mentions are limited because each one means reading a member's profile and sending a notice.</summary>
    public const int MaxMentions = 10;

    /// <summary>Every revision stays readable on the page, so their number is limited.</summary>
    public const int MaxEdits = 50;

    /// <summary>The largest division has 86 cities, so some 450 officials; a policy committee has about 60.</summary>
    public const int MaxAgreements = 1_000;

    /// <summary>Pinned posts are above all others on every screen, so there can be only a few.</summary>
    public const int MaxPins = 5;

    /// <summary>A reason is a sentence or two, shown in the hidden post's place.</summary>
    public const int MaxReasonLength = 300;

    /// <summary>An outcome is a short paragraph, shown above the posts.</summary>
    public const int MaxOutcomeLength = 600;

    public static DiscussionThread Initial => new DiscussionThread.Unopened();

    public static Decision<ThreadEvent> Decide(DiscussionThread state, ThreadCommand command, DecisionContext context)
    {
        // The hub itself sends FollowMeasure, when the thread's ballot measure gets another number.
        if (command is ThreadCommand.FollowMeasure follow)
            return RepairRules.FollowMeasure(state, follow, context);
        if (context.Actor is not Actor.Person by)
            return ThreadRefusals.OnlyPeople;

        var decision = DecideForPerson(state, command, by, context);
        if (decision.Refusal is not null)
            return decision;
        if (ValidateSpeaking(state, command, decision, by, context) is { } mayNotSpeak)
            return mayNotSpeak;

        // A button's press waits in the browser's queue, so it can arrive after a later one, which it must not undo. Its command says
        // which version of the thread the page had shown. Commands from elsewhere say nothing.
        var isPress = command.KnownAtPress is not null;
        if (isPress && state is not DiscussionThread.Unopened)
            return ChoiceRules.RefuseIfSuperseded(BookOf(state), command, by, decision);
        return decision;
    }

    public static DiscussionThread Fold(DiscussionThread state, Recorded<ThreadEvent> recorded) => ThreadFold.After(state, recorded);

    public static Fact? GetFact(DiscussionThread state) => state is DiscussionThread.Unopened ? null : BookOf(state).About;

    /// <summary>The name, office, city and role under which a person appears in this thread's group.</summary>
    internal static Byline BylineOf(ThreadBook book, Actor.Person by) => Byline.Of(by.Profile, book.About.Group);

    internal static ThreadBook BookOf(DiscussionThread state) => state switch
    {
        DiscussionThread.Open open => open.Book,
        DiscussionThread.Closed closed => closed.Book,
        _ => throw new UnreachableException("A thread that nobody opened keeps nothing."),
    };

    internal static MemberId AuthorOf(Recorded<ThreadEvent> recorded) =>
        recorded.Actor.Member ?? throw new UnreachableException("A thread's event names its sender, or the member whom a policy acts for.");

    private static Decision<ThreadEvent> DecideForPerson(
        DiscussionThread state, ThreadCommand command, Actor.Person by, DecisionContext context)
    {
        if (state is DiscussionThread.Unopened)
            return command is ThreadCommand.Open open ? OpeningRules.Open(open, by, context) : ThreadRefusals.NoSuchThread;

        var book = BookOf(state);
        var isClosed = state is DiscussionThread.Closed;
        if (ValidateAccess(book, isClosed, command, by) is { } refusal)
            return refusal;

        return command switch
        {
            // These commands are allowed in a closed thread too.
            ThreadCommand.Close c => OpeningRules.Close(state, c, by),
            ThreadCommand.Reopen => isClosed ? RepairRules.Reopen(book, by) : Decision<ThreadEvent>.Accept(),
            ThreadCommand.Pin c => ModerationRules.Pin(book, c, by),
            ThreadCommand.Unpin c => ModerationRules.Unpin(book, c, by),
            ThreadCommand.Hide c => ModerationRules.Hide(book, c, by),
            ThreadCommand.Unhide c => ModerationRules.Unhide(book, c, by),
            ThreadCommand.Summarize c => OverviewRules.Summarize(book, c, by),
            ThreadCommand.MarkAnswer c => OverviewRules.MarkAnswer(book, c, by),
            ThreadCommand.UnmarkAnswer c => OverviewRules.UnmarkAnswer(book, c, by),
            ThreadCommand.SendToAgenda c => SubmissionRules.Send(book, c, by, context),
            ThreadCommand.TakeOffAgenda c => SubmissionRules.TakeOff(book, c, by),
            ThreadCommand.ApproveBrief c => SubmissionRules.ApproveBrief(book, c, by),
            ThreadCommand.WithdrawProposal c => ProposalRules.Withdraw(book, c, by),
            ThreadCommand.WithdrawChange c => SuggestionRules.Withdraw(book, c, by),
            ThreadCommand.RemovePoll c => StrawPollRules.Remove(book, c, by),
            ThreadCommand.RemoveCondition c => ConditionRules.Remove(book, c, by),
            ThreadCommand.RemoveAttachment c => AttachmentRules.Remove(book, c, by),

            // These correct a thread that was started with the wrong title, readers, bill or group, or by mistake.
            ThreadCommand.Retitle c => HeadRules.Retitle(book, c, by),
            ThreadCommand.SetReaders c => HeadRules.SetReaders(book, c, by),
            ThreadCommand.SetBill c => RepairRules.SetBill(book, c, by, context),
            ThreadCommand.Move c => RepairRules.Move(book, c, by, context),
            ThreadCommand.CloseAsDuplicate c => RepairRules.CloseAsDuplicate(state, c, by, context),
            ThreadCommand.Remove { OnlyIfUnused: true } when HaveOthersTakenPart(book) => RepairRefusals.NotEmpty,
            ThreadCommand.Remove => RepairRules.Remove(state, by),

            // The chair ends her request that all members answer a poll or a proposed motion.
            ThreadCommand.StopAsking c => AskingRules.Stop(book, c, by),

            // Withholding keeps a post's text from everyone. One person requests it, and a second decides.
            ThreadCommand.RequestWithholding c => WithholdingRules.Request(book, c, by),
            ThreadCommand.DecideWithholding c => WithholdingRules.Decide(book, c, by),

            // All commands below need an open thread.
            _ when isClosed => ThreadRefusals.NotOpen,
            ThreadCommand.Post c => PostRules.Post(book, c, by, context),
            ThreadCommand.Edit c => PostRules.Edit(book, c, by, context),
            ThreadCommand.Withdraw c => PostRules.Withdraw(book, c, by),
            ThreadCommand.Announce c => AnnouncementRules.Announce(book, c, by),
            ThreadCommand.Agree c => StanceRules.Agree(book, c, by, context),
            ThreadCommand.TakeBackAgreement c => StanceRules.TakeBackAgreement(book, c, by),
            ThreadCommand.SetStance c => StanceRules.SetStance(book, c, by),

            // The chair asks all members to answer a poll or a proposed motion by a given day.
            ThreadCommand.AskGroup c => AskingRules.Ask(book, c, by, context),
            ThreadCommand.RemindGroup c => AskingRules.Remind(book, c, by, context),

            ThreadCommand.Propose c => ProposalRules.Propose(book, c, by, context),
            ThreadCommand.Reword c => ProposalRules.Reword(book, c, by, context),
            ThreadCommand.RestoreProposal c => ProposalRules.Restore(book, c, by),

            // To "sound" is to say whether one could support a proposed motion.
            ThreadCommand.Sound c => ProposalRules.Sound(book, c, by, context),
            ThreadCommand.SuggestChange c => SuggestionRules.Suggest(book, c, by, context),
            ThreadCommand.AcceptChange c => SuggestionRules.Accept(book, c, by, context),
            ThreadCommand.DeclineChange c => SuggestionRules.Decline(book, c, by, context),
            ThreadCommand.OpenPoll c => StrawPollRules.Open(book, c, by, context),

            // AnswerPoll replaces her whole answer, and Pick adds or removes one choice. SetPoll closes or reopens the poll.
            ThreadCommand.AnswerPoll c => StrawPollRules.Answer(book, c, by, context),
            ThreadCommand.Pick c => StrawPollRules.Pick(book, c, by, context),
            ThreadCommand.SetPoll c => StrawPollRules.Set(book, c, by),

            // A condition is a change to the bill that a member needs before she would support it.
            ThreadCommand.NameCondition c => ConditionRules.Name(book, c, by, context),
            ThreadCommand.MergeConditions c => ConditionRules.Merge(book, c, by),

            ThreadCommand.Open or ThreadCommand.FollowMeasure =>
                throw new UnreachableException($"{command.GetType().Name} is decided earlier."),
        };
    }

    /// <summary>A member may add nothing while she is recused, or if that would reveal her private membership of a caucus.</summary>
    private static Refusal? ValidateSpeaking(
        DiscussionThread state, ThreadCommand command, Decision<ThreadEvent> decision, Actor.Person by, DecisionContext context)
    {
        var recordsNothing = decision.Events.IsEmpty;
        var onlyClearsHerPollAnswer = decision.Events is [ThreadEvent.PollAnswered { Picks.IsEmpty: true }];
        if (recordsNothing || onlyClearsHerPollAnswer)
            return null;

        return RecusedWriters.Validate(state, command, by, context) ?? HiddenMembershipRules.Validate(state, command, by, context);
    }

    /// <summary>Someone who may not read a thread is not told that it exists.</summary>
    private static Refusal? ValidateAccess(ThreadBook book, bool isClosed, ThreadCommand command, Actor.Person by)
    {
        var group = book.About.Group;
        if (!book.About.MayBeReadBy(by.Profile))
            return ThreadRefusals.NoSuchThread;
        if (command is ThreadCommand.Open)
            return ThreadRefusals.AlreadyOpened;
        if (!ThreadRights.MayWrite(by.Profile, group))
            return ThreadRefusals.NoSeat;

        // RepairRules.Reopen has its own rule for who may reopen a closed thread.
        if (command is ThreadCommand.Reopen && isClosed)
            return null;

        var isForChair = command is ThreadCommand.Close or ThreadCommand.Reopen or ThreadCommand.Pin or ThreadCommand.Unpin;
        if (isForChair && !ThreadRights.MayChair(by.Profile, group))
            return ThreadRefusals.OnlyTheChair;
        var isForChairOrStaff = command is ThreadCommand.Hide or ThreadCommand.Unhide;
        if (isForChairOrStaff && !ThreadRights.MayHide(by.Profile, group))
            return ThreadRefusals.OnlyChairOrStaff;
        return null;
    }

    /// <summary>ThreadFold says what counts as taking part. The thread's starter doesn't count.</summary>
    private static bool HaveOthersTakenPart(ThreadBook book) => book.Participants.Any(member => member != book.OpenedBy.Value);
}
