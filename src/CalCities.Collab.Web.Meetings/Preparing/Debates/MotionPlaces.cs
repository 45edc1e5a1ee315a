using CalCities.Collab.Dockets;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>Where one version of a motion that was sent is now. Address leads there.</summary>
internal sealed record MotionPlace(int Proposal, int Version, string Sentence, string? Address, ImmutableArray<string> Notes)
{
    /// <summary>The group has adopted its words, or a position on its bill.</summary>
    public bool IsDecided { get; init; }
}

/// <summary>Finds a thread's motions on the docket and on the agendas that have had its subject.</summary>
internal sealed class MotionPlaces(ThreadView thread, DocketView docket, IReadOnlyList<MeetingView> meetings, MeetingList schedule)
{
    public const string OnItsWay = "Sent, and on its way to the agenda.";

    private const string MayRevise = "The chair or clerk can add it to that agenda and post it again.";
    private const string SendAgain = "To bring it back, the chair takes it off here and sends it again.";

    public static MotionPlace InPrivate(Submission sent) =>
        new(sent.Proposal, sent.Version, "Sent to the caucus’s agenda, which only its members see.", Address: null, Notes: []);

    public MotionPlace Of(Submission sent, MotionReached reached)
    {
        var source = DebatedMotion.SourceOf(thread.Id, sent.Proposal);
        if (Decided(sent, source) is { } decided)
            return decided with { IsDecided = true };
        if (docket.Entries.FirstOrDefault(known => known.Source == source && !known.IsWithdrawn) is not { } entry)
            return reached == MotionReached.Nowhere ? Place(sent, OnItsWay) : Gone(sent, source);
        if (entry.Meeting is not { } id)
            return Waiting(sent);
        if (meetings.FirstOrDefault(known => known.Meeting == id) is not { Plan: { } plan } meeting)
            return Place(sent, OnItsWay);
        if (ItemWith(plan, source) is { } item)
            return OnAgenda(sent, meeting, item, source);
        if (reached != MotionReached.Agenda)
            return Place(sent, OnItsWay);
        return Place(sent, $"Its item was removed from the agenda of {California.Date(plan.Starts)}.", null, SendAgain);
    }

    private MotionPlace OnAgenda(Submission sent, MeetingView meeting, AgendaItem item, string source)
    {
        var plan = meeting.Plan!;
        var (version, posted) = (item.MotionOf(source)!.Version, plan.Published.FirstOrDefault(one => one.Item == item.Item));
        List<string?> notes = [];
        if (version < sent.Version)
            notes.Add(FormattableString.Invariant($"That item has version {version}."));
        else if (posted?.MotionOf(source) is { } copy && copy.Version < version)
            notes.Add(FormattableString.Invariant($"The posted agenda shows version {copy.Version} until it is posted again."));
        var missed = PostedSince(sent) is { } first && first.Meeting != meeting.Meeting && first.Starts < plan.Starts ? first : null;
        if (OnEarlierAgenda(sent, missed, $"it comes up on {Where(plan, item)}") is { } earlier)
            return earlier;
        if (missed is not null)
            notes.Add($"The agenda of {California.Date(missed.Starts)} is already posted, so it waits for this one. {MayRevise}");
        return Place(sent, $"On {Where(plan, item)}", $"/meetings/{meeting.Meeting}", notes);
    }

    private MotionPlace Waiting(Submission sent)
    {
        if (PostedSince(sent) is not { } missed)
            return Place(sent, "No meeting is scheduled, so it waits for an agenda.");
        var sentence = $"The agenda of {California.Date(missed.Starts)} is already posted, so it waits for the next meeting.";
        return OnEarlierAgenda(sent, missed, "it waits for the next meeting") ?? Place(sent, sentence, null, MayRevise);
    }

    /// <summary>A docket forgets what a meeting has dealt with, and what its keepers strike.</summary>
    private MotionPlace Gone(Submission sent, string source)
    {
        foreach (var meeting in meetings.OrderByDescending(one => one.Plan?.Starts))
        {
            if (meeting is not { Plan: { } plan, Session: { } session } || ItemWith(plan, source) is not { } item)
                continue;
            if (ItemResults.IsSettled(plan, session, item))
                return Place(sent, $"It was on {Where(plan, item)}", $"/meetings/{meeting.Meeting}");
        }

        return Place(sent, "It no longer waits for an agenda.", null, SendAgain);
    }

    /// <summary>The group's first meeting since the motion was sent that has not ended, if its agenda is posted.</summary>
    private MeetingRow? PostedSince(Submission sent) => schedule.Rows
        .Where(row => row is { Revision: > 0, Stage: not (MeetingStage.Adjourned or MeetingStage.Cancelled) })
        .Where(row => California.Day(row.Starts) >= California.Day(sent.At)).MinBy(row => row.Starts);

    /// <summary>The motion missed a posted agenda that has its bill. That is where the bill is voted on first.</summary>
    private MotionPlace? OnEarlierAgenda(Submission sent, MeetingRow? missed, string otherwise)
    {
        if (missed is null || thread.Head is not { Bill: { } bill } head)
            return null;
        if (meetings.FirstOrDefault(meeting => meeting.Meeting == missed.Meeting) is not { Plan: { } plan, Session: var session })
            return null;
        if (plan.Items.FirstOrDefault(one => one.Text.Bill == bill && session?.Business.IsFinished(one.Item) != true) is not { } item)
            return null;
        return Place(sent, $"{head.BillNumber} is on {Where(plan, item)}, and a member can move this wording there.",
            $"/meetings/{missed.Meeting}", $"If that meeting doesn’t decide it, {otherwise}.");
    }

    /// <summary>By a vote that stands, on the motion's own item or on another about its bill.</summary>
    private MotionPlace? Decided(Submission sent, string source)
    {
        foreach (var meeting in meetings.Where(one => one.Plan?.Group == thread.Head!.Group).OrderBy(one => one.Plan!.Starts))
        {
            if (meeting is not { Plan: { } plan, Session: { } session })
                continue;
            var (own, address) = (ItemWith(plan, source), $"/meetings/{meeting.Meeting}");
            var isAdopted = own?.MotionOf(source)!.Version == sent.Version && ItemResults.Of(session, own).Any(result =>
                result.Kind == ItemResultKind.Adopted && result.Words.Settles(sent.Words));
            if (isAdopted)
                return Place(sent, $"It was on {Where(plan, own!)}", address);
            if (BillDecision.AllOf(plan, session).FirstOrDefault(Settles) is { } other)
                return Place(sent, $"It was decided on {Where(plan, plan.Find(other.Item)!)}", address);
        }

        return null;

        bool Settles(BillDecision one) => one.Bill == thread.Head!.Bill && one.At >= sent.At && one.Words.Settles(sent.Words);
    }

    private static AgendaItem? ItemWith(MeetingPlan plan, string source) =>
        plan.Items.FirstOrDefault(item => item.MotionOf(source) is not null);

    private static string Where(MeetingPlan plan, AgendaItem item) =>
        FormattableString.Invariant($"the agenda of {California.Date(plan.Starts)}, item {plan.NumberOf(item.Item)}");

    private static MotionPlace Place(Submission sent, string sentence, string? address = null, params IEnumerable<string?> notes) =>
        new(sent.Proposal, sent.Version, sentence, address, [.. notes.OfType<string>()]);
}
