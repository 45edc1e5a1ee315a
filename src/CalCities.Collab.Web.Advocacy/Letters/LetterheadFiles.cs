using CalCities.Collab.Cities;
using CalCities.Collab.Files;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;

namespace CalCities.Collab.Letters;

/// <summary>The pictures of letterheads. Every member who has the address of one may see it, as on a letter that was sent.</summary>
public static class LetterheadFiles
{
    public const string WholePage = "This picture is much taller than wide, so it would print too small. Crop it to the letterhead’s top.";

    /// <summary>Its name holds the owner, so that nobody can put another city's letterhead on their letters by its hash.</summary>
    public static FileKind KindOf(CityId owner) => new(UploadKey.LetterheadKind(owner.Value));

    public static string AddressOf(CityId owner, string hash) => $"/letterhead/{owner}/{hash}";

    /// <summary>A crest can be a little taller than wide. A page of US letter is 11 to 8½.</summary>
    public static bool IsWholePage(byte[] picture) => Pictures.SizeOf(picture) is var (width, height) && 4 * height > 5 * width;

    /// <summary>Null if there is none.</summary>
    public static async Task<PaperPicture?> ReadLetterhead(this FileStore files, CityId owner, string? hash, CancellationToken cancel)
    {
        if (string.IsNullOrEmpty(hash) || await files.Read(KindOf(owner), hash, cancel) is not { } picture)
            return null;
        var (width, height) = Pictures.SizeOf(picture);
        return new(picture, width, height);
    }

    public static void MapLetterheads(this WebApplication app) =>
        app.MapGet("/letterhead/{city}/{hash}", async (FileStore files, string city, string hash, CancellationToken cancel) =>
        {
            if (!new StationeryId(city).Stream.IsWellFormed())
                return Results.NotFound();
            if (await files.Read(KindOf(new(city)), hash, cancel) is not { } picture)
                return await Pictures.InPlaceOf(files, KindOf(new(city)), hash, cancel);
            return Results.File(picture, "image/jpeg");
        });
}
