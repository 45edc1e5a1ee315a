using Bunit;

namespace CalCities.Collab.Design;

[Quick]
public sealed class TabsTests : BunitContext
{
    [Theory]
    [InlineData("A", "A B C")]
    [InlineData("C", "A B C")]
    [InlineData("E", "A B E")]
    public void A_phone_shows_the_open_tab_and_never_more_than_fit(string open, string shown)
    {
        var choices = "A B C D E".Split(' ').Select(name => (name, $"?tab={name}", name == open));
        var tabs = Render<Tabs>(given => given.Add(one => one.Label, "Parts").Add(one => one.Choices, choices).Add(one => one.OnPhones, 3));

        Assert.Equal(shown, string.Join(' ', tabs.FindAll(".tabs > a:not(.extra)").Select(tab => tab.TextContent.Trim())));
    }
}
