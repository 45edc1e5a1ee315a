using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.StoredFiles;

/// <summary>Under a legal hold, a request to erase an upload can't be confirmed. It keeps the file hidden while it waits.</summary>
internal sealed class HeldUploadsCheck(IHubDatabase database) : ICommandCheck<StoredFileCommand>
{
    public bool Takes(StoredFileCommand command) => command is StoredFileCommand.ConfirmErasure;

    public async Task<Outcome> Deliver(Delivery<StoredFileCommand> delivery)
    {
        if (!await new LegalHold(database).IsOn())
            return await delivery.Execute(null);
        return await delivery.DryRun() ?? new Outcome.Refused(LegalHold.NoErasing);
    }
}
