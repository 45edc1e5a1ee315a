using CalCities.Collab.ToDos;

namespace CalCities.Collab.Meetings.Record.Minutes;

/// <summary>Corrections that are yet to be entered or confirmed, and records from paper that wait for the chair.</summary>
internal sealed class MinutesToDos(MeetingQueries meetings) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var own = await page.List(MeetingQueries.TopicOfAll, "awaiting-corrections", meetings.AwaitingCorrections,
            static (clerk, all) => new(all.Rows.RemoveAll(row => !MeetingRights.MayCorrect(clerk.Profile, row.Group))));
        foreach (var row in own?.Rows ?? [])
        {
            yield return new($"minutes/{row.Meeting}", $"Minutes of {row.Title}, {California.Date(row.Starts)}",
                "A vote has corrected its minutes. Enter the corrections.", "Finish", $"/meetings/{row.Meeting}/record?edit=on");
        }

        var waiting = await page.List(MeetingQueries.TopicOfAll, "awaiting-confirmation", meetings.AwaitingConfirmation,
            static (chair, all) => new(all.Rows.RemoveAll(row =>
                row.LateOfficer != chair.Member.Value
                    && !LateRecordRights.Confirm.Allows(MeetingRights.ToMeetingsOf(chair.Profile, row.Group)))));
        foreach (var row in waiting?.Rows ?? [])
        {
            if (await page.View(row.Meeting) is not { Plan: { LateRecord: { } record } plan }
                || !LateRecordRights.MayConfirm(viewer.Member, viewer.Profile, plan))
                continue;
            yield return new($"paper/{row.Meeting}", $"{row.Title}, {California.Date(row.Starts)}",
                $"{record.EnteredBy()} entered it from paper. Read the record and confirm it.", "Read", $"/meetings/{row.Meeting}/paper")
            {
                Replaces = [LateRecordNotices.ToConfirm],
                ComesFirst = true,
            };
        }

        var proposed = await page.List(MeetingQueries.TopicOfAll, "with-proposed-corrections", meetings.WithProposedCorrections,
            static (officer, all) =>
                new(all.Rows.RemoveAll(row => !CorrectionRights.MayCorrect(officer.Member, officer.Profile, row.Group, session: null))));
        foreach (var row in proposed?.Rows ?? [])
        {
            yield return new($"correction/{row.Meeting}", $"{row.Title}, {California.Date(row.Starts)}",
                "Its record has one or more corrections to confirm or decline.", "Read", $"/meetings/{row.Meeting}/correct")
            {
                Replaces = [CorrectionNotices.ToConfirm],
                ComesFirst = true,
            };
        }
    }
}
