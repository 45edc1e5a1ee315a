using CalCities.Collab.Kernel;
using CalCities.Collab.Today;

namespace CalCities.Collab.Meetings;

/// <summary>Minutes that a body approved as corrected, until the clerk has entered the corrections.</summary>
internal sealed class MinutesToDos(MeetingQueries meetings) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var own = await page.List(MeetingQueries.TopicOfAll, "awaiting-corrections", meetings.AwaitingCorrections,
            static (clerk, all) => new(all.Rows.RemoveAll(row => !MeetingRights.MayCorrect(clerk.Standing, row.Group))));
        foreach (var row in own?.Rows ?? [])
        {
            yield return new($"minutes/{row.Meeting}", $"Minutes of {row.Title}, {California.Date(row.Starts)}",
                "Approved as corrected. Enter the corrections.", "Finish", $"/meetings/{row.Meeting}/record?edit=on");
        }
    }
}
