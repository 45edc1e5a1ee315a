using CalCities.Collab.Threads;

namespace CalCities.Collab.Inbox;

// A link in an email stops one kind, or the digest.
public abstract partial class InboxMailerContract
{
    [Fact]
    public async Task A_kind_that_was_stopped_is_not_mailed_and_the_others_are()
    {
        await Choose(MailChoices.Usual with { Ways = MailChoices.Usual.Ways.SetItem(InboxKind.Replies, MailWay.InDigest) });
        await hub.Grains.GetGrain<IInboxGrain>(arcata.Value).Stop(InboxKind.Mentions);
        await Mention("one");
        await Do(arcata, Rates, new ThreadCommand.Post(new("mine"), null, null, Stance.None, "Mine", []));
        await Do(davis, Rates, new ThreadCommand.Post(new("answer"), new("mine"), null, Stance.None, "Answer", []));
        await QueueDue();
        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        Assert.Equal([("arcata", true, "Answer"), ("davis", true, "Mine")], outbox.Said.Order());

        await hub.Grains.GetGrain<IInboxGrain>(arcata.Value).Stop(null);
        await Do(davis, Rates, new ThreadCommand.Post(new("again"), new("mine"), null, Stance.None, "Again", []));
        await QueueDue();
        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();
        Assert.Single(outbox.Sent, mail => mail.Member == arcata);
    }
}
