using CalCities.Collab.Sessions;

namespace CalCities.Collab.Meetings.Floor.Alerts;

/// <summary>Tells a hidden tab whether it needs its circuit (pause.js).</summary>
public static class PausedTabs
{
    private static readonly Guid Build = typeof(PausedTabs).Module.ModuleVersionId;

    public static async Task<IResult> Status(HttpContext http, MeetingQueries meetings)
    {
        if (await http.Viewer() is not { } viewer)
            return Results.Json(new TabStatus("", IsMeeting: false));
        var live = await meetings.Live(http.RequestAborted);
        var isMeeting = live.Rows.Any(row => viewer.Profile.RoleIn(row.Group) is not null);
        return Results.Json(new TabStatus($"{viewer.Member} {Build}", isMeeting));
    }

    /// <param name="Identity">Changes when another person signs in or the hub is upgraded. The tab then reloads.</param>
    /// <param name="IsMeeting">One of the member's groups has opened its roll and not adjourned.</param>
    private sealed record TabStatus(string Identity, bool IsMeeting);
}
