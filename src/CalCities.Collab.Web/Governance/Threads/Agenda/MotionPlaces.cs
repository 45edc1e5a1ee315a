using System.Collections.Immutable;
using CalCities.Collab.Dockets;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Threads;

/// <summary>Where one version of a motion that was sent is now. Address leads there.</summary>
internal sealed record MotionPlace(int Proposal, int Version, string Sentence, string? Address, ImmutableArray<string> Notes);

/// <summary>Finds a thread's motions on the docket and on the agendas that have had its subject.</summary>
internal sealed class MotionPlaces(ThreadView thread, DocketView docket, IReadOnlyList<MeetingView> meetings, MeetingList schedule)
{
    public const string OnItsWay = "Sent, and on its way to the agenda.";

    private const string SendAgain = "To bring it back, the chair takes it off here and sends it again.";

    public MotionPlace Of(Submission sent, MotionReached reached)
    {
        var source = DebatedMotion.SourceOf(thread.Id, sent.Proposal);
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
        if (PostedSince(sent) is { } missed && missed.Starts < plan.Starts)
            notes.AddRange($"The agenda of {California.Date(missed.Starts)} is already posted, so it waits for this one.", AlsoOn(missed));
        return Place(sent, $"On {Where(plan, item)}", $"/meetings/{meeting.Meeting}", [.. notes, AlreadyAdopted(sent, meeting)]);
    }

    private MotionPlace Waiting(Submission sent)
    {
        var missed = PostedSince(sent);
        var sentence = missed is null
            ? "No meeting is scheduled, so it waits on the docket."
            : $"The agenda of {California.Date(missed.Starts)} is already posted, so it waits on the docket for the next meeting.";
        return Place(sent, sentence, null, AlsoOn(missed), AlreadyAdopted(sent, apartFrom: null));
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

        return Place(sent, "It was taken off the docket.", null, SendAgain);
    }

    /// <summary>The group's first meeting since the motion was sent that has not ended, if its agenda is posted.</summary>
    private MeetingRow? PostedSince(Submission sent) => schedule.Rows
        .Where(row => row is { Revision: > 0, Stage: not (MeetingStage.Adjourned or MeetingStage.Cancelled) })
        .Where(row => California.Day(row.Starts) >= California.Day(sent.At)).MinBy(row => row.Starts);

    private string? AlsoOn(MeetingRow? missed)
    {
        if (missed is null || thread.Head is not { Bill: { } bill } head)
            return null;
        var plan = meetings.FirstOrDefault(meeting => meeting.Meeting == missed.Meeting)?.Plan;
        var item = plan?.Items.FirstOrDefault(one => one.Text.Bill == bill);
        return item is null ? null : $"{head.BillNumber} is on {Where(plan!, item)}, and a member can move this wording there.";
    }

    private string? AlreadyAdopted(Submission sent, MeetingView? apartFrom)
    {
        var adopted =
            from meeting in meetings
            where meeting.Meeting != apartFrom?.Meeting && meeting.Plan?.Group == thread.Head!.Group && meeting.Session is not null
            from item in OutcomeSteps.ItemsOf(thread, meeting.Plan!)
            from result in ItemResults.Of(meeting.Session!, item)
            where result.Kind == ItemResultKind.Adopted && result.Words == sent.Words
            select $"This wording was adopted on {California.Date(meeting.Plan!.Starts)}, so the chair can take it off the agenda.";
        return adopted.FirstOrDefault();
    }

    private static AgendaItem? ItemWith(MeetingPlan plan, string source) =>
        plan.Items.FirstOrDefault(item => item.MotionOf(source) is not null);

    private static string Where(MeetingPlan plan, AgendaItem item) =>
        FormattableString.Invariant($"the agenda of {California.Date(plan.Starts)}, item {plan.NumberOf(item.Item)}");

    private static MotionPlace Place(Submission sent, string sentence, string? address = null, params IEnumerable<string?> notes) =>
        new(sent.Proposal, sent.Version, sentence, address, [.. notes.OfType<string>()]);
}
