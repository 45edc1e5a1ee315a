using CalCities.Collab.Conversations;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Threads;

/// <summary>Before a thread gets another bill, finds the council members who took part, and whether they complete a majority.</summary>
internal sealed class SpeakersCheck(IEventStore store, Kinds kinds, IGrainFactory grains) : ICommandCheck<ThreadCommand>
{
    public bool Takes(ThreadCommand command) => command is ThreadCommand.SetBill or ThreadCommand.FollowMeasure;

    public async Task<Outcome> Deliver(Delivery<ThreadCommand> delivery)
    {
        if (await delivery.DryRun() is { } refused)
            return refused;
        if (await store.Fold<ThreadView, ThreadEvent>(kinds, delivery.To) is not { Head: { } head } view)
            return new Outcome.Unknown();
        List<CouncilSpeaker> speakers = [];
        foreach (var member in view.Speakers.OrderBy(one => one.Value, StringComparer.Ordinal))
        {
            if (await grains.FactOf(member) is { Profile.Body: { } body })
                speakers.Add(new(member, body));
        }

        var target = (delivery.Command as ThreadCommand.SetBill)?.Bill ?? (delivery.Command as ThreadCommand.FollowMeasure)?.To;
        var hasMajority = target is { } bill
            && await grains.FactOf(head.Group) is not { Guard: GuardMode.Off } && await CompleteAMajority(speakers, bill.Value);
        return await delivery.Execute(new SpeakersFact([.. speakers], hasMajority));
    }

    private async Task<bool> CompleteAMajority(List<CouncilSpeaker> speakers, string subject)
    {
        foreach (var council in speakers.GroupBy(speaker => speaker.Body, speaker => speaker.Member.Value))
        {
            if (await grains.FactOf(council.Key.City) is not { } city || !city.Bodies.TryGetValue(council.Key.Name, out var size))
                continue;
            List<string> elsewhere = [];
            foreach (var member in (await grains.FactOf(ConversationId.Of(council.Key, subject)))?.Parts.Keys ?? [])
            {
                // As in the guard, someone who has left the body doesn't count, and a suspended account does.
                if (await grains.FactOf(new MemberId(member)) is not { } fact || fact.Profile.Body == council.Key)
                    elsewhere.Add(member);
            }
            if (ConversationFact.IsMajority(council.Union(elsewhere, StringComparer.Ordinal).Count(), size))
                return true;
        }

        return false;
    }
}
