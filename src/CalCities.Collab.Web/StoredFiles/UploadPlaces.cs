using CalCities.Collab.Articles;
using CalCities.Collab.Letters;

namespace CalCities.Collab.StoredFiles;

/// <summary>How the pages of uploads show a file and the place that has had it.</summary>
internal static class UploadPlaces
{
    public const string Meeting = "meeting";

    /// <summary>The types of the streams that have uploads, other than meetings.</summary>
    public static ImmutableArray<(string Type, string Title)> Lists { get; } =
    [
        ("filings", "FPPC filings"), ("article", "Articles’ pictures"), ("briefing", "Briefings’ covers"), ("stationery", "Letterheads"),
        ("bill", "Measures’ texts"),
    ];

    public static string NameOf(UploadRow upload) => upload.Name == "" ? "An erased file" : upload.Name;

    public static string ListOf(StreamId place) => place.Type == Meeting ? $"/files?meeting={place.Key}" : $"/files?list={place.Type}";

    /// <summary>Where a picture can be seen, since its name says little; null for any other file.</summary>
    public static string? PictureOf(UploadRow upload) => upload.Place.Type switch
    {
        "article" or "briefing" => ArticleText.AddressOfPicture(upload.File.Hash),
        "stationery" => LetterheadFiles.AddressOf(new(upload.Place.Key), upload.File.Hash),
        _ => null,
    };

    /// <summary>What is left for people to do after an erasure.</summary>
    public static string Afterward(StreamId place) => place.Type switch
    {
        Meeting => "It is off every agenda and packet. A posted agenda on which it was public says that a file was withdrawn.",
        "filings" => "The list of filings says that it was erased. Post a corrected copy.",
        "stationery" => "Letters that had it now begin with the sender’s name. Ask their sender to upload a new letterhead.",
        "bill" => "Its version of the measure stays, without a text. Add a corrected version.",
        _ => "A blank picture stands in its place. Edit the page to remove that, or to add another.",
    };
}
