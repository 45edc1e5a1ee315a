using CalCities.Collab.Security;

namespace CalCities.Collab.Hosting;

/// <summary>Link checkers, monitors and feed readers ask with HEAD. It is answered as GET is, and the server leaves out the body.</summary>
public static class HeadRequests
{
    public static void UseHeadRequests(this WebApplication app) => app.Use(async (http, next) =>
    {
        if (!HttpMethods.IsHead(http.Request.Method) || IsEndless(http.Request.Path))
        {
            await next(http);
            return;
        }

        http.Request.Method = HttpMethods.Get;
        try
        {
            await next(http);
        }
        finally
        {
            http.Request.Method = HttpMethods.Head;
        }
    });

    /// <summary>A stream would stay open for nobody, and a briefing's would count its reader as present.</summary>
    private static bool IsEndless(PathString path) => OriginCheck.IsLive(path)
        || path.Value?.ToLowerInvariant().TrimEnd('/').Split('/')
            is ["", "briefings" or "feeds" or "hearings" or "meetings", _, .., "events"];
}
