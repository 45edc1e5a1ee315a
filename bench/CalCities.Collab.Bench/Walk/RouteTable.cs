using System.Reflection;
using CalCities.Collab.Contributions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Template;

namespace CalCities.Collab.Bench;

/// <summary>The routes that the program answers to GET, as it maps them.</summary>
internal sealed class RouteTable
{
    private readonly (string Route, TemplateMatcher Matcher)[] routes;

    private RouteTable(IEndpointRouteBuilder app) => routes =
    [
        .. from endpoint in app.DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>()
           where endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods.Contains("GET", StringComparer.Ordinal) is true
           where endpoint.Metadata.GetMetadata<Microsoft.AspNetCore.StaticAssets.StaticAssetDescriptor>() is null
           orderby endpoint.RoutePattern.InboundPrecedence
           select (endpoint.RoutePattern.RawText!, new TemplateMatcher(new RouteTemplate(endpoint.RoutePattern), [])),
    ];

    public IEnumerable<string> All => routes.Select(one => one.Route).Distinct(StringComparer.Ordinal);

    /// <summary>Builds the program without starting it. The bench's own class has the same name, so it is found by reflection.</summary>
    public static async Task<RouteTable> Read()
    {
        var folder = Directory.CreateTempSubdirectory("collab-routes-");
        var build = PageLibraries.Program.GetType("Program", throwOnError: true)!
            .GetMethod("Build", BindingFlags.Static | BindingFlags.NonPublic)!;
        string[] settings = [.. SizedLeague.Settings(SizedLeague.DatabaseIn(folder.FullName)), "--applicationName=CalCities.Collab.Web"];
        try
        {
            await using var app = (WebApplication)build.Invoke(null, [settings, null])!;
            return new(app);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Null for a static file.</summary>
    public string? RouteOf(Uri address) => Array.Find(routes, one => one.Matcher.TryMatch(address.AbsolutePath, [])).Route;
}
