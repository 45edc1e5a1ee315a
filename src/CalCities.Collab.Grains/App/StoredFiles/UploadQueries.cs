using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using Dapper;

namespace CalCities.Collab.StoredFiles;

/// <summary>An upload in one place that has had it, and since when. Its name is empty once it is erased.</summary>
public sealed record UploadRow(UploadKey File, StreamId Place, string Name, DateTimeOffset At);

/// <summary>Uploads, newest first. The caller checks who may know of them.</summary>
public sealed class UploadQueries(IHubDatabase database)
{
    /// <summary>It is told when a file is taken down, cleared, posted or withdrawn.</summary>
    public const string Topic = $"uploads/{Key}";

    internal const string Key = "public";

    public Task<ImmutableArray<UploadRow>> In(StreamId place) => Where("place = @place", new { place = place.ToString() });

    public Task<ImmutableArray<UploadRow>> InAny(string placeType) => Where("place like @places", new { places = $"{placeType}/%" });

    public Task<ImmutableArray<UploadRow>> PlacesOf(UploadKey file) => Where("kind = @Kind and hash = @Hash", file);

    /// <summary>Those with an Office file, or a file from another meeting. Any other file was asked about when it became public.</summary>
    public Task<ImmutableArray<MeetingId>> MeetingsWithFilesToCheck() => database.Read(async connection =>
    {
        var places = await connection.QueryAsync<string>(
            """
            select distinct place from uploads where place like 'meeting/%' and (
                kind like '%/docx' or kind like '%/xlsx' or kind like '%/pptx'
                or kind not like 'item-file/' || substr(place, length('meeting/') + 1) || '/%')
            order by place
            """);
        return places.Select(place => new MeetingId(StreamId.Parse(place).Key)).ToImmutableArray();
    });

    /// <summary>How often the same content is stored for something else, such as a post or another meeting.</summary>
    public Task<long> CountOtherCopies(UploadKey file) => database.Read(connection =>
        connection.ExecuteScalarAsync<long>("select count(*) from files where hash = @Hash and kind <> @Kind", file));

    private Task<ImmutableArray<UploadRow>> Where(string condition, object parameters) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<(string Kind, string Hash, string Place, string Name, long At)>(
            $"select kind, hash, place, name, at from uploads where {condition} order by at desc, hash, place", parameters);
        var uploads = from row in rows
                      let at = DateTimeOffset.FromUnixTimeMilliseconds(row.At)
                      select new UploadRow(new(row.Kind, row.Hash), StreamId.Parse(row.Place), row.Name, at);
        return uploads.ToImmutableArray();
    });
}
