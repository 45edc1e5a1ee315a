using CalCities.Collab.Groups;

namespace CalCities.Collab.Letters;

/// <summary>Whoever writes a city's or the league's letters sets their stationery.</summary>
public sealed class StationeryDecider : IDecider<Stationery, StationeryCommand, StationeryEvent>
{
    private const int HashLength = 64;

    public static Stationery Initial => Stationery.None;

    private static Decision<StationeryEvent> Unchanged => Decision<StationeryEvent>.Accept();

    public static Decision<StationeryEvent> Decide(Stationery state, StationeryCommand command, DecisionContext context)
    {
        if (context.Actor is not Actor.Person person || !LetterRights.MayWriteFor(person.Profile, new(context.To.Key)))
            return LetterRefusals.NotYourLetterhead;
        var by = Byline.Of(person.Profile, GroupId.Board);
        return command switch
        {
            StationeryCommand.SetPicture c => SetPicture(state, c.Picture ?? "", by),
            StationeryCommand.SetAddress c => SetAddress(state, LetterHeading.Tidy(c.Address), by),
        };
    }

    public static Stationery Fold(Stationery state, Recorded<StationeryEvent> recorded) => Stationery.Fold(state, recorded);

    public static Fact? GetFact(Stationery state) => new StationeryFact(state);

    private static Decision<StationeryEvent> SetPicture(Stationery state, string picture, Byline by)
    {
        if (picture.Length is not (0 or HashLength) || !picture.All(char.IsAsciiHexDigitLower))
            return LetterRefusals.BadLetterhead;
        return picture == state.Picture ? Unchanged : new StationeryEvent.PictureSet(picture, by);
    }

    private static Decision<StationeryEvent> SetAddress(Stationery state, string address, Byline by)
    {
        if (!LetterHeading.Fits(address))
            return LetterRefusals.AddressTooLong;
        return address == state.Address ? Unchanged : new StationeryEvent.AddressSet(address, by);
    }
}
