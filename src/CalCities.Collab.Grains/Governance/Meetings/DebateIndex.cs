using CalCities.Collab.BillNumbers;
using CalCities.Collab.Dockets;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Which threads and meetings have to do with each other, and when their pages must look again: never for a post, a ballot or a check-in.
/// It holds no text and no result. Topics: <see cref="DebateQueries"/>.
/// </summary>
internal sealed class DebateIndex : IIndex
{
    private const string MeetingsOn = "select 'meeting/' || meeting from debate_subjects where subject";

    public string Name => "debates";

    public int Version => 1;

    public IReadOnlyList<string> Tables => ["debate_motions", "debate_meetings", "debate_subjects"];

    public void Project(Recorded<object> recorded, IndexBatch batch)
    {
        var key = recorded.Stream.Key;
        switch (recorded.Event)
        {
            case ThreadEvent happened:
                OfThread(new(key), happened, batch);
                break;
            case DocketEvent happened:
                OfDocket(key, happened, batch);
                break;
            case MeetingEvent.Scheduled e:
                batch.Run("insert into debate_meetings (meeting, group_slug, scheduled) values (@key, @slug, @position)",
                    new { key, slug = e.Group.Value, position = recorded.Position });
                break;
            case MeetingEvent happened:
                OfMeeting(key, happened, batch);
                break;
            case PositionEvent.Resolved or PositionEvent.DecisionEntered or PositionEvent.EntryTakenBack
                or PositionEvent.Concluded or PositionEvent.Resumed or PositionEvent.Inherited or PositionEvent.Imported
                or PositionEvent.Recommended:
                Touch(DebateQueries.SubjectOf(new BillId(key), default), batch);
                break;
        }
    }

    private static void OfThread(ThreadId thread, ThreadEvent happened, IndexBatch batch)
    {
        switch (happened)
        {
            case ThreadEvent.SentToAgenda e:
                var subject = DebateQueries.SubjectOf(e.Bill, thread);
                batch.Run(
                    """
                    insert into debate_motions (source, thread, group_slug, subject, reached) values (@source, @key, @slug, @subject, 0)
                    on conflict (source) do update set reached = 0
                    """, new { source = DebatedMotion.SourceOf(thread, e.Proposal), key = thread.Value, slug = e.Group.Value, subject });
                Touch(subject, batch);
                break;
            case ThreadEvent.BillSet e:
                var (was, now) = (DebateQueries.SubjectOf(e.Before, thread), DebateQueries.SubjectOf(e.Bill, thread));
                batch.Run("update debate_motions set subject = @now where thread = @Value", new { now, thread.Value });
                if (e.IsRenumbering)
                {
                    batch.Run(
                        """
                        insert into debate_subjects (subject, meeting) select @now, meeting from debate_subjects where subject = @was
                        on conflict do nothing
                        """, new { was, now });
                }

                Touch(now, batch);
                break;
            case ThreadEvent.TakenOffAgenda e:
                batch.Run("delete from debate_motions where source = @source", new { source = DebatedMotion.SourceOf(thread, e.Proposal) });
                Touch(DebateQueries.SubjectOf(e.Bill, thread), batch);
                break;
            case ThreadEvent.BriefApproved or ThreadEvent.BriefWithdrawn or ThreadEvent.ReadersSet:
                batch.TouchFound($"{MeetingsOn} in (select subject from debate_motions where thread = @key)", thread.Value);
                break;
        }
    }

    private static void OfDocket(string group, DocketEvent happened, IndexBatch batch)
    {
        if (happened is DocketEvent.Entered entered)
            Reach(entered.Item, MotionReached.Docket, batch);
        if (happened is DocketEvent.Placed placed)
            Reach(placed.Item, MotionReached.Docket, batch);
        batch.TouchFound("select distinct subject from debate_motions where group_slug = @key", group);
        batch.TouchFound($"{MeetingsOn} in (select subject from debate_motions where group_slug = @key)", group);
    }

    private static void OfMeeting(string meeting, MeetingEvent happened, IndexBatch batch)
    {
        switch (happened)
        {
            case MeetingEvent.ItemAdded e:
                Note(meeting, e.Item, batch);
                break;
            case MeetingEvent.ItemChanged e:
                Note(meeting, e.Item, batch);
                break;
            case MeetingEvent.ItemTakenOver e:
                Note(meeting, e.Item, batch);
                break;
            case MeetingEvent.ItemMoved or MeetingEvent.ItemRemoved or MeetingEvent.ItemTabled or MeetingEvent.AgendaPosted:
            case MeetingEvent.Rearranged or MeetingEvent.Cancelled or MeetingEvent.Adjourned:
            case MeetingEvent.VoteClosed or MeetingEvent.VoteVoided or MeetingEvent.RecordCorrected or MeetingEvent.VoteCorrected:
                break;
            default:
                return;
        }

        batch.TouchFound("select subject from debate_subjects where meeting = @key", meeting);
    }

    private static void Note(string meeting, AgendaItem listed, IndexBatch batch)
    {
        if (AgendaItem.PolicyMeetingOf(listed.Source) is { Value: var committees })
        {
            batch.Run(
                """
                insert into debate_subjects (subject, meeting)
                select subject, @meeting from debate_subjects where meeting = @committees and subject like 'thread/%' on conflict do nothing
                """, new { meeting, committees });
        }

        var item = listed.Text;
        var threads = item.Bill is null ? item.Motions().Select(motion => motion.Thread) : [default];
        foreach (var subject in threads.Select(thread => DebateQueries.SubjectOf(item.Bill, thread)))
        {
            batch.Run("insert into debate_subjects (subject, meeting) values (@subject, @meeting) on conflict do nothing",
                new { subject, meeting });
            batch.Touch($"meeting/{meeting}");
        }

        Reach(item, MotionReached.Agenda, batch);
    }

    private static void Reach(ItemText item, MotionReached reached, IndexBatch batch)
    {
        foreach (var motion in item.Motions())
        {
            batch.Run("update debate_motions set reached = @reached where source = @source",
                new { source = motion.Source(), reached = (int)reached });
        }
    }

    private static void Touch(string subject, IndexBatch batch)
    {
        batch.Touch(subject);
        batch.TouchFound($"{MeetingsOn} = @key", subject);
    }
}
