using System.Reflection;
using CalCities.Collab.Contributions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Design;

[Quick]
public sealed class PageTabTests
{
    private static readonly PageTab[] Tabs = [new("posts", "Posts"), new("about", "About", "motion-", "summary"), new("files", "Files")];

    [Theory]
    [InlineData(null, "", "posts")]
    [InlineData("files", "", "files")]
    [InlineData("gone", "", "posts")]
    [InlineData(null, "#summary", "about")]
    [InlineData(null, "#motion-12", "about")]
    [InlineData("files", "#summary", "files")]
    [InlineData(null, "#page", "posts")]
    public void An_address_opens_the_tab_that_it_names_or_that_has_its_anchor(string? key, string anchor, string opened) =>
        Assert.Equal(opened, PageTab.Choose(Tabs, key, $"http://localhost/threads/bins{anchor}").Key);

    /// <summary>
    /// Blazor ends the circuit when a change of tab adds or removes a part that does. A desk is the whole live part of its page,
    /// so it never comes or goes within a circuit.
    /// </summary>
    [Fact]
    public void Only_pages_take_parameters_from_the_query() => Assert.Empty(
        from type in PageLibraries.Types
        where !type.IsDefined(typeof(RouteAttribute)) && !type.Name.EndsWith("Desk", StringComparison.Ordinal)
        from property in type.GetProperties(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
        where property.IsDefined(typeof(SupplyParameterFromQueryAttribute))
        select type.Name);
}
