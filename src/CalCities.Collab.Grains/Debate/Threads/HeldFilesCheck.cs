using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Threads;

/// <summary>Under a legal hold, a request to erase a post's file can't be confirmed. It keeps the file hidden while it waits.</summary>
internal sealed class HeldFilesCheck(IEventStore store, IHubDatabase database, Kinds kinds) : ICommandCheck<ThreadCommand>
{
    public bool Takes(ThreadCommand command) => command is ThreadCommand.DecideWithholding { IsConfirmed: true };

    public async Task<Outcome> Deliver(Delivery<ThreadCommand> delivery)
    {
        if (!await new LegalHold(database).IsOn())
            return await delivery.Execute(null);
        // The decider's own answer comes first, so that nobody learns of a request that they may not see.
        if (await delivery.DryRun() is { } answer)
            return answer;
        var request = ((ThreadCommand.DecideWithholding)delivery.Command).Request;
        if (await ErasesFiles(delivery.To, request))
            return new Outcome.Refused(LegalHold.NoErasing);
        return await delivery.Execute(null);
    }

    private async Task<bool> ErasesFiles(StreamId thread, int request)
    {
        for (var page = await store.ReadAfter(thread, 0); !page.IsEmpty; page = await store.ReadAfter(thread, page[^1].Version))
        {
            var requests = page.Select(stored => stored.Read<ThreadEvent>(kinds).Event).OfType<ThreadEvent.WithholdingRequested>();
            if (requests.FirstOrDefault(one => one.Request == request) is { } found)
                return !found.Files.IsEmpty;
        }

        // The request is not in the log yet, and may be for a file.
        return true;
    }
}
