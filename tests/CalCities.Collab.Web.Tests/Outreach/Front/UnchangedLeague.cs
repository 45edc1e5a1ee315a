namespace CalCities.Collab.Front;

/// <summary>One <see cref="SmallLeague"/> for the classes that only read it, or send it forms that are refused.</summary>
[CollectionDefinition(nameof(UnchangedLeague))]
public sealed class UnchangedLeague : ICollectionFixture<SmallLeague>;
