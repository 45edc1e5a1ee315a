using CalCities.Collab.Front;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.CommonNames;

public sealed class CommonNamesPageTests(WholeHost host) : IClassFixture<WholeHost>
{
    private const string Address = "/admin/common-names", Names = "ul[aria-label=Names] b";

    [Fact]
    public async Task Staff_add_a_name_once_and_every_member_reads_it()
    {
        using var staff = await host.Browser(await host.Join("adder", "Staff", null, Duty.Staff));
        using var mayor = await host.Browser(await host.Join("mayor", "Mayor", "Davis"));

        var refused = await staff.Press(await staff.Read(Address), "Add this name", ("name", "ceqa"), ("meanings", "review"));
        Assert.Equal([CommonNameRefusals.AlreadyListed.Sentence], refused.Says("details[open] .refusal"));
        await staff.Press(refused, "Add this name", ("name", "Tiny home"), ("meanings", "movable house\r\npark trailer"));
        var again = await staff.Press(refused, "Add this name", ("name", "Tiny home"), ("meanings", "movable house\r\npark trailer"));

        Assert.Empty(again.Says(".refusal"));
        Assert.Equal(["movable house", "park trailer"], await MeaningsOf("Tiny home"));
        var read = await mayor.Read($"{Address}?q=movable&id=start.1");
        Assert.Equal(["Tiny home"], read.Says(Names));
        Assert.Equal(["Find"], read.Says("main form button"));
    }

    [Fact]
    public async Task Each_change_counts_for_searches_at_once_and_can_be_undone()
    {
        using var staff = await host.Browser(await host.Join("editor", "Staff", null, Duty.Staff));
        var queries = host.Services.GetRequiredService<CommonNameQueries>();

        var page = await staff.Press(await staff.Read($"{Address}?id=start.1"), "Save", ("meanings", "second unit"));
        Assert.Equal(["second unit"], await MeaningsOf("ADU"));
        Assert.True(await queries.All(TestContext.Current.CancellationToken) == await queries.All(TestContext.Current.CancellationToken));

        page = await staff.Press(page, "Remove this name");
        Assert.Empty(await MeaningsOf("ADU"));
        Assert.Equal(["ADU"], (await staff.Read(Address)).Says("ul[aria-label='Removed names'] b"));

        await staff.Press(await staff.Press(page, "Restore this name"), "Use the original");
        Assert.Equal(["accessory dwelling unit"], await MeaningsOf("ADU"));
    }

    private async Task<string[]> MeaningsOf(string name) =>
        [.. (await host.Services.GetRequiredService<CommonNameQueries>().All(TestContext.Current.CancellationToken))
            .Where(one => one.Name == name).SelectMany(one => one.Meanings)];
}
