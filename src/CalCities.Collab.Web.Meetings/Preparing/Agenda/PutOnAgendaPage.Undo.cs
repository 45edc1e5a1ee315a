using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Security;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

// Takes a press back. Each step can be repeated, so pressing Undo again finishes one that was cut short.
public sealed partial class PutOnAgendaPage
{
    private async Task Undo(Attempt begun, PutPress press)
    {
        List<ThreadId> unused = [];
        foreach (var id in press.Opened)
        {
            if (await ThreadOf(id) is { Posts.IsEmpty: true, Head: { } head } thread && thread.Speakers.All(one => one == head.OpenedBy))
                unused.Add(id);
        }

        if (!await Send(begun.Meeting, new MeetingCommand.TakeBackBills(begun.Press, [.. unused])))
            return;
        var plan = (await PlanOf(begun.Meeting))!;
        List<BillId> keptItems = [.. press.Added.Where(item => plan.Subject(item.Item) is not null).Select(item => item.Text.Bill!.Value)];
        var keptDiscussions = await RemoveDiscussions(plan.Group, press.Opened);
        if (keptDiscussions is null || !await Untrack(begun, keptItems))
        {
            sending.Refuse(WebRefusals.NotReached);
            return;
        }

        undone = PutOnAgendaWords.Undone(keptItems, [.. keptDiscussions.Except(keptItems)]);
        await WriteAddress(null);
    }

    /// <summary>Removes those that no agenda has and nobody has used. Returns the others' bills, or null without an answer.</summary>
    private async Task<List<BillId>?> RemoveDiscussions(GroupId group, ImmutableArray<ThreadId> opened)
    {
        var onAgendas = await DiscussionsOnAgendas(group);
        List<BillId> kept = [];
        foreach (var id in opened)
        {
            var refusal = onAgendas.Contains(id)
                ? RepairRefusals.NotEmpty
                : await Try<ThreadCommand, ThreadEvent>(id, new ThreadCommand.Remove { OnlyIfUnused = true });
            if (refusal == WebRefusals.NotReached)
                return null;
            if (refusal is not null && (await ThreadOf(id))?.Head?.Bill is { } bill)
                kept.Add(bill);
        }

        return kept;
    }

    private async Task<HashSet<ThreadId>> DiscussionsOnAgendas(GroupId group)
    {
        HashSet<ThreadId> threads = [];
        foreach (var row in (await Meetings.Of(group, Gone)).Rows.Where(row => row.Stage == MeetingStage.Planned || row.IsLive))
        {
            var meeting = (await Grains.GrainOf(row.Meeting.Stream).GetFact()).Fact as MeetingFact;
            threads.UnionWith(meeting?.Discussed.Select(item => item.Thread) ?? []);
        }

        return threads;
    }

    /// <summary>A mark that a colleague has changed since is refused, and stays hers. False if the hub didn't answer.</summary>
    private async Task<bool> Untrack(Attempt begun, List<BillId> kept)
    {
        foreach (var before in begun.MarksBefore.Where(before => !kept.Contains(before.Mark.Bill)))
        {
            var back = new BillReviewCommand.Mark(before.Area, [new(before.Mark, Shown: Verdict.Tracked)]);
            if (await Try<BillReviewCommand, BillReviewEvent>(before.Review, back) == WebRefusals.NotReached)
                return false;
        }

        return true;
    }

    private async Task<ThreadView?> ThreadOf(ThreadId id) => (await Streams.Read(id, meetings!.Viewer, Gone)).View;
}
