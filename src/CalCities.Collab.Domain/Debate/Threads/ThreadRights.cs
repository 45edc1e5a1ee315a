using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>Who may do what in a thread of a group: the decider refuses by these rows, visibility rule cuts by them, pages show controls by them.</summary>
public sealed class ThreadRights : IRights
{
    private const ActorKinds Voters = ActorKinds.Member | ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.AlternateUnseated | ActorKinds.AlternateSeated | ActorKinds.Delegate;

    /// <summary>Everyone who talks in the group: its seats, partners, the clerk and the league's staff.</summary>
    private const ActorKinds Talkers = Voters | ActorKinds.Partner | ActorKinds.CommitteeClerk | ActorKinds.Staff;

    private const ActorKinds Chairs = ActorKinds.Chair | ActorKinds.ViceChair;

    /// <summary>An admin runs the hub and reads nobody's talk, whatever seat they hold; a follower only reads what all members may.</summary>
    private const ActorKinds Apart = ActorKinds.Admin | ActorKinds.Follower;

    private static readonly Right ReadGroupOnly = new("the group's own", Talkers | ActorKinds.ApiToken, ThreadRefusals.NoSuchThread, "see thread") { Never = Apart };

    private static readonly Right ReadOpen = new("open to all members", Relations.Everyone | ActorKinds.ApiToken, ThreadRefusals.NoSuchThread, "see thread");

    public static readonly Right Write = new("open", Talkers | ActorKinds.ApiToken, ThreadRefusals.NoSeat,
        "threads.open", "threads.post", "threads.agree", "threads.take-back-agreement")
    { Never = Apart };

    /// <summary>Staff and clerks serve, partners have no vote: a stance is a seat's.</summary>
    public static readonly Right TakeStance = new("open, with a stance", Voters | ActorKinds.ApiToken, ThreadRefusals.NoStance,
        "threads.post", "threads.set-stance")
    { Never = Apart | ActorKinds.Staff };

    /// <summary>Beside the right to write: it is one's own.</summary>
    public static readonly Right ChangePost = new("a post of one's own", ActorKinds.Oneself | ActorKinds.ApiToken, ThreadRefusals.NotYours, "threads.edit", "threads.withdraw") { Never = Apart };

    public static readonly Right RemoveAttachment = new("a post of one's own", ActorKinds.Oneself | ActorKinds.ApiToken,
        AttachmentRefusals.NotYourAttachment, "threads.remove-attachment")
    { Never = Apart };

    public static readonly Right Chair = new("open or closed", Chairs | ActorKinds.ApiToken, ThreadRefusals.OnlyTheChair,
        "threads.close", "threads.reopen", "threads.pin", "threads.unpin")
    { Never = Apart };

    public static readonly Right Hide = new("open or closed", Chairs | ActorKinds.Staff | ActorKinds.ApiToken, ThreadRefusals.OnlyChairOrStaff, "threads.hide", "threads.unhide") { Never = Apart };

    private static readonly Right Announce = new("open", Chairs | ActorKinds.Staff | ActorKinds.ApiToken,
        ThreadRefusals.OnlyChairOrStaffAnnounce, "threads.announce")
    { Never = Apart };

    public static readonly Right Summarize = new("open or closed", Chairs | ActorKinds.Staff | ActorKinds.ApiToken,
        ThreadRefusals.OnlyChairOrStaffSummarize, "threads.summarize")
    { Never = Apart };

    public static readonly Right MarkAnswer = new("open or closed", ActorKinds.Oneself | Chairs | ActorKinds.Staff | ActorKinds.ApiToken,
        ThreadRefusals.NotYourQuestion, "threads.mark-answer", "threads.unmark-answer")
    { Never = Apart };

    /// <summary>Partners have no part in a group's motions.</summary>
    public static readonly Right Propose = new("open", Voters | ActorKinds.CommitteeClerk | ActorKinds.Staff | ActorKinds.ApiToken,
        ProposalRefusals.OnlyMembersOrStaff, "threads.propose", "threads.suggest-change", "threads.open-poll")
    { Never = Apart };

    public static readonly Right Reword = new("a proposed motion of one's own", ActorKinds.Oneself | ActorKinds.ApiToken,
        ProposalRefusals.OnlyTheProposer, "threads.reword", "threads.accept-change", "threads.decline-change")
    { Never = Apart };

    public static readonly Right Retract = new("a proposed motion, suggestion, poll or condition",
        ActorKinds.Oneself | Chairs | ActorKinds.Staff | ActorKinds.ApiToken, ProposalRefusals.OnlyAuthorChairOrStaff,
        "threads.withdraw-proposal", "threads.restore-proposal", "threads.withdraw-change", "threads.set-poll", "threads.remove-poll",
        "threads.remove-condition")
    { Never = Apart };

    public static readonly Right MergeConditions = new("open", Chairs | ActorKinds.Staff | ActorKinds.ApiToken,
        ConditionRefusals.OnlyChairOrStaffMerge, "threads.merge-conditions")
    { Never = Apart };

