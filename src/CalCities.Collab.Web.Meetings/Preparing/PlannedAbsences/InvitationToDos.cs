using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Threads;
using CalCities.Collab.ToDos;

namespace CalCities.Collab.Meetings.Preparing.PlannedAbsences;

/// <summary>Meetings of the next two weeks whose invitations a voting member hasn't answered, and the stances that they ask for.</summary>
internal sealed class InvitationToDos(MeetingQueries meetings, TimeProvider clock) : IToDoSource
{
    private static readonly TimeSpan Soon = TimeSpan.FromDays(14);

    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var own = await page.List(MeetingQueries.TopicOfAll, "planned", meetings.Planned,
            static (member, all) => new(all.Rows.RemoveAll(row => member.Profile.RoleIn(row.Group) is null)));
        var now = clock.GetUtcNow();
        foreach (var row in (own?.Rows ?? []).Where(row => row.Starts > now && row.Starts - now < Soon))
        {
            if (await page.View(row.Meeting) is not { Plan: { } plan } view)
                continue;
            if (AbsenceRights.MaySendRegrets(viewer.Profile, view.State) && plan.AnswerOf(viewer.Member) == Rsvp.Undecided)
            {
                var key = FormattableString.Invariant($"invitation/{row.Meeting}/{plan.Starts.UtcTicks}");
                yield return new(key, plan.Title, "Are you coming?", "Answer", $"/meetings/{row.Meeting}#regrets")
                {
                    Due = plan.Starts,
                    Replaces = [InvitationNotices.AskedToAnswer],
                };
            }

            if (await Stances(row.Meeting, plan, viewer, page) is { } stances)
                yield return stances;
        }
    }

    /// <summary>It leads to the first discussion that waits, and then to the next.</summary>
    private static async Task<ToDo?> Stances(MeetingId meeting, MeetingPlan plan, Viewer viewer, IWatching page)
    {
        List<ThreadView> waiting = [];
        foreach (var id in plan.Absences.Discussions)
        {
            if (await page.View(id) is { } thread && StanceEmails.Awaits(plan, thread, viewer))
                waiting.Add(thread);
        }

        if (waiting is not [var first, ..])
            return null;
        var details = $"Take your stance{(waiting.Count > 1 ? $" on this and {waiting.Count - 1} more" : "")} before “{plan.Title}”";
        return new($"stances/{meeting}", first.Head!.Title, details, "Read it", $"/threads/{first.Id}") { Due = plan.Starts };
    }
}
