using System.Reflection;
using System.Text.RegularExpressions;
using CalCities.Collab.Contributions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Architecture;

/// <summary>A slice has one folder in each project, and later areas contribute to its pages.</summary>
[Quick]
public sealed class SlicesTests
{
    private static readonly ImmutableArray<Type> Web = PageLibraries.Types;

    private static readonly ILookup<Type, Type> PartsBySlot = (
        from part in Web
        from contract in part.GetInterfaces()
        where contract.IsGenericType && contract.GetGenericTypeDefinition() == typeof(IPart<>)
        select (Slot: contract.GenericTypeArguments[0], Part: part)).ToLookup(pair => pair.Slot, pair => pair.Part);

    [Fact]
    public void A_slice_of_Domain_or_Grains_has_one_folder() =>
        Assert.Empty(from file in FilesInAreas()
                     group file.Path[2] by $"{file.Path[1]}/{file.Path[3]}" into slice
                     where slice.Distinct().Count() > 1
                     select slice.Key);

    /// <summary>In the libraries of pages, a namespace is its folder, which the compiler checks.</summary>
    [Fact]
    public void A_file_of_Domain_or_Grains_has_the_namespace_of_its_slice() =>
        Assert.Empty(from file in FilesInAreas()
                     let declared = Regex.Match(file.Text, @"^namespace CalCities\.Collab\.(\w+)", RegexOptions.Multiline)
                     where declared.Success && declared.Groups[1].Value != file.Path[3]
                     select string.Join('/', file.Path));

    [Fact]
    public void Every_slot_has_a_part() =>
        Assert.DoesNotContain(Web, type => type.IsClass && type.IsAssignableTo(typeof(ISlot)) && !PartsBySlot.Contains(type));

    [Fact]
    public void Parts_that_share_a_slot_say_which_comes_first() =>
        Assert.All(PartsBySlot, parts => Assert.Distinct(parts.Select(part => part.GetCustomAttribute<PartOrderAttribute>()?.Order ?? 0)));

    [Fact]
    public void Every_part_takes_its_slot_as_a_parameter() =>
        Assert.All(PartsBySlot.SelectMany(parts => parts),
            part => Assert.NotNull(part.GetProperty(nameof(IPart<>.At))!.GetCustomAttribute<ParameterAttribute>()));

    private static IEnumerable<(string[] Path, string Text)> FilesInAreas() =>
        from project in (string[])["src/CalCities.Collab.Domain", "src/CalCities.Collab.Grains"]
        from file in Repository.Sources(project, ".cs")
        let path = file.Path.Split('/')
        where path.Length > 4
        select (path, file.Text);
}
