using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>
/// What other slices may know of a meeting. IsNoticed: in session under an agenda that was posted in time. Subject: the bill that is up.
/// </summary>
public sealed record MeetingFact(GroupId Group, string Title, DateTimeOffset Starts, bool IsNoticed, bool HasEnded, string? Subject)
    : Threads.MeetingSessionFact
{
    /// <summary>A command is given at most 64 facts.</summary>
    private const int MaxParents = 50;

    /// <summary>Whether someone of this standing may see a group's meetings.</summary>
    public static bool MayBeSeenBy(Profile profile, GroupId group) => MeetingRights.See.Allows(MeetingRights.ToMeetingsOf(profile, group));

    /// <summary>The agenda as it was last published, which revision that is and where the meeting is; empty before.</summary>
    public ImmutableArray<AgendaItem> Published { get; init; } = [];

    public int Revision { get; init; }

    public Place? Place { get; init; }

    public string GroupName { get; init; } = "";

    /// <summary>It was held and has ended, so that its minutes can be approved; and whether they are.</summary>
    public bool HasMinutes { get; init; }

    public bool HasApprovedMinutes { get; init; }

    /// <summary>The agenda at each posting, the last one last.</summary>
    public ImmutableArray<PostedAgenda> Postings { get; init; } = [];

    /// <summary>How long before the start the body's rule wants the agenda posted.</summary>
    public int NoticeHours { get; init; }

    /// <summary>It is not held.</summary>
    public bool IsCancelled { get; init; }

    /// <summary>The motions on bills that stand, of a body that takes no positions.</summary>
    public ImmutableArray<AdoptedMotion> Adopted { get; init; } = [];

    /// <summary>The conference's resolution that is up; null if none is.</summary>
    public ResolutionText? OnTheFloor { get; init; }

    /// <summary>The seats whose votes are with alternates.</summary>
    public ImmutableList<HandedVote> HandedVotes { get; init; } = [];

    /// <summary>It hasn't been called to order, or that was undone.</summary>
    public bool IsNotBegun { get; init; }

    public bool IsSpecial { get; init; }

    /// <summary>Anyone may read its minutes.</summary>
    public bool HasPublicMinutes { get; init; }

    /// <inheritdoc cref="Business.BeganEarly" />
    public DateTimeOffset? BeganEarly { get; init; }

    /// <summary>It sits, and a quorum is present.</summary>
    public bool HasQuorum { get; init; }

    public RollMoves Moves { get; init; } = RollMoves.None;

    /// <summary>When it was called to order; null until it has adjourned.</summary>
    public DateTimeOffset? Held { get; init; }

    /// <summary>The meetings whose minutes are on its agenda.</summary>
    public ImmutableArray<MeetingId> Approves { get; init; } = [];

    /// <summary>The numbers of the disputes in its minutes that nobody has answered.</summary>
    public ImmutableArray<long> OpenDisputes { get; init; } = [];

    /// <summary>Its votes on candidates for office.</summary>
    public ImmutableArray<EarlierVote> ElectionVotes { get; init; } = [];

    /// <summary>The bills whose recommendations the next posting makes public.</summary>
    public ImmutableArray<BillNumbers.BillId> PublishesAdviceOn { get; init; } = [];

    /// <summary>The items that have a discussion.</summary>
    public ImmutableArray<DiscussedItem> Discussed { get; init; } = [];

    public override bool IsUnderWayFor(GroupId group) => group == Group && !IsNotBegun && !HasEnded;

    public override ImmutableArray<StreamId> Parents() =>
    [
        Group.Stream, LetterheadId.League.Stream,
        .. Approves.Select(meeting => meeting.Stream).Concat(PublishesAdviceOn.Select(bill => Positions.PositionId.Of(bill).Stream))
            .Take(MaxParents),
    ];

    internal static MeetingFact Of(Meeting meeting)
    {
        var (plan, session) = (meeting.ItsPlan, (meeting as Meeting.Sitting)?.Session);
        var isNoticed = plan.InTime && session?.Phase == Phase.InSession;
        var up = session?.Item is { } item ? plan.Find(item)?.Text : null;
        return new(plan.Group, plan.Title, plan.Starts, isNoticed, meeting.HasEnded, up?.Bill?.Value)
        {
            Published = plan.Published,
            Revision = plan.Revision,
            Place = plan.Place,
            GroupName = plan.GroupName,
            HasMinutes = meeting is Meeting.Adjourned,
            HasApprovedMinutes = plan.Minutes.Approved is not null,
            IsSpecial = plan.IsSpecial,
            HasPublicMinutes = plan.Minutes.ArePublic,
            Postings = plan.Postings,
            NoticeHours = plan.NoticeHours,
            OnTheFloor = up?.Resolution,
            Recusals = RecusalRules.InForce(meeting),
            Discussed = ItemDiscussions.In(plan),
            HandedVotes = HandedVote.In((session ?? (meeting as Meeting.Adjourned)?.Session)?.Roll),
            IsNotBegun = meeting is Meeting.Planned or Meeting.Cancelled || session?.Phase == Phase.RollOpen,
            BeganEarly = (session ?? (meeting as Meeting.Adjourned)?.Session)?.Business.BeganEarly,
            HasQuorum = session is { HasQuorum: true },
            OpenDisputes = [.. plan.Minutes.OpenDisputes()],
            ElectionVotes = [.. (meeting.ItsSession?.Business.Elections ?? []).SelectMany(election => election.Rolls)],
            Moves = RollMoves.In(meeting),
            Held = meeting is Meeting.Adjourned ? HeldAt(meeting.Journal) : null,
            Approves = [.. plan.Items.Select(item => item.Text.Recommends?.Approves).OfType<MeetingId>().Distinct()],
            PublishesAdviceOn =
                [.. plan.Items.Where(item => item.Text.PublishesAdvice).Select(item => item.Text.Bill).OfType<BillNumbers.BillId>()],
            IsCancelled = meeting is Meeting.Cancelled,
            Adopted = (session ?? (meeting as Meeting.Adjourned)?.Session) is { } held ? Advice.Of(plan, held) : [],
        };
    }

    private static DateTimeOffset? HeldAt(Journal journal) =>
        CorrectableSteps.PlaceOfCall([.. journal.Steps]) is >= 0 and var place ? CorrectableSteps.TimeOf(journal.Steps, place) : null;
}
