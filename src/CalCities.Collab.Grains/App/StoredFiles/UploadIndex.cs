using CalCities.Collab.Articles;
using CalCities.Collab.Bills;
using CalCities.Collab.Briefings;
using CalCities.Collab.Filings;
using CalCities.Collab.Letters;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.StoredFiles;

/// <summary>
/// Every upload that stays, also after it was replaced or removed, and those that are taken down. It deletes an erased file in the
/// transaction of its checkpoint, so a host that is killed can't leave that undone. Topic: <see cref="UploadQueries.Topic"/>.
/// </summary>
internal sealed class UploadIndex : IIndex
{
    private const string IsTheFile = "kind = @Kind and hash = @Hash";
    private const string Erased = $"select 1 from taken_down_files where {IsTheFile} and erased = 1";

    public string Name => "uploads";

    public int Version => 1;

    public IReadOnlyList<string> Tables => ["uploads", "taken_down_files"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        var at = recorded.Time.ToUnixTimeMilliseconds();
        foreach (var (file, name) in UploadsIn(recorded))
        {
            batch.Run(
                """
                insert into uploads (kind, hash, place, name, at) values (@Kind, @Hash, @place, @name, @at)
                on conflict (kind, hash, place) do update set name = excluded.name
                """,
                new { file.Kind, file.Hash, place = recorded.Stream.ToString(), name, at });
            batch.Run($"update uploads set name = '' where {IsTheFile} and exists ({Erased})", file);
        }

        switch (recorded.Event)
        {
            case StoredFileEvent.ErasureRequested { File: var file }:
                batch.Run("insert into taken_down_files (kind, hash, erased, at) values (@Kind, @Hash, 0, @at)",
                    new { file.Kind, file.Hash, at });
                break;
            case StoredFileEvent.ErasureCanceled e:
                batch.Run($"delete from taken_down_files where {IsTheFile}", e.File);
                break;
            case StoredFileEvent.Erased e:
                Erase(e.File, at, batch);
                break;
        }

        if (recorded.Event is StoredFileEvent or MeetingEvent.AgendaPosted or MeetingEvent.FileWithdrawn)
            batch.Touch(UploadQueries.Key);
    }

    private static void Erase(UploadKey file, long at, IndexBatch batch)
    {
        batch.Run($"update taken_down_files set erased = 1, at = @at where {IsTheFile}", new { file.Kind, file.Hash, at });
        batch.Run($"update uploads set name = '' where {IsTheFile}", file);
        batch.Run($"delete from file_pieces where file in (select id from files where {IsTheFile})", file);
        batch.Run($"delete from files where {IsTheFile}", file);

        // Early releases stored these kinds beside bills' texts, in a table that records no kind.
        if (file.Kind is UploadKey.FilingKind or UploadKey.PictureKind or UploadKey.MeasureTextKind)
            batch.Run($"delete from texts where hash = @Hash and exists (select 1 from uploads where {IsTheFile})", file);
    }

    private static IEnumerable<(UploadKey File, string Name)> UploadsIn(Recorded<object> recorded) => recorded.Event switch
    {
        MeetingEvent.FileAttached e => Of([e.File]),
        MeetingEvent.FileChanged e => Of([e.File]),
        MeetingEvent.FileReplaced e => Of([e.File]),
        MeetingEvent.ItemAdded e => Of(e.Item.Text.AllFiles()),
        MeetingEvent.ItemChanged e => Of(e.Item.Text.AllFiles()),
        MeetingEvent.ItemTakenOver e => Of(e.Item.Text.AllFiles()),
        BillEvent.Filed e => [(new(UploadKey.MeasureTextKind, e.File.Hash), e.File.Name)],
        FilingEvent.Posted { Filing: var filing } =>
            [(new(UploadKey.FilingKind, filing.File), $"{filing.Form}, filed {California.Date(filing.Filed)}")],
        ArticleEvent.Published e => ArticleText.PicturesIn(e.Text.Body)
            .Select(hash => (new UploadKey(UploadKey.PictureKind, hash), $"A picture in “{e.Text.Title}”")),
        BriefingEvent.Announced { Plan: { Cover: { } cover } plan } =>
            [(new(UploadKey.PictureKind, cover), $"The cover of “{plan.Title}”")],
        StationeryEvent.PictureSet { Picture.Length: > 0 } e =>
            [(new(UploadKey.LetterheadKind(recorded.Stream.Key), e.Picture), $"The letterhead from {e.By.DisplayName}")],
        _ => [],
    };

    private static IEnumerable<(UploadKey File, string Name)> Of(IEnumerable<ItemFile> files) =>
        files.Select(file => (file.Key(), file.Name));
}
