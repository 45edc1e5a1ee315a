using System.Net;
using CalCities.Collab.Shell;
using Microsoft.Extensions.Configuration;

namespace CalCities.Collab.Security;

public sealed class ProxiesTests
{
    [Fact]
    public async Task Behind_HTTPS_a_proxy_on_this_machine_or_a_named_one_is_believed_but_never_about_a_strange_name()
    {
        await using var host = await WholeHost.Start("--AllowedHosts=hub.example", "--Proxy:Networks=127.0.0.7");

        Assert.Equal("https://hub.example", await SentOnTo("127.0.0.1", "hub.example"));
        Assert.Equal("https://hub.example", await SentOnTo("127.0.0.7", "hub.example"));
        Assert.Equal("https://hub.example", await SentOnTo("127.0.0.1", "elsewhere.example"));
        Assert.Equal("http://hub.example", await SentOnTo("127.0.0.8", "hub.example"));

        using var unnamed = await Proxy("127.0.0.8", "hub.example");
        using var refused = await unnamed.PostAsync(new Uri("/signout", UriKind.Relative), null);
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        Assert.Contains("Hub:Address", await refused.Text(), StringComparison.Ordinal);

        async Task<string> SentOnTo(string from, string name)
        {
            using var proxy = await Proxy(from, name);
            using var answer = await proxy.Open("/me");
            return answer.Headers.Location!.GetLeftPart(UriPartial.Authority);
        }

        async Task<HttpClient> Proxy(string from, string name)
        {
            var proxy = await host.Browser(null, IPAddress.Parse(from));
            proxy.DefaultRequestHeaders.Host = "hub.example";
            proxy.DefaultRequestHeaders.Add("Origin", "https://hub.example");
            proxy.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
            proxy.DefaultRequestHeaders.Add("X-Forwarded-Host", name);
            return proxy;
        }
    }

    [Fact]
    public async Task Its_address_alone_lets_a_hub_take_forms_behind_any_proxy_and_answer_health_checks_under_any_name()
    {
        await using var host = await WholeHost.Start("--Hub:Address=https://hub.example:8443");
        using var proxy = await host.Browser(null, IPAddress.Parse("127.0.0.8"));
        proxy.DefaultRequestHeaders.Host = "hub.example";

        using var sentOn = await proxy.Open("/me");
        Assert.Equal("https://hub.example:8443", sentOn.Headers.Location!.GetLeftPart(UriPartial.Authority));
        Assert.NotEqual(HttpStatusCode.Forbidden, await Posted("https://hub.example:8443"));
        Assert.Equal(HttpStatusCode.Forbidden, await Posted("https://elsewhere.example"));
        Assert.Equal([HttpStatusCode.OK, HttpStatusCode.BadRequest], [await Asked("/health/ready"), await Asked("/signin")]);

        async Task<HttpStatusCode> Posted(string origin)
        {
            using var form = new HttpRequestMessage(HttpMethod.Post, "/signout") { Headers = { { "Origin", origin } } };
            using var answer = await proxy.SendAsync(form);
            return answer.StatusCode;
        }

        async Task<HttpStatusCode> Asked(string path)
        {
            using var byAddress = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { Host = "10.0.0.11" } };
            using var answer = await proxy.SendAsync(byAddress);
            return answer.StatusCode;
        }
    }

    [Fact]
    public void Proxies_are_named_by_address_or_network()
    {
        Assert.Equal("10.0.0.5/32 10.1.0.0/16 fd00::1/128", Named("10.0.0.5, 10.1.0.0/16;fd00::1"));

        static string Named(string written) =>
            string.Join(' ', Proxies.Named(new ConfigurationBuilder().AddCommandLine([$"--Proxy:Networks={written}"]).Build()));
    }
}
