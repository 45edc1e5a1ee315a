using System.Reflection;

namespace CalCities.Collab.Contributions;

/// <summary>The classes that implement a page's interface. This is how a page uses later areas without naming them.</summary>
public static class Contributors<T> where T : class
{
    public static ImmutableArray<Type> Types { get; } =
    [
        .. PageLibraries.Types.Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(T)))
            .OrderBy(type => type.GetCustomAttribute<PartOrderAttribute>()?.Order ?? 0),
    ];

    /// <summary>A new one of each, with the services that its constructor asks for.</summary>
    public static T[] Create(IServiceProvider services) => [.. Types.Select(type => (T)ActivatorUtilities.CreateInstance(services, type))];
}
