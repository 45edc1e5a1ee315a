using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>Everything that can be asked of a thread.</summary>
public closed record ThreadCommand : ICommand
{
    /// <summary>Set by the hub for a press in a browser, which may arrive after a later one (<see cref="ChoiceRules"/>).</summary>
    [JsonIgnore]
    public PressKnowledge? KnownAtPress { get; init; }

    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Open { Bill: { } bill } c => [c.Group.Stream, bill.Stream, .. StreamsOf(c.FirstPost?.Mentions ?? [])],
        Open c => [c.Group.Stream, .. StreamsOf(c.FirstPost?.Mentions ?? [])],
        SetBill { Bill: { } bill } => [bill.Stream],
        Move c => [c.Group.Stream],
        CloseAsDuplicate c => [c.Of.Stream],
        Post { During: { IsAcceptable: true } meeting } c => [meeting.Stream, .. StreamsOf(c.Mentions)],
        Post c => StreamsOf(c.Mentions),
        Edit c => StreamsOf(c.Mentions),
        _ => [],
    };

    bool ICommand.NeedsParents =>
        this is Post { Passage: not null } or Propose or Reword or SuggestChange or Sound or OpenPoll or AnswerPoll or Pick
            or SendToAgenda or AskGroup or RemindGroup or SetReaders or NameCondition;

    bool ICommand.ShowsSendersName => !TakesBack;

    /// <summary>The group's meetings that are under way, since its sender may be recused in one.</summary>
    ImmutableArray<StreamId> ICommand.NeedsNamedByFacts(ImmutableArray<KnownFact> facts) =>
        [.. facts.Select(known => known.Fact).OfType<GroupFact>().SelectMany(group => group.Sitting).Select(meeting => meeting.Stream)];

    /// <summary>It only removes something, which a member can always do.</summary>
    internal bool TakesBack => this is Withdraw or TakeBackAgreement or RemoveAttachment or RequestWithholding or FollowMeasure
        or SetStance { Stance: Stance.None } or Sound { Answer: null } or AnswerPoll { Picks.IsDefaultOrEmpty: true };

    /// <summary>All threads on a bill are one conversation, whatever their groups; one without a bill is its own.</summary>
    ConversationTopic? ICommand.ConversationTopicIn(StreamId to, Fact? told) => (this, told) switch
    {
        (Open c, _) => new ConversationTopic(c.Group, c.Bill?.Value ?? to.Key),
        (_, ThreadFact thread) when SpeaksToOthers => new ConversationTopic(thread.Group, thread.Bill?.Value ?? to.Key),
        _ => null,
    };

    Pace ICommand.Pace =>
        this is Open or Post or Edit or Summarize or Propose or Reword or SuggestChange or OpenPoll or NameCondition
            ? Pace.Writing
            : Pace.Ordinary;

    /// <summary>It tells others something of the matter itself. Keeping order and setting the agenda don't.</summary>
    private bool SpeaksToOthers => this is Post or Edit or Agree or Summarize or Propose or Reword or RestoreProposal
        or SuggestChange or AcceptChange or DeclineChange or Sound { Answer: not null }
        or OpenPoll or AnswerPoll { Picks.IsDefaultOrEmpty: false } or SetStance { Stance: not Stance.None } or AskGroup or NameCondition
        or Pick { IsPicked: true };

    /// <summary>Opens the thread in a group, on a bill or (no bill) on a topic of the group's own.</summary>
    [Kind("threads.open")]
    public sealed record Open(GroupId Group, BillId? Bill, string Title, Readers Readers) : ThreadCommand
    {
        /// <summary>If this post is refused, no thread is opened.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Post? FirstPost { get; init; }

        /// <summary>Set by the hub for a bill that is put on an agenda, whose meeting tells the group. No program can send it.</summary>
        [JsonIgnore]
        public bool IsForAgenda { get; init; }

        /// <summary>Set by the hub when a first post in a meeting's room starts it. No program can send it.</summary>
        [JsonIgnore]
        public AgendaPlace? ForItem { get; init; }
    }

    /// <summary>Writes a post. A reply answers a post that is no reply itself; a quote may be of any post. Every mention stands in the body as "@Mayor, Davis".</summary>
    [Kind("threads.post")]
    public sealed record Post(PostId Id, PostId? InReplyTo, Quote? Quote, Stance Stance, string Body, ImmutableArray<MemberId> Mentions)
        : ThreadCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<Attachment>? Attachments { get; init; }

        /// <summary>The passage of the thread's bill that it quotes.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Passage? Passage { get; init; }

        /// <summary>The meeting on whose page it is written. No program can send it.</summary>
        [JsonIgnore]
        public MeetingId? During { get; init; }

        /// <summary>Set by the hub when it reads the post from its mailbox. No program can send it.</summary>
        [JsonIgnore]
        public bool IsByEmail { get; init; }
    }

    /// <summary>Puts another text in the place of one's own; the earlier ones stay readable. Mentions are those of the new text.</summary>
    [Kind("threads.edit")]
    public sealed record Edit(PostId Id, string Body, ImmutableArray<MemberId> Mentions) : ThreadCommand
    {
        /// <summary>The stance of the new text. Without it, the post shows its stance as given before the edit.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Stance? Stance { get; init; }

        /// <summary>The text that it replaces; 0 is the first. It is refused if the post was edited since.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Revision { get; init; }
    }

    /// <summary>A member takes a side without a post. None takes their stance back.</summary>
    [Kind("threads.set-stance")]
    public sealed record SetStance(Stance Stance) : ThreadCommand;

    [Kind("threads.withdraw")]
    public sealed record Withdraw(PostId Id) : ThreadCommand;

    /// <summary>Takes a file off a post of one's own. Its name stays listed.</summary>
    [Kind("threads.remove-attachment")]
    public sealed record RemoveAttachment(PostId Id, string Hash) : ThreadCommand;

    [Kind("threads.agree")]
    public sealed record Agree(PostId Id) : ThreadCommand
    {
        /// <summary>The text that the member read; 0 is the first. It is refused if the post was edited since.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Revision { get; init; }
    }

    [Kind("threads.take-back-agreement")]
    public sealed record TakeBackAgreement(PostId Id) : ThreadCommand;

    [Kind("threads.close")]
    public sealed record Close : ThreadCommand
    {
        /// <summary>What came of the thread. Sent to a closed thread, it corrects what was said.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Outcome { get; init; }

        /// <summary>The outcome that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    [Kind("threads.reopen")]
    public sealed record Reopen : ThreadCommand;

    [Kind("threads.retitle")]
    public sealed record Retitle(string Title) : ThreadCommand;

    /// <summary>Limits a thread to its group. That can be undone only until something else happens in the thread.</summary>
    [Kind("threads.set-readers")]
    public sealed record SetReaders(Readers Readers) : ThreadCommand;

    /// <summary>Sets, changes or removes the thread's bill. IsWarned goes on although a council's majority has then spoken.</summary>
    [Kind("threads.set-bill")]
    public sealed record SetBill(BillId? Bill, bool IsWarned) : ThreadCommand;

    /// <summary>Its measure has another number; by the hub's rule alone. IsReturn: it moves only if it came from there.</summary>
    [Kind("threads.follow-measure")]
    public sealed record FollowMeasure(BillId From, BillId To, bool IsReturn, Byline By) : ThreadCommand;

    [Kind("threads.move")]
    public sealed record Move(GroupId Group) : ThreadCommand;

    [Kind("threads.close-as-duplicate")]
    public sealed record CloseAsDuplicate(ThreadId Of) : ThreadCommand;

    /// <summary>Closes an empty thread, and takes it out of lists and search. Reopening undoes that.</summary>
    [Kind("threads.remove")]
    public sealed record Remove : ThreadCommand
    {
        /// <summary>Set by the hub when it undoes an opening: another's stance then keeps the thread too. No program can send it.</summary>
        [JsonIgnore]
        public bool OnlyIfUnused { get; init; }
    }

    [Kind("threads.pin")]
    public sealed record Pin(PostId Id) : ThreadCommand;

    [Kind("threads.unpin")]
    public sealed record Unpin(PostId Id) : ThreadCommand;

    /// <summary>A chair or staff send a post of their own to everyone who has a seat in the group.</summary>
    [Kind("threads.announce")]
    public sealed record Announce(PostId Id) : ThreadCommand;

    [Kind("threads.hide")]
    public sealed record Hide(PostId Id, string Reason) : ThreadCommand;

    [Kind("threads.unhide")]
    public sealed record Unhide(PostId Id) : ThreadCommand;

    /// <summary>
    /// Asks to withhold or release a post's text, and to erase the files with these hashes. The text and the files are hidden at once;
    /// the rest waits for a second person.
    /// </summary>
    [Kind("threads.request-withholding")]
    public sealed record RequestWithholding(PostId Id, TextAction Text, ImmutableArray<string> Files, string Reason) : ThreadCommand;

    /// <summary>A second person confirms a request, or anyone who could make it cancels it. Requests count from 1.</summary>
    [Kind("threads.decide-withholding")]
    public sealed record DecideWithholding(int Request, bool IsConfirmed) : ThreadCommand;

    /// <summary>
    /// Writes the summary, which cites a post as "#141"; an empty text removes it. Replaces is the revision that its writer started from
    /// (0 for the first), and Covers the number of posts that there were then.
    /// </summary>
    [Kind("threads.summarize")]
    public sealed record Summarize(string Text, int Replaces, int Covers) : ThreadCommand;

    /// <summary>Says which post answers a question. Without one, the question is open again.</summary>
    [Kind("threads.mark-answer")]
    public sealed record MarkAnswer(PostId Question, PostId? Answer) : ThreadCommand;

    /// <summary>Reopens the questions that this post is marked as answering, of those whose answer the sender may mark.</summary>
    [Kind("threads.unmark-answer")]
    public sealed record UnmarkAnswer(PostId Answer) : ThreadCommand;

    /// <summary>Proposes the wording of a motion, often made from a post. Proposals, their versions and suggestions count from 1.</summary>
    [Kind("threads.propose")]
    public sealed record Propose(PostId? From, MotionWords Words) : ThreadCommand;

    /// <summary>The proposer replaces this version with a new one.</summary>
    [Kind("threads.reword")]
    public sealed record Reword(int Proposal, int Version, MotionWords Words) : ThreadCommand, IAboutProposal;

    [Kind("threads.withdraw-proposal")]
    public sealed record WithdrawProposal(int Proposal) : ThreadCommand, IAboutProposal;

    [Kind("threads.restore-proposal")]
    public sealed record RestoreProposal(int Proposal) : ThreadCommand, IAboutProposal;

    /// <summary>Suggests how this version should read instead. The reason may be empty.</summary>
    [Kind("threads.suggest-change")]
    public sealed record SuggestChange(int Proposal, int Version, MotionWords Words, string Reason) : ThreadCommand, IAboutProposal;

    /// <summary>The proposer applies a suggestion to this version.</summary>
    [Kind("threads.accept-change")]
    public sealed record AcceptChange(int Proposal, int Version, int Suggestion) : ThreadCommand, IAboutProposal;

    [Kind("threads.decline-change")]
    public sealed record DeclineChange(int Proposal, int Suggestion) : ThreadCommand, IAboutProposal;

    [Kind("threads.withdraw-change")]
    public sealed record WithdrawChange(int Proposal, int Suggestion) : ThreadCommand, IAboutProposal;

    /// <summary>A member says whether they could support this version. No answer takes theirs back.</summary>
    [Kind("threads.sound")]
    public sealed record Sound(int Proposal, int Version, ProposalAnswer? Answer) : ThreadCommand, IAboutProposal
    {
        /// <summary>Set by the hub for an answer by an emailed link. No program can send it.</summary>
        [JsonIgnore]
        public bool IsByEmail { get; init; }
    }

    [Kind("threads.open-poll")]
    public sealed record OpenPoll(string Question, PollKind Kind, ImmutableArray<string> Choices) : ThreadCommand
    {
        /// <summary>The poll that this one corrects, which is removed. In a poll of dates, answers stay for the dates that do.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Replaces { get; init; }
    }

    /// <summary>Polls count from 1, choices from 0. No picks take one's answer back.</summary>
    [Kind("threads.answer-poll")]
    public sealed record AnswerPoll(int Poll, ImmutableArray<int> Picks) : ThreadCommand, IAboutPoll
    {
        /// <inheritdoc cref="Sound.IsByEmail"/>
        [JsonIgnore]
        public bool IsByEmail { get; init; }
    }

    /// <summary>Picks one choice of a poll, or takes it back. Her other picks stay, if the poll takes several.</summary>
    [Kind("threads.pick")]
    public sealed record Pick(int Poll, int Choice, bool IsPicked) : ThreadCommand;

    /// <summary>
    /// A member names an amendment that she needs, and so picks it in the thread's poll of conditions. Others join it by answering that.
    /// </summary>
    [Kind("threads.name-condition")]
    public sealed record NameCondition(string Text) : ThreadCommand;

    /// <summary>Whoever needs the condition at this choice of the poll needs the other one instead.</summary>
    [Kind("threads.merge-conditions")]
    public sealed record MergeConditions(int Choice, int Into) : ThreadCommand;

    [Kind("threads.remove-condition")]
    public sealed record RemoveCondition(int Choice) : ThreadCommand;

    /// <summary>Asks the group's members to answer a motion or poll by the end of a day. Sent again, it changes the day.</summary>
    [Kind("threads.ask-group")]
    public sealed record AskGroup(GroupQuestion Question, DateOnly Due) : ThreadCommand;

    /// <summary>Reminds those who have not answered, once a day at most.</summary>
    [Kind("threads.remind-group")]
    public sealed record RemindGroup(GroupQuestion Question) : ThreadCommand;

    [Kind("threads.stop-asking")]
    public sealed record StopAsking(GroupQuestion Question) : ThreadCommand;

    [Kind("threads.set-poll")]
    public sealed record SetPoll(int Poll, bool IsOpen) : ThreadCommand, IAboutPoll;

    [Kind("threads.remove-poll")]
    public sealed record RemovePoll(int Poll) : ThreadCommand, IAboutPoll;

    /// <summary>
    /// The chair sends this version to the group's docket, and so approves its title and wording for the public agenda, and a brief,
    /// which may be empty. Cites names the posts that it was drafted from, beside those that its text cites.
    /// </summary>
    [Kind("threads.send-to-agenda")]
    public sealed record SendToAgenda(int Proposal, int Version, string Title, string Brief, ImmutableArray<PostId> Cites) : ThreadCommand
    {
        /// <summary>Makes the brief public although only the group reads the discussion. That of an open discussion always is.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool PublishesBrief { get; init; }
    }

    [Kind("threads.take-off-agenda")]
    public sealed record TakeOffAgenda(int Proposal) : ThreadCommand;

    /// <summary>The chair approves another brief for a motion that was sent. An empty text withdraws the brief.</summary>
    [Kind("threads.approve-brief")]
    public sealed record ApproveBrief(int Proposal, string Text, ImmutableArray<PostId> Cites) : ThreadCommand
    {
        /// <summary>Makes the brief public although only the group reads the discussion. That of an open discussion always is.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool PublishesBrief { get; init; }
    }

    /// <summary>No more than a post may mention, and only what can be a stream at all: nobody makes the dispatcher read a thousand streams.</summary>
    private static ImmutableArray<StreamId> StreamsOf(ImmutableArray<MemberId> mentions) =>
        mentions.IsDefaultOrEmpty
            ? []
            : [.. mentions.Take(ThreadDecider.MaxMentions).Select(m => m.Stream).Where(s => StreamId.TryParse(s.ToString(), out _)).Distinct()];
}

/// <summary>Who may read a thread; who may write never depends on it.</summary>
public enum Readers
{
    /// <summary>The group's seats and the league's staff.</summary>
    GroupOnly = 0,
    /// <summary>Everyone with an account, followers too.</summary>
    AllMembers = 1,
}

/// <summary>What a post says of the matter, beside its words.</summary>
[GenerateSerializer, Alias("threads.stance")]
public enum Stance
{
    None = 0,
    For = 1,
    Against = 2,
    IfAmended = 3,
    Question = 4,
}

/// <summary>Words of another post, named and not repeated, so that nobody can be quoted with words they didn't write: Length UTF-16 units from Start in a revision (0 is the first text).</summary>
[GenerateSerializer, Immutable, Alias("threads.quote")]
public sealed record Quote(PostId Of, int Revision, int Start, int Length);
