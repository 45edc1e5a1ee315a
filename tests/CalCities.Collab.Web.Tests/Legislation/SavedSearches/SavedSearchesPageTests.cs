using CalCities.Collab.Bills;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Records;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.SavedSearches;

public sealed class SavedSearchesPageTests
{
    private const string Address = "/search/saved", Titles = "h2[id^=search-]";

    [Fact]
    public async Task A_search_is_saved_removed_and_brought_back_and_nobody_else_sees_it()
    {
        await using var host = await WholeHost.Start();
        using var mayor = await host.Browser(await host.Join("mayor", "Mayor", "Davis"));
        using var admin = await host.Browser(await host.Join("admin", "Admin", null, Duty.Admin));

        var refused = await mayor.Press(await mayor.Read(Address), "Save this search", ("words", "?!"));
        Assert.Equal([$"words: {SavedSearchRefusals.BadText.Sentence}"], refused.Errors());
        refused = await mayor.Press(refused, "Save this search", ("words", "one two three four five six seven eight nine"));
        Assert.Equal(["words: A search can have up to 8 words. Leave some out."], refused.Errors());

        const string Search = "/search?q=parks+%26+trails";
        var saved = await mayor.Press(await mayor.Read(Search), "Tell me about new bills");
        Assert.Equal(["Your saved searches"], (await mayor.Read(Search)).Says("#results a"));
        Assert.Equal(["parks & trails"], saved.Says(Titles));
        Assert.Empty((await admin.Read($"{Address}?search=1")).Says(Titles));

        var removed = await mayor.Press(saved, "Remove: parks & trails");
        Assert.Empty(removed.Says(Titles));
        Assert.Equal(["parks & trails"], (await mayor.Press(removed, "Undo")).Says(Titles));
    }

    [Fact]
    public void A_saved_search_is_in_its_owner_s_record_and_not_in_the_city_s()
    {
        var mayor = new MemberId("mayor");
        var saved = new Recorded<object>(
            SavedSearchesId.Of(mayor).Stream, 1, 1, new("c"), 0, new(mayor, null), default, new SavedSearchEvent.Saved(1, "recall"));

        Assert.True(RecordOf.Person(new Viewer(mayor, new Profile("Mayor", "Davis", Duty.None, []))).Begin().IsTheirs(saved));
        Assert.False(RecordOf.City(new("davis"), new CityNames(), [mayor], withDrafts: true, null).Begin().IsTheirs(saved));
    }

    [Fact]
    public async Task A_search_that_matches_too_many_bills_is_refused()
    {
        await using var host = await WholeHost.Start();
        using var analyst = await host.Browser(await host.Join("analyst", "Analyst", "Davis"));
        foreach (var numbers in Enumerable.Range(1, 2_001).Chunk(64))
        {
            await Task.WhenAll(
                from number in numbers
                let seen = SomeBills.Observed with { Number = SomeBills.Number with { Number = number }, Versions = null }
                select host.Do(seen.Number.Id, new BillCommand.Observe(seen)));
        }

        await host.CaughtUp((await host.Services.GetRequiredService<LagQueries>().After(0, TestContext.Current.CancellationToken)).Events);
        var refused = await analyst.Press(await analyst.Read(Address), "Save this search", ("words", "trees"));
        Assert.Equal([$"words: {SavedSearchRefusals.TooBroad.Sentence}"], refused.Errors());
    }
}
