using CalCities.Collab.Settings;
using Microsoft.Net.Http.Headers;

namespace CalCities.Collab.Shell;

/// <summary>Marks the name of every download of a demonstration, also of files whose content can't change: signed or uploaded.</summary>
public static class DemoFileNames
{
    public static void UseDemoFileNames(this WebApplication app)
    {
        var demo = app.Services.GetRequiredService<Demonstration>();
        if (!demo.IsOn)
            return;
        app.Use((http, next) =>
        {
            http.Response.OnStarting(() => Rename(http.Response.Headers, demo));
            return next(http);
        });
    }

    private static Task Rename(IHeaderDictionary headers, Demonstration demo)
    {
        if (ContentDispositionHeaderValue.TryParse(headers.ContentDisposition.ToString(), out var file)
            && (file.FileNameStar.Value ?? file.FileName.Value) is { } name)
        {
            file.SetHttpFileName(demo.FileName(name));
            headers.ContentDisposition = file.ToString();
        }
        return Task.CompletedTask;
    }
}
