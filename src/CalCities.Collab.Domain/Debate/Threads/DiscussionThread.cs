using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>What other slices may know of a thread: where it stands, what it is called and who may read it.</summary>
public sealed record ThreadFact(GroupId Group, BillId? Bill, string Title, Readers Readers) : Fact
{
    public bool IsDuplicate { get; init; }

    public bool IsRemoved { get; init; }

    /// <inheritdoc cref="ThreadEvent.Opened.ForItem" />
    public AgendaPlace? StartedFor { get; init; }

    /// <summary>Whether someone of this standing may read it.</summary>
    public bool MayBeReadBy(Profile profile) => ThreadRights.MayRead(profile, Group, Readers);

    public override ImmutableArray<StreamId> Parents() => Bill is { } bill ? [Group.Stream, bill.Stream] : [Group.Stream];

    public override StreamId? SendersGroup() => Group.Stream;
}

/// <summary>A thread, as deciding needs it. Bodies aren't here; rules read only their lengths.</summary>
public closed record DiscussionThread
{
    public sealed record Unopened : DiscussionThread;

    public sealed record Open(ThreadBook Book) : DiscussionThread;

    public sealed record Closed(ThreadBook Book, string Outcome) : DiscussionThread;
}

/// <summary>What an opened thread keeps, open or closed. Posts and pins by post id.</summary>
public sealed record ThreadBook(ThreadFact About, ImmutableDictionary<string, Entry> Posts, ImmutableHashSet<string> Pins)
{
    /// <summary>How often the summary was written.</summary>
    public int SummaryRevision { get; init; }

    public ImmutableArray<Proposal> Proposals { get; init; } = [];

    public ImmutableArray<StrawPoll> Polls { get; init; } = [];

    public StanceStatements Stances { get; init; } = StanceStatements.None;

    public ImmutableArray<Submission> Submissions { get; init; } = [];

    public MemberId OpenedBy { get; init; }

    /// <summary>It was limited to its group, and nothing has happened in it since.</summary>
    public bool MayUndoGroupOnly { get; init; }

    public WithholdingState Withholding { get; init; } = WithholdingState.None;

    /// <summary>The ids of everyone who has written or answered anything in it.</summary>
    public ImmutableHashSet<string> Participants { get; init; } = ImmutableHashSet.Create<string>(StringComparer.Ordinal);

    /// <summary>Who closed it last.</summary>
    public MemberId? ClosedBy { get; init; }

    public ImmutableArray<AnswerRequest> Requests { get; init; } = [];

    /// <summary>How many motions had been proposed when its bill last changed.</summary>
    public int ProposalCountWhenBillChanged { get; init; }

    /// <summary>The bill that it had before its present one.</summary>
    public BillId? EarlierBill { get; init; }

    /// <summary>By member and subject (<see cref="ChoiceRules"/>).</summary>
    public ImmutableDictionary<string, ChoiceHistory> Choices { get; init; } =
        ImmutableDictionary.Create<string, ChoiceHistory>(StringComparer.Ordinal);

    public Entry? this[PostId id] => id.Value is { } key && Posts.TryGetValue(key, out var entry) ? entry : null;
}

/// <summary>A post, as deciding needs it: the length of each revision, and who agrees.</summary>
public sealed record Entry(
    MemberId Author, bool IsReply, ImmutableArray<int> RevisionLengths, PostState State, ImmutableHashSet<string> Agreed)
{
    /// <summary>This is also the number of the latest revision, since the original text is revision 0.</summary>
    internal int EditCount => RevisionLengths.Length - 1;

    /// <summary>Whom its present text mentions, as they were called then.</summary>
    public ImmutableArray<Mention> Mentions { get; init; } = [];

    /// <summary>Its place in the thread, from 1.</summary>
    public int Number { get; init; }

    public bool IsQuestion { get; init; }

    /// <summary>The stance that it is marked with now.</summary>
    public required MemberStance MarkedStance { get; init; }

    /// <summary>The post that is marked as the answer to this question.</summary>
    public PostId? Answer { get; init; }

    /// <summary>The hashes of the files that it still carries.</summary>
    public ImmutableArray<string> Attachments { get; init; } = [];

    public bool IsAnnounced { get; init; }

    /// <summary>The hashes of all files that it came with.</summary>
    public ImmutableArray<string> AttachmentsEver { get; init; } = [];

    /// <summary>Who agreed with an earlier text, and has not taken that back.</summary>
    public ImmutableHashSet<string> AgreedBeforeEdit { get; init; } = ImmutableHashSet.Create<string>(StringComparer.Ordinal);
}

public enum PostState
{
    Standing = 0,
    Hidden = 1,
    Withdrawn = 2,
}
