using CalCities.Collab.ToDos;

namespace CalCities.Collab.Applications;

/// <summary>Applications that wait for an appointing officer.</summary>
internal sealed class ApplicantToDos(RoundQueries rounds) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var queries = rounds;
        var waiting = await page.List(RoundQueries.Topic, "waiting", _ => queries.Waiting(), WaitingList.For);
        foreach (var row in waiting?.Rows ?? [])
        {
            if ((row.Plan.IsForJoining() ? await ToAdmit(row, viewer, page) : ToAppoint(row)) is { } toDo)
                yield return toDo;
        }
    }

    private static ToDo ToAppoint(WaitingRow row) => new($"applicants/{row.Round}/{row.Desk}/{row.Count}", row.Plan.Title,
        Plural.Of(row.Count, "application waits", "applications wait"), "Review", $"/appointments/{row.Round}/{row.Desk}")
    {
        Replaces = [RoundNotices.Waits],
    };

    /// <summary>Staff get it only while the caucus has no officers.</summary>
    private static async Task<ToDo?> ToAdmit(WaitingRow row, Viewer viewer, IWatching page)
    {
        if (await page.View(row.Desk.Group) is not { End: null } caucus)
            return null;
        var hasOfficers = caucus.Seats.Values.Any(seat => JoinRequests.IsOfficer(seat.Role));
        if (hasOfficers && !JoinRequests.IsOfficer(viewer.Profile.RoleIn(caucus.Group)))
            return null;
        var round = await page.View(row.Round);
        if (round?.Applicants.Values.Where(JoinRequests.IsPending).MaxBy(one => one.Steps[0].At) is not { } newest)
            return null;
        return new($"applicants/{row.Round}/{newest.Steps[0].At.UtcTicks}", newest.With.Name,
            Plural.Of(row.Count, "person asks to join", "people ask to join"), "Review", $"/groups/{caucus.Group}?tab=people")
        {
            Replaces = [RoundNotices.JoinAsked],
        };
    }
}
