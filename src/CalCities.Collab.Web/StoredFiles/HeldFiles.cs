using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Shell;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.StoredFiles;

/// <summary>Posted files that the public can't download until someone has looked at their comments or other hidden parts.</summary>
internal sealed class HeldFiles(UploadQueries uploads, MeetingQueries meetings, FileStore files, LiveTopics topics, IGrainFactory grains)
    : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        if (!MeetingRights.MayKeepSomewhere(viewer.Profile))
            yield break;
        var held = await page.List(UploadQueries.Topic, "held-files", Find,
            static (reader, all) => all.FindAll(meeting => MeetingRights.MayManage(reader.Profile, meeting.Fact.Group)));
        foreach (var (id, meeting, count) in held ?? [])
        {
            var details = $"{meeting.GroupName}, {California.Date(meeting.Starts)}: {Plural.Of(count, "file")} with comments or other "
                + "hidden parts";
            yield return new($"held-files/{id}", "The public can’t download a posted file", details, "Review", $"/meetings/{id}/packet");
        }
    }

    private async Task<List<HeldMeeting>> Find(CancellationToken cancel)
    {
        List<HeldMeeting> held = [];
        var current = (await meetings.Current(cancel)).Rows.Select(row => row.Meeting).ToList();
        foreach (var id in (await uploads.MeetingsWithFilesToCheck()).Union(current))
        {
            if (await PublicAgenda.Read(grains, id, reader: null) is not { } meeting)
                continue;
            var count = 0;
            foreach (var file in PublicAgenda.FilesIn(meeting.Postings))
            {
                // Searching every earlier release's PDF would take minutes after each start. Its download still searches it.
                if (file is { Format: FileFormat.Pdf, HasEnclosures: null } && !current.Contains(id))
                    continue;
                if (await files.Uncleared(topics, id, file, cancel) != HiddenParts.None)
                    count++;
            }

            if (count > 0)
                held.Add(new(id, meeting, count));
        }

        return held;
    }

    private sealed record HeldMeeting(MeetingId Id, MeetingFact Fact, int Count);
}