    public static readonly Right Sound = new("open, on the matter itself", Voters | ActorKinds.ApiToken, ProposalRefusals.OnlyMembersAnswer,
        "threads.sound", "threads.answer-poll", "threads.pick", "threads.name-condition")
    { Never = Apart | ActorKinds.Staff };

    public static readonly Right PickDates = new("open, a poll of dates", Talkers | ActorKinds.ApiToken, ThreadRefusals.NoSeat,
        "threads.answer-poll", "threads.pick")
    { Never = Apart };

    /// <summary>It makes texts public, so it is the chair's own act and never a program's.</summary>
    public static readonly Right SendToAgenda = new("open or closed", Chairs, ProposalRefusals.OnlyTheChairSends,
        "threads.send-to-agenda", "threads.take-off-agenda", "threads.approve-brief")
    { Never = Apart };

    public static readonly Right EditHead = new("open or closed", ActorKinds.Oneself | Chairs | ActorKinds.Staff | ActorKinds.ApiToken,
        ThreadRefusals.MayNotEditHead, "threads.retitle", "threads.set-readers", "threads.set-bill", "threads.move",
        "threads.close-as-duplicate", "threads.remove")
    { Never = Apart };

    public static readonly Right FollowMeasure = new("any", ActorKinds.Rule, ThreadRefusals.NoSuchThread, "threads.follow-measure");

    public static readonly Right UndoClosing = new("removed or closed as a duplicate",
        ActorKinds.Oneself | Chairs | ActorKinds.Staff | ActorKinds.ApiToken, ThreadRefusals.OnlyTheChair, "threads.reopen")
    { Never = Apart };

    public static readonly Right AskGroup = new("a proposed motion or poll", Chairs | ActorKinds.Staff | ActorKinds.ApiToken,
        AskingRefusals.OnlyChairOrStaffAsk, "threads.ask-group", "threads.remind-group", "threads.stop-asking")
    { Never = Apart };

    /// <summary>It takes two people, so never a program.</summary>
    public static readonly Right RequestWithholding = new("to request or cancel",
        ActorKinds.Oneself | Chairs | ActorKinds.CommitteeClerk | ActorKinds.Staff, WithholdingRefusals.MayNotRequest,
        "threads.request-withholding", "threads.decide-withholding")
    { Never = Apart };

    /// <summary>Asked by duty alone: the clerk is the league's, not a group's.</summary>
    public static readonly Right ConfirmWithholding = new("to confirm another's request, by duty",
        ActorKinds.CommitteeClerk | ActorKinds.Staff, WithholdingRefusals.MayNotConfirm, "threads.decide-withholding")
    { Never = Apart };

    /// <summary>Reads what is hidden or withdrawn, beside its author.</summary>
    private static readonly Right ReadRemoved = new("a hidden or withdrawn post", ActorKinds.CommitteeClerk | ActorKinds.Oneself | ActorKinds.ApiToken, ThreadRefusals.NoSuchPost, "see thread") { Never = Apart };

    public static ImmutableArray<Right> Rows { get; } =
    [
        ReadGroupOnly, ReadOpen, ReadRemoved, Write, TakeStance, ChangePost, RemoveAttachment, Chair, Hide, Announce,
        Summarize, MarkAnswer, Propose, Reword, Retract, Sound, PickDates, SendToAgenda, EditHead, RequestWithholding, ConfirmWithholding,
        UndoClosing, AskGroup, FollowMeasure, MergeConditions,
    ];

    /// <summary>Who someone is to a thing in a group's thread that the owner wrote: the kinds to ask a row with.</summary>
    public static ActorKinds RolesOf(MemberId member, Profile profile, GroupId group, MemberId owner) =>
        profile.To(group) | (member == owner ? ActorKinds.Oneself : ActorKinds.Nobody);

    public static bool MayRead(Profile profile, GroupId group, Readers readers) =>
        (readers == Readers.AllMembers ? ReadOpen : ReadGroupOnly).Allows(profile.To(group));

    public static bool MayWrite(Profile profile, GroupId group) => Write.Allows(profile.To(group));

    public static bool MayTakeStance(Profile profile, GroupId group) => TakeStance.Allows(profile.To(group));

    /// <summary>Whether there is any group in which someone of this standing may open a thread.</summary>
    public static bool MayWriteSomewhere(Profile profile) =>
        Write.Allows(Relations.Of(profile)) || profile.Seats.Any(seat => MayWrite(profile, seat.Group));

    /// <summary>Closes, reopens and pins.</summary>
    public static bool MayChair(Profile profile, GroupId group) => Chair.Allows(profile.To(group));

    /// <summary>Hides a post with a reason.</summary>
    public static bool MayHide(Profile profile, GroupId group) => Hide.Allows(profile.To(group));

    public static bool MayAnnounce(Profile profile, GroupId group) => Announce.Allows(profile.To(group));

    /// <summary>Keeps the group's record and so reads what is hidden or withdrawn.</summary>
    public static bool KeepsRecord(Profile profile, GroupId group) => ReadRemoved.Allows(profile.To(group));
}
