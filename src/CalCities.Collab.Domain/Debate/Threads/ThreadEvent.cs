using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>Everything that can have happened in a thread. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record ThreadEvent
{
    /// <summary>Whether the open-meeting guard counted its command.</summary>
    internal bool SpeaksToOthers() => this is Opened or Posted or Edited or Agreed or Summarized or Proposed or Reworded or ProposalRestored
        or ChangeSuggested or ChangeAccepted or ChangeDeclined or Sounded { Answer: not null }
        or PollOpened or PollAnswered { Picks.IsEmpty: false } or StanceSet { Stance: not Stance.None } or GroupAsked
        or ConditionNamed;

    /// <summary>The group's name and the bill's number ("AB 831") are those of that day.</summary>
    [Kind("threads.opened.v1")]
    public sealed record Opened(Byline By, GroupId Group, string GroupName, BillId? Bill, string? BillNumber, string Title, Readers Readers)
        : ThreadEvent, ISigned
    {
        /// <inheritdoc cref="ThreadHead.IsForAgenda" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsForAgenda { get; init; }

        /// <summary>The item on which a first post in the room started it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public AgendaPlace? ForItem { get; init; }
    }

    [Kind("threads.posted.v1")]
    public sealed record Posted(
        PostId Post, Byline By, Stance Stance, PostId? InReplyTo, Quote? Quote, string Body, ImmutableArray<Mention> Mentions)
        : ThreadEvent, ISigned
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<Attachment>? Attachments { get; init; }

        /// <summary>The passage of the thread's bill that it quotes.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Passage? Passage { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsByEmail { get; init; }

        /// <summary>It was written on the page of its group's meeting, while that was in session.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsDuringMeeting { get; init; }

        /// <summary>The text as it reads on one line, without its marks.</summary>
        public string Words => PostWords.Marked(Body);
    }

    [Kind("threads.edited.v1")]
    public sealed record Edited(PostId Post, string Body, ImmutableArray<Mention> Mentions) : ThreadEvent
    {
        /// <summary>Null where its author didn't say which stance the new text has.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Stance? Stance { get; init; }

        /// <summary>The text as it reads on one line, without its marks.</summary>
        public string Words => PostWords.Marked(Body);
    }

    [Kind("threads.withdrawn.v1")]
    public sealed record Withdrawn(PostId Post) : ThreadEvent;

    [Kind("threads.attachment-removed.v1")]
    public sealed record AttachmentRemoved(PostId Post, string Hash) : ThreadEvent;

    [Kind("threads.agreed.v1")]
    public sealed record Agreed(PostId Post, Byline By) : ThreadEvent, ISigned;

    [Kind("threads.agreement-taken-back.v1")]
    public sealed record AgreementTakenBack(PostId Post) : ThreadEvent;

    [Kind("threads.stance-set.v1")]
    public sealed record StanceSet(Byline By, Stance Stance) : ThreadEvent, ISigned;

    /// <summary>
    /// A member pressed the choice that she already had, on "post-p1", "motion-1" or "poll-1". It is recorded so that an older press
    /// can't replace it afterward.
    /// </summary>
    [Kind("threads.choice-repeated.v1")]
    public sealed record ChoiceRepeated(string Subject) : ThreadEvent;

    [Kind("threads.closed.v1")]
    public sealed record Closed(Byline By) : ThreadEvent, ISigned;

    /// <summary>What came of a closed thread. An empty text removes what was said.</summary>
    [Kind("threads.outcome-stated.v1")]
    public sealed record OutcomeStated(Byline By, string Text) : ThreadEvent, ISigned;

    [Kind("threads.reopened.v1")]
    public sealed record Reopened(Byline By) : ThreadEvent, ISigned;

    [Kind("threads.retitled.v1")]
    public sealed record Retitled(Byline By, string Title) : ThreadEvent, ISigned;

    [Kind("threads.readers-set.v1")]
    public sealed record ReadersSet(Byline By, Readers Readers) : ThreadEvent, ISigned;

    /// <summary>Speakers are the council members who had taken part. HasMajority doesn't say of which council.</summary>
    [Kind("threads.bill-set.v1")]
    public sealed record BillSet(
        Byline By, BillId? Before, BillId? Bill, string? BillNumber, ImmutableArray<CouncilSpeaker> Speakers, bool HasMajority)
        : ThreadEvent, ISigned
    {
        /// <summary>Before is the same measure's earlier number.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsRenumbering { get; init; }
    }

    [Kind("threads.moved.v1")]
    public sealed record Moved(Byline By, GroupId Before, GroupId Group, string GroupName) : ThreadEvent, ISigned;

    /// <summary>Follows Closed. It has no title, since this thread's readers may not be the other's.</summary>
    [Kind("threads.duplicate-marked.v1")]
    public sealed record DuplicateMarked(Byline By, ThreadId Of) : ThreadEvent, ISigned;

    /// <summary>Follows Closed.</summary>
    [Kind("threads.removed.v1")]
    public sealed record Removed(Byline By) : ThreadEvent, ISigned;

    /// <summary>Follows Reopened in a thread that was removed.</summary>
    [Kind("threads.restored.v1")]
    public sealed record Restored(Byline By) : ThreadEvent, ISigned;

    [Kind("threads.pinned.v1")]
    public sealed record Pinned(PostId Post, Byline By) : ThreadEvent, ISigned;

    [Kind("threads.unpinned.v1")]
    public sealed record Unpinned(PostId Post, Byline By) : ThreadEvent, ISigned;

    [Kind("threads.announced.v1")]
    public sealed record Announced(PostId Post, Byline By) : ThreadEvent, ISigned;

    [Kind("threads.hidden.v1")]
    public sealed record Hidden(PostId Post, Byline By, string Reason) : ThreadEvent, ISigned;

    [Kind("threads.unhidden.v1")]
    public sealed record Unhidden(PostId Post, Byline By) : ThreadEvent, ISigned;

    [Kind("threads.withholding-requested.v1")]
    public sealed record WithholdingRequested(
        int Request, PostId Post, Byline By, TextAction Text, ImmutableArray<string> Files, string Reason)
        : ThreadEvent, ISigned, IAboutWithholding;

    /// <summary>What a confirmed request does follows in events of its own.</summary>
    [Kind("threads.withholding-decided.v1")]
    public sealed record WithholdingDecided(int Request, PostId Post, Byline By, bool IsConfirmed)
        : ThreadEvent, ISigned, IAboutWithholding;

    [Kind("threads.text-withheld.v1")]
    public sealed record TextWithheld(PostId Post, Byline By, Byline RequestedBy, string Reason) : ThreadEvent, ISigned, IAboutWithholding;

    /// <summary>The post stays hidden or withdrawn.</summary>
    [Kind("threads.text-released.v1")]
    public sealed record TextReleased(PostId Post, Byline By, Byline RequestedBy, string Reason) : ThreadEvent, ISigned, IAboutWithholding;

    /// <summary>One for each post of the thread that carried the file.</summary>
    [Kind("threads.file-erased.v1")]
    public sealed record FileErased(PostId Post, string Hash, Byline By, Byline RequestedBy, string Reason)
        : ThreadEvent, ISigned, IAboutWithholding;

    /// <summary>Covers is the number of posts that its writer had before them. An empty text removes the summary.</summary>
    [Kind("threads.summarized.v1")]
    public sealed record Summarized(Byline By, string Text, ImmutableArray<PostId> Cites, int Covers) : ThreadEvent, ISigned;

    [Kind("threads.answer-marked.v1")]
    public sealed record AnswerMarked(PostId Question, PostId? Answer, Byline By) : ThreadEvent, ISigned;

    [Kind("threads.proposed.v1")]
    public sealed record Proposed(int Proposal, Byline By, PostId? From, MotionWords Words) : ThreadEvent, ISigned, IAboutProposal;

    [Kind("threads.reworded.v1")]
    public sealed record Reworded(int Proposal, Byline By, MotionWords Words) : ThreadEvent, ISigned, IAboutProposal;

    [Kind("threads.proposal-withdrawn.v1")]
    public sealed record ProposalWithdrawn(int Proposal, Byline By) : ThreadEvent, ISigned, IAboutProposal;

    [Kind("threads.proposal-restored.v1")]
    public sealed record ProposalRestored(int Proposal, Byline By) : ThreadEvent, ISigned, IAboutProposal;

    [Kind("threads.change-suggested.v1")]
    public sealed record ChangeSuggested(int Proposal, int Suggestion, int Version, Byline By, MotionWords Words, string Reason)
        : ThreadEvent, ISigned, IAboutProposal;

    /// <summary>Words is the new version as a whole.</summary>
    [Kind("threads.change-accepted.v1")]
    public sealed record ChangeAccepted(int Proposal, int Suggestion, Byline By, MotionWords Words) : ThreadEvent, ISigned, IAboutProposal;

    [Kind("threads.change-declined.v1")]
    public sealed record ChangeDeclined(int Proposal, int Suggestion, Byline By) : ThreadEvent, ISigned, IAboutProposal;

    [Kind("threads.change-withdrawn.v1")]
    public sealed record ChangeWithdrawn(int Proposal, int Suggestion, Byline By) : ThreadEvent, ISigned, IAboutProposal;

    [Kind("threads.sounded.v1")]
    public sealed record Sounded(int Proposal, int Version, Byline By, ProposalAnswer? Answer) : ThreadEvent, ISigned, IAboutProposal
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsByEmail { get; init; }
    }

    [Kind("threads.poll-opened.v1")]
    public sealed record PollOpened(int Poll, Byline By, string Question, PollKind Kind, ImmutableArray<string> Choices)
        : ThreadEvent, ISigned, IAboutPoll
    {
        /// <summary>The poll that it corrects, and whose answers it keeps for the dates that both have.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Replaces { get; init; }
    }

    [Kind("threads.poll-answered.v1")]
    public sealed record PollAnswered(int Poll, Byline By, ImmutableArray<int> Picks) : ThreadEvent, ISigned, IAboutPoll
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsByEmail { get; init; }
    }

    /// <summary>The first one begins the thread's poll of conditions. Its author has picked it.</summary>
    [Kind("threads.condition-named.v1")]
    public sealed record ConditionNamed(int Poll, int Choice, Byline By, string Text) : ThreadEvent, ISigned, IAboutPoll;

    /// <summary>It was merged into another choice or, without one, removed. Members are its author and those who had picked it.</summary>
    [Kind("threads.condition-removed.v1")]
    public sealed record ConditionRemoved(int Poll, int Choice, int? Into, Byline By, ImmutableArray<MemberId> Members)
        : ThreadEvent, ISigned, IAboutPoll;

    /// <summary>Members are those who had not answered.</summary>
    [Kind("threads.group-asked.v1")]
    public sealed record GroupAsked(GroupQuestion Question, Byline By, DateOnly Due, ImmutableArray<MemberId> Members)
        : ThreadEvent, ISigned, IAboutRequest;

    [Kind("threads.group-reminded.v1")]
    public sealed record GroupReminded(GroupQuestion Question, Byline By, ImmutableArray<MemberId> Members)
        : ThreadEvent, ISigned, IAboutRequest;

    [Kind("threads.asking-stopped.v1")]
    public sealed record AskingStopped(GroupQuestion Question, Byline By) : ThreadEvent, ISigned, IAboutRequest;

    [Kind("threads.poll-set.v1")]
    public sealed record PollSet(int Poll, Byline By, bool IsOpen) : ThreadEvent, ISigned, IAboutPoll;

    [Kind("threads.poll-removed.v1")]
    public sealed record PollRemoved(int Poll, Byline By) : ThreadEvent, ISigned, IAboutPoll;

    /// <summary>It takes the place of an earlier version that was sent. It holds nothing that the public may not read.</summary>
    [Kind("threads.sent-to-agenda.v1")]
    public sealed record SentToAgenda(int Proposal, int Version, Byline By, GroupId Group, BillId? Bill, string Title, MotionWords Words)
        : ThreadEvent, ISigned, IAboutSubmission;

    /// <summary>Its brief goes with it. Title is the one under which it was sent.</summary>
    [Kind("threads.taken-off-agenda.v1")]
    public sealed record TakenOffAgenda(int Proposal, Byline By, GroupId Group, BillId? Bill, string Title)
        : ThreadEvent, ISigned, IAboutSubmission
    {
        /// <summary>Set where it goes because its post is withheld: who asked for that. By is who confirmed it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Requester { get; init; }
    }

    [Kind("threads.brief-approved.v1")]
    public sealed record BriefApproved(int Proposal, Byline By, string Text, ImmutableArray<PostId> Cites)
        : ThreadEvent, ISigned, IAboutSubmission
    {
        /// <inheritdoc cref="Brief.IsPublished" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsPublished { get; init; }
    }

    /// <summary>Because names the cited post that was hidden or withdrawn; null where the chair withdrew the brief.</summary>
    [Kind("threads.brief-withdrawn.v1")]
    public sealed record BriefWithdrawn(int Proposal, PostId? Because) : ThreadEvent, IAboutSubmission;
}

/// <summary>A person mentioned, by the name that stands behind the "@" in the text.</summary>
public sealed record Mention(MemberId Member, string Name);
