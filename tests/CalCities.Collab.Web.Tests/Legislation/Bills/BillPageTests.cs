using System.Security.Claims;
using Bunit;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Bills.BillDetailsTests;

namespace CalCities.Collab.Bills;

/// <summary>The page of one bill over followed topics in memory.</summary>
public sealed class BillPageTests(GrainHost hub) : BunitContext, IClassFixture<GrainHost>, IAsyncLifetime
{
    private readonly MemoryLog log = new();
    private MemberId me;

    public ValueTask InitializeAsync()
    {
        me = log.Join("eq-chair");
        Services.AddSingleton(log.Topics).AddScoped<CircuitLine>();
        Services.AddQueries(hub.Services);
        Services.AddSingleton(hub.Dispatcher).AddSingleton(hub.Grains);
        Services.AddSingleton(TestClock.Shared);
        this.AddAuthorization().SetAuthorized(me.Value).SetClaims(new Claim(ClaimTypes.NameIdentifier, me.Value));
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        return ValueTask.CompletedTask;
    }

    async ValueTask IAsyncDisposable.DisposeAsync()
    {
        await DisposeComponentsAsync();
        GC.SuppressFinalize(this);
    }

    [Fact, Everyday]
    public async Task What_an_import_changes_shows_on_an_open_page()
    {
        Tell(SomeBills.Observed);
        var page = Render<BillPage>(p => p.Add(c => c.Id, SomeBills.Number.Id.Value));
        await page.WaitForAssertionAsync(() => Assert.Equal("AB 9001: Street trees: grants", Text(page.Find("h1"))));
        Assert.Equal("Primero", Text(page.Find(".authors")));

        log.Of<BillEvent>(SomeBills.Number.Id.Stream).Append(me, new BillEvent.Titled("Sweepstakes."));

        await MemoryLog.Until(() =>
        {
            log.Clock.Advance(ChangeNotifier.Interval);
            return Text(page.Find("h1")) == "AB 9001: Sweepstakes";
        });
    }

    [Theory]
    [InlineData("202520260AB4")]
    [InlineData("hello")]
    [InlineData("..%2F")]
    public async Task A_bill_that_is_not_there_says_how_to_find_another(string id)
    {
        var page = Render<BillPage>(p => p.Add(c => c.Id, id));

        await MemoryLog.Until(() =>
        {
            log.Clock.Advance(ChangeNotifier.Interval);
            return page.FindAll("h1").Any(h1 => Text(h1) == "Bill not found");
        });
        Assert.Equal("/bills", page.Find("a.btn").GetAttribute("href"));
    }

    private void Tell(BillObservation seen) => log.Of<BillEvent>(seen.Number.Id.Stream).Append(me,
        [.. BillDecider.Decide(BillView.Unknown, new BillCommand.Observe(seen), new DecisionContext(new Actor.Program("import"), By.Start, [])).Events]);
}
