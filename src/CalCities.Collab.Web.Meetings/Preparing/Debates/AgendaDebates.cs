using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>A motion that a chair has sent from a thread. Brief is null without one, and for whoever may not read it.</summary>
public sealed record AgendaDebate(
    ThreadId Thread, int Proposal, GroupId Group, string GroupName, Readers Readers, BillId? Bill, MotionWords Words, Brief? Brief)
{
    /// <summary>It is on the docket of the group whose agenda this is.</summary>
    public bool IsOnDocket { get; init; }

    /// <summary>This is the Board's agenda, and its committee has voted on the bill.</summary>
    public bool IsOfCommittee { get; init; }

    public string Address => FormattableString.Invariant($"/threads/{Thread}#motion-{Proposal}");

    /// <summary>Whether the thread is open to someone of this standing; null is the public.</summary>
    public bool MayBeReadBy(Profile? profile) => profile is not null && ThreadRights.MayRead(profile, Group, Readers);

    /// <summary>It has a brief that only the thread's readers get.</summary>
    public bool HasPrivateBrief => Brief?.IsPublic(Readers) == false;

    /// <summary>Without what only the thread's readers may know, unless this is one of them.</summary>
    public AgendaDebate For(Profile? profile) => HasPrivateBrief && !MayBeReadBy(profile) ? this with { Brief = null } : this;
}

/// <summary>The debates behind one meeting's agenda, as their threads have them now.</summary>
public sealed record AgendaDebates(ImmutableArray<AgendaDebate> All)
{
    public static AgendaDebates None { get; } = new([]);

    /// <summary>What committees did with the bills on the Board's agenda. Only <see cref="ReadForMembers"/> fills it.</summary>
    public ImmutableArray<CommitteeReport> Reports { get; private init; } = [];

    /// <summary>Each recommendation that staff have made on the agenda's bills, oldest first. For members, like the reports.</summary>
    private ImmutableArray<(BillId Bill, PositionEntry Entry)> Advice { get; init; } = [];

    /// <summary>
    /// What staff advise on an item that recommends nothing itself: their latest words until it is posted, and then those of that time.
    /// </summary>
    public MotionWords? AdviceOn(MeetingPlan plan, AgendaItem item) =>
        item.Text is { Kind: ItemKind.Action or ItemKind.Consent, Recommends: null } ? AdviceUntil(item, PostedAt(plan, item)) : null;

    /// <summary>What staff have recommended instead since the item was posted.</summary>
    public MotionWords? LaterAdviceOn(MeetingPlan plan, AgendaItem item) =>
        item.IsWrittenByStaff() && AdviceUntil(item, DateTimeOffset.MaxValue) is { } latest
        && latest != AdviceUntil(item, PostedAt(plan, item)) && latest != item.Text.Recommends
            ? latest
            : null;

    /// <summary>The agenda as members have it, so that staff's advice can be moved.</summary>
    public MeetingPlan WithAdvice(MeetingPlan plan) => plan with
    {
        Items =
        [
            .. plan.Items.Select(item =>
                AdviceOn(plan, item) is { } advice ? item with { Text = item.Text with { Recommends = advice } } : item),
        ],
    };

    public IEnumerable<CommitteeReport> ReportsOn(AgendaItem item) => Reports.Where(report => report.Bill == item.Text.Bill);

    /// <summary>Null once the chair has taken the motion off.</summary>
    public AgendaDebate? Of(DebatedMotion motion) =>
        All.FirstOrDefault(debate => debate.Thread == motion.Thread && debate.Proposal == motion.Proposal);

    /// <summary>Without what only a thread's readers may know; null is the public.</summary>
    public AgendaDebates For(Profile? profile) =>
        All.All(debate => debate.For(profile) == debate) ? this : this with { All = [.. All.Select(debate => debate.For(profile))] };

