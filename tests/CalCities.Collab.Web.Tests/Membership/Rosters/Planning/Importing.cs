using System.Text;
using AngleSharp.Dom;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters.Planning;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

internal static class Importing
{
    /// <summary>Stores a roster as its upload would, and returns its hash.</summary>
    public static Task<string> SaveRoster(this IServiceProvider services, string text) =>
        services.GetRequiredService<FileStore>().Save(RosterFileKinds.Roster, Encoding.UTF8.GetBytes(text));

    /// <summary>Uploads a file and applies it: the page that answers.</summary>
    public static async Task<IDocument> Import(this HttpClient staff, string text)
    {
        var page = await staff.Press(await staff.Read("/admin/rosters"), "See what would change", ("file", Encoding.UTF8.GetBytes(text)));
        return await staff.Press(page, "Apply these changes");
    }
}
