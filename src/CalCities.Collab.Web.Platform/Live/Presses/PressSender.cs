using CalCities.Collab.Contributions;

namespace CalCities.Collab.Live.Presses;

/// <summary>Hands a press's command to the <see cref="IPressTarget"/> that takes it.</summary>
internal static class PressSender
{
    public static async Task<Outcome> Send(
        IServiceProvider services, Caller caller, Press press, ICommand? command, CancellationToken cancel)
    {
        if (press.Id is null || command is null || !StreamId.TryParse(press.Stream, out var stream))
            return new Outcome.Refused(PressRefusals.OutOfDate);

        foreach (var target in Contributors<IPressTarget>.Create(services))
        {
            var outcome = await target.Send(caller, stream, press, command, cancel);
            if (outcome is not null)
                return outcome;
        }

        return new Outcome.Refused(PressRefusals.OutOfDate);
    }
}