    /// <summary>The committees' debates on the bill of a Board's item.</summary>
    public IEnumerable<AgendaDebate> OfCommittees(AgendaItem item) =>
        All.Where(debate => debate.IsOfCommittee && debate.Bill == item.Text.Bill);

    /// <summary>The group's motions on the item's bill that are not part of it, as when they came after the agenda was posted.</summary>
    public IEnumerable<AgendaDebate> WaitingOn(AgendaItem item) => All.Where(debate =>
        debate is { IsOnDocket: true, Bill: not null } && debate.Bill == item.Text.Bill
        && item.MotionOf(DebatedMotion.SourceOf(debate.Thread, debate.Proposal)) is null);

    /// <summary>
    /// With the committees' tallies and staff reports, which every member may read and the public may not. Show it only through
    /// <see cref="For"/>.
    /// </summary>
    public static async Task<AgendaDebates> ReadForMembers(
        LiveTopics topics, DebateQueries queries, MeetingId meeting, CancellationToken cancel)
    {
        var reading = new DebateReading(topics, cancel);
        var plan = (await reading.Meeting(meeting)).Plan;
        var reports = await CommitteeReport.Read(reading, plan);
        List<(BillId, PositionEntry)> advice = [];
        foreach (var bill in (plan?.Items ?? []).Select(item => item.Text.Bill).OfType<BillId>().Distinct())
            advice.AddRange((await reading.Recommendations(bill)).Select(entry => (bill, entry)));
        var debates = await ReadWhole(topics, queries, meeting, cancel);
        return debates with { Reports = reports, Advice = [.. advice] };
    }

    /// <summary>What the public may read.</summary>
    internal static async Task<AgendaDebates> Read(
        LiveTopics topics, DebateQueries queries, MeetingId meeting, CancellationToken cancel) =>
        (await ReadWhole(topics, queries, meeting, cancel)).For(profile: null);

    private static DateTimeOffset PostedAt(MeetingPlan plan, AgendaItem item) =>
        plan.Published.Any(posted => posted.Item == item.Item) ? plan.Postings[^1].At : DateTimeOffset.MaxValue;

    private MotionWords? AdviceUntil(AgendaItem item, DateTimeOffset time) =>
        Advice.LastOrDefault(one => one.Bill == item.Text.Bill && one.Entry.At <= time).Entry?.Words;

    /// <summary>Briefs come from the threads themselves, so one that was withdrawn is gone even while an index lags.</summary>
    private static async Task<AgendaDebates> ReadWhole(
        LiveTopics topics, DebateQueries queries, MeetingId meeting, CancellationToken cancel)
    {
        var reading = new DebateReading(topics, cancel);
        if ((await reading.Meeting(meeting)).Plan is not { } plan)
            return None;
        var items = plan.Items.Concat(plan.Postings.SelectMany(posting => posting.Items));
        var named = items.SelectMany(item => item.Text.Motions()).Select(motion => motion.Thread);
        var threads = named.Union(await queries.ThreadsFor(meeting, cancel)).ToArray();
        if (threads.Length == 0)
            return None;

        var docket = await reading.Docket(plan.Group);
        List<AgendaDebate> all = [];
        foreach (var id in threads)
        {
            if (await reading.Thread(id) is not { Head: { } head } thread)
                continue;
            var isOfCommittee = plan.Group == GroupId.Board
                && (await reading.Position(head.Bill)).OfCommittees.Any(word => word.By!.Group == head.Group);
            all.AddRange(
                from sent in thread.Submissions
                let source = DebatedMotion.SourceOf(id, sent.Proposal)
                let brief = sent.Brief is { IsWithdrawn: false } ? sent.Brief : null
                select new AgendaDebate(id, sent.Proposal, head.Group, head.GroupName, head.Readers, head.Bill, sent.Words, brief)
                {
                    IsOnDocket = docket.Entries.Any(entry => entry.Source == source && !entry.IsWithdrawn),
                    IsOfCommittee = isOfCommittee,
                });
        }

        return new([.. all]);
    }
}
