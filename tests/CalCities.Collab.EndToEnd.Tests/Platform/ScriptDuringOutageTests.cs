using System.Net;
using CalCities.Collab.Testing;

namespace CalCities.Collab;

public sealed class ScriptDuringOutageTests
{
    /// <summary>It asks from the first moment, before the host has noticed, and doesn't ask for HTML as a browser does.</summary>
    [Fact]
    public async Task A_signed_in_script_gets_503_for_a_page_while_PostgreSQL_is_away()
    {
        await using var database = await HubDatabase.ForDemonstration("PostgreSQL");
        using var line = new DatabaseLine(database);
        await using var hub = await WholeHost.StartDemo(database, line.Setting);
        using var handler = new HttpClientHandler { CookieContainer = (await HubSession.SignIn(hub.Address, "admin")).Cookies };
        using var script = new HttpClient(handler) { BaseAddress = hub.Address };
        Assert.Equal(HttpStatusCode.OK, await StatusOf("/bills"));

        line.Cut();
        var atOnce = await StatusOf("/admin/audit");
        await Polling.Until("the host has noticed", async () => await StatusOf("/health/ready") != HttpStatusCode.OK);
        var later = await StatusOf("/");
        line.Mend();

        Assert.Equal((HttpStatusCode.ServiceUnavailable, HttpStatusCode.ServiceUnavailable), (atOnce, later));
        await Polling.Until("the page is back", async () => await StatusOf("/bills") == HttpStatusCode.OK);

        async Task<HttpStatusCode> StatusOf(string path)
        {
            using var answer = await script.GetAsync(new Uri(path, UriKind.Relative), TestContext.Current.CancellationToken);
            return answer.StatusCode;
        }
    }
}
