using System.Reflection;
using CalCities.Collab.Contributions;

namespace CalCities.Collab.Architecture;

/// <summary>Rules for names across the projects.</summary>
[Quick]
public sealed class NamesTests
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Type[] Domain = typeof(Kinds).Assembly.GetTypes(), Grains = typeof(ICommandDispatcher).Assembly.GetTypes();

    [Fact]
    public void Every_kind_or_alias_of_the_hub_names_one_type() =>
        Assert.Empty(from type in Domain.Concat(Grains).Concat(PageLibraries.Types)
                     group type by KindAttribute.Of(type) ?? type.GetCustomAttribute<AliasAttribute>(inherit: false)?.Alias into named
                     where named.Key is not null && named.Count() > 1
                     select named.Key);

    [Fact]
    public void Methods_of_the_domain_and_of_grains_carry_no_Async_suffix() =>
        Assert.Empty(from type in Domain.Concat(Grains.Where(type => type.IsInterface && type.IsAssignableTo(typeof(IGrain))))
                     where type.Namespace?.StartsWith("CalCities.Collab", StringComparison.Ordinal) == true
                     from method in type.GetMethods(Declared | BindingFlags.Instance)
                     where method.Name.EndsWith("Async", StringComparison.Ordinal)
                     select $"{type}.{method.Name}");
}
