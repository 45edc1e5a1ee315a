namespace CalCities.Collab;

/// <summary>Tests in a browser run in two lanes, one after another in each, on the lane's own demonstration.</summary>
[CollectionDefinition(nameof(FirstLane))]
public sealed class FirstLane : ICollectionFixture<SmallDemo>;

/// <inheritdoc cref="FirstLane"/>
[CollectionDefinition(nameof(SecondLane))]
public sealed class SecondLane : ICollectionFixture<SmallDemo>;
