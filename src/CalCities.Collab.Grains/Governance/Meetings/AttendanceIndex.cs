using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Who attended each meeting, and in which term. A meeting is counted when it adjourns, from its own view, so the index agrees with the
/// roll whatever was corrected there. Topics: a group's id.
/// </summary>
internal sealed class AttendanceIndex(IEventStore store, Kinds kinds) : IIndex
{
    public string Name => "attendance";

    public int Version => 1;

    public IReadOnlyList<string> Tables => ["attendance_terms", "attendance_meetings", "attendance_seats"];

    public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
    {
        foreach (var recorded in events)
        {
            var key = recorded.Stream.Key;
            switch (recorded.Event)
            {
                case GroupEvent.TermBegun e:
                    batch.Run("insert into attendance_terms (group_slug, begun, name) values (@key, @begun, @name)",
                        new { key, begun = recorded.Position, name = e.Name });
                    batch.Touch(key);
                    break;
                case MeetingEvent.RecordCorrected { Status.IsAdjourned: false } e:
                    Forget(key, batch);
                    batch.Touch(e.Status.Group.Value);
                    break;
                case MeetingEvent.Adjourned or MeetingEvent.LateRecordEnded or MeetingEvent.RecordCorrected:
                    var (view, opened) = await ReadUpTo(recorded, cancel);
                    Count(view, opened, batch);
                    break;
                case MeetingEvent.Excused e:
                    Change(key, e.Seat, Turnout.Absent, Turnout.Excused, batch);
                    break;
                case MeetingEvent.ExcuseUndone e:
                    Change(key, e.Seat, Turnout.Excused, Turnout.Absent, batch);
                    break;
            }
        }
    }

    private static void Count(MeetingView view, long opened, IndexBatch batch)
    {
        var (meeting, slug) = (view.Meeting.Value, view.Plan!.Group.Value);

        // A record from paper or a correction can change a meeting that was counted already.
        Forget(meeting, batch);
        batch.Run(
            """
            insert into attendance_meetings (meeting, group_slug, term)
            values (@meeting, @slug, (select coalesce(max(begun), 0) from attendance_terms where group_slug = @slug and begun < @opened))
            """, new { meeting, slug, opened });
        foreach (var (holder, turnout) in Turnouts.Of(view))
        {
            batch.Run("insert into attendance_seats (meeting, member, turnout) values (@meeting, @member, @turnout)",
                new { meeting, member = holder.Value, turnout = (long)turnout });
        }

        batch.Touch(slug);
    }

    private static void Forget(string meeting, IndexBatch batch)
    {
        batch.Run("delete from attendance_seats where meeting = @meeting", new { meeting });
        batch.Run("delete from attendance_meetings where meeting = @meeting", new { meeting });
    }

    /// <summary>Before the adjournment there is no row to change, and the view will have it then.</summary>
    private static void Change(string meeting, MemberId holder, Turnout was, Turnout now, IndexBatch batch)
    {
        batch.Run("update attendance_seats set turnout = @now where meeting = @meeting and member = @member and turnout = @was",
            new { meeting, member = holder.Value, was = (long)was, now = (long)now });
        batch.TouchFound("select group_slug from attendance_meetings where meeting = @key", meeting);
    }

    /// <summary>The meeting as of an event, and the log position at which its roll was last opened.</summary>
    private async Task<(MeetingView View, long Opened)> ReadUpTo(Recorded<object> last, CancellationToken cancel)
    {
        var (view, opened) = (MeetingView.Blank(last.Stream), 0L);
        while (view.Version < last.Version)
        {
            var page = await store.ReadAfter(last.Stream, view.Version, cancel);
            if (page.IsEmpty)
                throw new InvalidOperationException($"The log lacks the events of {last.Stream} after version {view.Version}.");
            foreach (var recorded in page.TakeWhile(one => one.Version <= last.Version).Select(one => one.Read<MeetingEvent>(kinds)))
            {
                view = MeetingView.Fold(view, recorded);
                if (recorded.Event is MeetingEvent.RollOpened)
                    opened = recorded.Position;
            }
        }

        return (view, opened);
    }
}
