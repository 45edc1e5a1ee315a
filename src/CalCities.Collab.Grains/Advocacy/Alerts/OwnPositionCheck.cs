using CalCities.Collab.BillNumbers;
using CalCities.Collab.Letters;

namespace CalCities.Collab.Alerts;

/// <summary>Tells an alert the position of the answering official's city. A command can't name that stream, as it names no city.</summary>
internal sealed class OwnPositionCheck(IGrainFactory grains) : ICommandCheck<AlertCommand>
{
    public bool Takes(AlertCommand command) => command is AlertCommand.Answer or AlertCommand.ReportCall;

    public async Task<Outcome> Deliver(Delivery<AlertCommand> delivery)
    {
        if (delivery.Actor is not Actor.Person { Profile.Home: { } city })
            return await delivery.Execute(null);
        var letters = CityLettersId.Of(city, new BillId(delivery.To.Key)).Stream;
        if (!letters.IsWellFormed())
            return await delivery.Execute(null);
        var known = await grains.GrainOf(letters).GetFact();
        return await delivery.Execute(known.Fact);
    }
}
