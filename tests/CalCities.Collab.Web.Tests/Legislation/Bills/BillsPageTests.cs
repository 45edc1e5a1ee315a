using System.Security.Claims;
using AngleSharp.Html.Dom;
using Bunit;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Bills.BillDetailsTests;

namespace CalCities.Collab.Bills;

/// <summary>The list of bills over a real host that has imported the tests' own extract.</summary>
public sealed class BillsPageTests(BillsPageTests.Imported shared) : BunitContext, IClassFixture<BillsPageTests.Imported>, IAsyncLifetime
{
    private readonly MemoryLog log = new();
    private GrainHost hub = null!;

    public async ValueTask InitializeAsync()
    {
        hub = OwnHubAttribute.IsOnThisTest ? await GrainHost.Start(configure: DuringSession.SetClock) : shared.Hub;
        var me = log.Join("eq-chair");
        Services.AddSingleton(log.Topics).AddSingleton(TestClock.Shared).AddScoped<CircuitLine>();
        Services.AddQueries(hub.Services);
        Services.AddSingleton(hub.Dispatcher);
        this.AddAuthorization().SetAuthorized(me.Value).SetClaims(new Claim(ClaimTypes.NameIdentifier, me.Value));
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
    }

    async ValueTask IAsyncDisposable.DisposeAsync()
    {
        await DisposeComponentsAsync();
        if (hub != shared.Hub)
            await hub.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task All_bills_stand_newest_action_first_and_each_row_is_a_link()
    {
        var page = await Open("/bills", "4 bills");

        Assert.Equal(["SB 9002", "AB 9001", "ACR 9003", "ABX1 2"], Numbers(page));
        Assert.Equal("/bills/202520260SB9002", page.Find("ul.bills a").GetAttribute("href"));
        Assert.Equal("Search bills", Text(page.Find("label[for=q]")));
        Assert.Equal("search", page.Find("input#q").GetAttribute("type"));
        Assert.Equal("Filter", Text(page.Find(".filters [aria-expanded=false]")));
    }

    [Fact]
    public async Task The_address_holds_search_filters_and_order()
    {
        var page = await Open("/bills?q=trees&house=Assembly&committee=CX15&status=In%20Committee%20Process&sort=number", "1 bill");

        Assert.Equal(["AB 9001"], Numbers(page));
        Assert.Equal("trees", page.Find("input#q").GetAttribute("value"));
        Assert.Equal(["", "", "", "Assembly", "CX15", "In Committee Process", "", "number"],
            page.FindAll("select").Select(s => ((IHtmlSelectElement)s).QuerySelector("option[selected]")?.GetAttribute("value")));
    }

    [Theory]
    [InlineData("followed=1", "Filter", "Following")]
    [InlineData("position=any", "Filter", "Positions")]
    [InlineData("position=Oppose", "Filter (1)", "All")]
    [InlineData("priority=any", "Filter", "Priority")]
    public async Task Bills_that_nobody_follows_or_has_judged_are_left_out_by_those_filters(string filter, params string[] chosen)
    {
        var page = await Open($"/bills?{filter}", "No bills");

        Assert.Equal(chosen, page.FindAll(".filters [aria-expanded], .tabs [aria-current]").Select(Text));
    }

    [Fact]
    public async Task Searching_and_choosing_a_filter_go_to_the_address_that_says_so()
    {
        var page = await Open("/bills?sort=number&page=1", "4 bills");

        Assert.Equal("Filter (1)", Text(page.Find(".filters [aria-expanded]")));
        // Found and pressed in one turn of the renderer: a live update may render between two.
        await page.InvokeAsync(() =>
        {
            page.Find("input#q").Change("housing & trees");
            page.Find("form").Submit();
        });
        Assert.EndsWith("/bills?q=housing%20%26%20trees&sort=number", Address, StringComparison.Ordinal);

        await page.InvokeAsync(() => page.Find("select#house").Change("Senate"));
        Assert.EndsWith("house=Senate&sort=number", Address, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("q=nonesuch", "No bills found. Try other words")]
    [InlineData("q=nonesuch&house=Senate", "No bills found. Remove a filter")]
    public async Task A_search_without_a_bill_says_what_to_do_and_offers_all_of_them(string query, string advice)
    {
        var page = await Open($"/bills?{query}", "No bills");

        Assert.StartsWith(advice, Text(page.Find("p.empty")), StringComparison.Ordinal);
        Assert.Equal("/bills", page.Find(".about-view .menu a:last-child").GetAttribute("href"));
    }

    [Fact, OwnHub]
    public async Task A_hub_without_bills_says_who_brings_them_in()
    {
        var page = await Open("/bills", "No bills");

        Assert.StartsWith("No bills yet.", Text(page.Find("p.empty")), StringComparison.Ordinal);
    }

    [Fact, OwnHub]
    public async Task A_long_list_comes_in_pages_of_fifty_that_links_lead_through()
    {
        var program = new Actor.Program("import");
        await Task.WhenAll(Enumerable.Range(1, BillQueries.PageSize + 1).Select(i =>
        {
            var seen = SomeBills.Observed with { Number = SomeBills.Number with { Number = i } };
            return hub.Dispatcher.Execute(program, seen.Number.Id, new("first"), new BillCommand.Observe(seen));
        }));
        await hub.CaughtUp();

        var page = await Open("/bills?sort=number", "51 bills");
        Assert.Equal((50, "AB 1"), (Numbers(page).Count, Numbers(page)[0]));
        Assert.Equal("/bills?sort=number&page=2#results", page.Find("a[rel=next]").GetAttribute("href"));

        var last = await Open("/bills?sort=number&page=2", "51 bills, page 2 of 2");
        Assert.Equal(["AB 51"], Numbers(last));
        Assert.Equal("/bills?sort=number&page=1#results", last.Find("a[rel=prev]").GetAttribute("href"));

        var beyond = await Open("/bills?page=9", "51 bills");
        Assert.Equal("There are only 2 pages. Go to the last one .", Text(beyond.Find("p.empty")).Replace("one.", "one .", StringComparison.Ordinal));
    }

    private string Address => Services.GetRequiredService<NavigationManager>().Uri;

    private async Task<IRenderedComponent<BillsPage>> Open(string address, string summary)
    {
        Services.GetRequiredService<NavigationManager>().NavigateTo(address);
        var page = Render<BillsPage>();
        await MemoryLog.Until(() =>
        {
            log.Clock.Advance(ChangeNotifier.Interval);
            return Text(page.Find("[role=status]")) == summary;
        }, summary);
        return page;
    }

    private static List<string> Numbers(IRenderedComponent<BillsPage> page) => [.. page.FindAll("ul.bills b").Select(Text)];

    public sealed class Imported : IAsyncLifetime
    {
        public GrainHost Hub { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Hub = await GrainHost.Start(configure: DuringSession.SetClock);
            await BillImport.Of(Hub.Services).Run(ExtractFolder.Original);
            // These pages get no hint from the hub, so search must have the bills before they open.
            await Hub.CaughtUp();
        }

        public ValueTask DisposeAsync() => Hub.DisposeAsync();
    }
}
