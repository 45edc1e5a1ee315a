using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings;

/// <summary>Only a chair or staff change an item's discussion, so its starter can't take it away by repairing it.</summary>
internal sealed class ItemDiscussionVeto(IHubDatabase database, IGrainFactory grains, TimeProvider clock) : ICommandVeto<ThreadCommand>
{
    public async Task<Refusal?> Validate(Delivery<ThreadCommand> delivery)
    {
        var command = delivery.Command;
        if (command is not (ThreadCommand.SetBill or ThreadCommand.Move or ThreadCommand.CloseAsDuplicate or ThreadCommand.Remove))
            return null;
        var thread = new ThreadId(delivery.To.Key);
        if (await grains.FactOf(thread) is not { } about)
            return null;

        var meetings = await new MeetingQueries(database, clock).Of(about.Group);
        foreach (var row in meetings.Rows.Where(row => row.Stage == MeetingStage.Planned || row.IsLive))
        {
            var meeting = await grains.FactOf(row.Meeting);
            if (meeting is { HasEnded: false } && meeting.Discussed.Any(one => one.Thread == thread && WouldLose(one.Item, command, about)))
                return DiscussionRefusals.BelongsToItem;
        }

        return null;
    }

    private static bool WouldLose(AgendaItem item, ThreadCommand command, ThreadFact about) => command switch
    {
        ThreadCommand.SetBill c => !ItemDiscussions.Suits(item, c.Bill),
        ThreadCommand.Move c => c.Group != about.Group,
        _ => true,
    };
}
