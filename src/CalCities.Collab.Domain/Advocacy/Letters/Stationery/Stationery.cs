using CalCities.Collab.Cities;

namespace CalCities.Collab.Letters;

/// <summary>
/// What stands on top of a city's or the league's letters. Picture is a stored file's hash, and Address the sender's own, in lines.
/// Each is empty if there is none.
/// </summary>
public sealed record Stationery(CityId Owner, string Picture, string Address) : IView<Stationery, StationeryEvent>
{
    public static Stationery None { get; } = new(default, "", "");

    public static Stationery Blank(StreamId stream) => None with { Owner = new(stream.Key) };

    public static Stationery Fold(Stationery view, Recorded<StationeryEvent> recorded) => recorded.Event switch
    {
        StationeryEvent.PictureSet e => view with { Owner = new(recorded.Stream.Key), Picture = e.Picture },
        StationeryEvent.AddressSet e => view with { Owner = new(recorded.Stream.Key), Address = e.Address },
    };
}

/// <summary>The stationery of a city, by the city's id, or of <see cref="CityLettersId.League"/>.</summary>
public readonly record struct StationeryId(string Value)
    : IAggregateId<StationeryCommand, StationeryEvent>, IViewedId<StationeryVisibility, Stationery, StationeryEvent>,
        IFactId<StationeryFact>
{
    public StreamId Stream => new("stationery", Value);

    public static StationeryId Of(CityId owner) => new(owner.Value);

    public override string ToString() => Value;
}

public sealed record StationeryFact(Stationery Stationery) : Fact;

/// <summary>Those who write the letters see their stationery. Others see it on a letter that was sent.</summary>
public sealed class StationeryVisibility : IVisibility<Stationery, StationeryEvent>
{
    public static Stationery? For(Viewer viewer, Stationery view) => LetterRights.MayWriteFor(viewer.Profile, view.Owner) ? view : null;

    public static Recorded<StationeryEvent>? For(Viewer viewer, Stationery view, Recorded<StationeryEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
