using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>Writes the minutes that are to be stored. The decider can't: the names of those absent are in up to 476 streams.</summary>
internal sealed class FinalMinutesWriter(IEventStore store, Kinds kinds, IMemberNames members) : ICommandCheck<MeetingCommand>
{
    public bool Takes(MeetingCommand command) => command is MeetingCommand.StoreMinutes;

    public async Task<Outcome> Deliver(Delivery<MeetingCommand> delivery)
    {
        if (delivery.Actor is not Actor.Policy || await store.Fold<MeetingView, MeetingEvent>(kinds, delivery.To) is not { } view)
            return await delivery.Execute(null);
        var (began, names) = (ActionMinutes.Began(view), new Dictionary<MemberId, Byline>());
        foreach (var member in ActionMinutes.Unnamed(view))
        {
            if (await members.NamedAt(member, began) is { } name)
                names[member] = name;
        }

        return await delivery.Execute(new WrittenMinutes(RuleFailedException.WrapFailures(() => ActionMinutes.DocumentOf(view, names))));
    }
}
